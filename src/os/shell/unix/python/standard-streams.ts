/** The standard input and output of a Python program, which its tasks share. */
import type { Task } from "../../../../core/node-api.ts";
import type { Stream } from "../../../../shared/shell/tree.ts";
import { encodeUtf8, joinBytes } from "../../../common/utf8.ts";
import type { RunningLine } from "../running-line.ts";
import type { PythonRun } from "../system.ts";

export class StandardStreams {
	readonly #line: RunningLine;
	readonly #pid: number;
	readonly #isCaptured: PythonRun["isCaptured"];
	readonly #captured: { readonly stream: Stream; readonly pieces: Uint8Array[] }[] = [];
	/** Null: the terminal. */
	#input: Uint8Array | null;

	constructor(line: RunningLine, pid: number, { input, isCaptured }: Pick<PythonRun, "input" | "isCaptured">) {
		this.#line = line;
		this.#pid = pid;
		this.#input = input;
		this.#isCaptured = isCaptured;
	}

	/** The output for pipes and files, in order. */
	get captured(): readonly { readonly stream: Stream; readonly content: Uint8Array }[] {
		return this.#captured.map(({ stream, pieces }) => ({ stream, content: joinBytes(pieces) }));
	}

	write(stream: Stream, bytes: Uint8Array): void {
		const last = this.#captured.at(-1);
		if (!this.#isCaptured[stream]) this.show(bytes);
		else if (last?.stream === stream) last.pieces.push(bytes);
		else this.#captured.push({ stream, pieces: [bytes] });
	}

	/** Writes to the terminal, whatever is redirected. */
	show(bytes: Uint8Array): void {
		this.#line.screenOf(this.#pid).write(bytes);
	}

	/** @returns no bytes at the end of the input */
	*read(): Task<Uint8Array> {
		const piped = this.#input;
		if (piped !== null) {
			this.#input = new Uint8Array();
			return piped;
		}
		const typed = yield* this.#line.readTyped();
		const bytes = encodeUtf8(typed === null ? "" : `${typed}\n`);
		if (!this.#line.hasEnded) this.#line.screen.write(bytes);
		return bytes;
	}
}
