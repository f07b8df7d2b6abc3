/** The outputs of the mappers that ran on one machine; see shuffle-protocol.ts. Pure. */
import { readBase64 } from "../../../shared/encoding/base64.ts";
import { joinBytes } from "../../common/utf8.ts";
import { type Home, killedEffects, pieceLength, programsMax, toAsciiJson } from "./protocol.ts";
import { type FetchReply, type FetchRequest, mapOutputBytesMax } from "./shuffle-protocol.ts";
import type { ProcessEffect } from "./system-calls.ts";

export const successEffect = toAsciiJson(["exit", 0] satisfies ProcessEffect);
const stdoutPattern = /^\["stdout","([^"]*)"\]$/;
const tooMuchOutput = "Killed: The mapper has printed more than 4 MB for one block. Print fewer or shorter lines.";

/** Takes a running mapper's standard output out of its effects. */
export class OutputCollector {
	state: "running" | "succeeded" | "killed" = "running";
	readonly #pieces: Uint8Array[] = [];
	#byteCount = 0;

	get output(): Uint8Array {
		return joinBytes(this.#pieces);
	}

	/** @returns the effects for the home */
	filter(effects: readonly string[]): readonly string[] {
		return effects.flatMap((effect) => (this.state === "running" ? this.#take(effect) : []));
	}

	#take(effect: string): readonly string[] {
		if (effect === successEffect) this.state = "succeeded";
		const text = stdoutPattern.exec(effect)?.[1];
		// The home ends a process with a malformed effect.
		const bytes = text === undefined ? null : readBase64(text);
		if (bytes === null) return [effect];
		this.#pieces.push(bytes);
		this.#byteCount += bytes.length;
		if (this.#byteCount <= mapOutputBytesMax) return [];
		this.state = "killed";
		return killedEffects([tooMuchOutput]);
	}
}

/** Nobody tells a machine when a program ends, so it keeps the outputs of the latest few. A dropped one counts as lost. */
export class MapOutputs {
	/** By program, oldest first, and by mapper. */
	readonly #programs = new Map<string, Map<number, readonly Uint8Array[]>>();

	keep({ node, program, process }: Home, parts: readonly Uint8Array[]): void {
		const key = `${node} ${program}`;
		this.#programs.set(key, (this.#programs.get(key) ?? new Map()).set(process, parts));
		for (const oldKey of [...this.#programs.keys()].slice(0, -programsMax)) this.#programs.delete(oldKey);
	}

	answer({ home, program, maps, part, offset }: FetchRequest): FetchReply {
		const outputs = this.#programs.get(`${home} ${program}`);
		const lost = maps.filter((map) => outputs?.has(map) !== true);
		if (lost.length > 0) return { kind: "lost", maps: lost };
		const joined = joinBytes(maps.flatMap((map) => outputs?.get(map)?.[part] ?? []));
		const end = offset + pieceLength;
		return { kind: "piece", bytes: joined.slice(offset, end), isLast: end >= joined.length };
	}
}
