/**
 * The lines of every call of a tape, traced only as far as queries need. One traced copy runs call after call. In Python,
 * tracing moves addresses, which order a set of objects, so a copy whose effects differ is replaced by a fresh one.
 */
import type { OpenSandbox } from "../../../core/sandbox/sandbox-engine.ts";
import { tryParseJson } from "../../../os/program/effects.ts";
import type { GuestInput } from "../../../os/program/protocol.ts";
import { type CallTrace, isFaithful, readTrace, type SourcePlace, type Stop, type TracedEffect } from "./call-trace.ts";
import { callsPerSlice, isPython, probedScriptsOf, TapePlayer } from "./tape-player.ts";
import type { Tape, TapeCall } from "./tapes.ts";
import { withRequest } from "./trace-protocol.ts";

export interface StopPlace {
	readonly call: number;
	readonly position: number;
}

export interface LinkedStop extends Stop {
	/** The stop before it in the same call of its function. For a `resume`, that is its `await`. */
	readonly previous: StopPlace | null;
	/** For an `await`, once the function has continued. */
	resumed?: StopPlace;
}

export interface DiskCall {
	readonly operation: "put" | "remove" | "sync";
	readonly key: string | null;
	readonly position: number;
}

export interface CallLines extends Pick<CallTrace, "isCut" | "laterLines"> {
	readonly stops: readonly LinkedStop[];
	/** Its messages in order, each with the stop that sent it. */
	readonly sends: readonly { readonly to: string; readonly position: number }[];
	/** Its writes and syncs in order. */
	readonly diskCalls: readonly DiskCall[];
	/** Its effects are not those of the real call. */
	readonly differs: boolean;
}

type Traced = { readonly trace: CallTrace; readonly differs: boolean };

function findDiskCall({ text, position }: TracedEffect): readonly DiskCall[] {
	const effect = /^\["(put|remove|sync)",/.test(text) ? tryParseJson(text) : undefined;
	if (!Array.isArray(effect)) return [];
	const [operation, , key] = effect;
	return [{ operation, key: typeof key === "string" ? key : null, position }];
}

export class TapeLines {
	readonly tape: Tape;
	readonly calls: CallLines[] = [];
	/** The lines that can run; known after the first call. */
	codeLines: readonly SourcePlace[] = [];
	stopCount = 0;
	/** The call before which the latest copy was made. An earlier `await` is not followed past it. */
	copiedAtCall = 0;
	/** No further call can be traced. */
	isClosed = false;
	readonly #original: TapePlayer;
	#copy: OpenSandbox | null = null;
	/** Probed JavaScript cannot be copied again, so its state stays in doubt after a difference. */
	#hasStrayed = false;
	/** The `await` of each suspended frame. */
	readonly #waiting = new Map<number, StopPlace>();
	/** The frames that may be the handler of each open request, by its sender and id. */
	readonly #handlers = new Map<string, readonly (number | undefined)[]>();

	constructor(tape: Tape) {
		this.tape = tape;
		this.#original = new TapePlayer(tape);
	}

	stopAt({ call, position }: StopPlace): LinkedStop {
		return this.calls[call]?.stops[position] as LinkedStop;
	}

	/** Runs one slice towards having the lines of the calls before `end`. */
	advance(end: number): void {
		const sliceEnd = Math.min(end, this.calls.length + callsPerSlice);
		for (let call = this.calls.length; call < sliceEnd; call++) {
			const traced = isPython(this.tape) ? this.#tracePython(call) : this.#traceScript(call);
			if (traced === null) return;
			this.#add(call, traced);
		}
		if (this.tape.isEnded && this.calls.length === this.tape.calls.length) this.close();
	}

	close(): void {
		this.isClosed = true;
		this.#dropCopy();
		this.#original.close();
	}

	#add(call: number, { trace, differs }: Traced): void {
		if (call === 0)
			this.codeLines = probedScriptsOf(this.tape)?.sites.filter(({ kind }) => kind === "line") ?? trace.codeLines;
		const stops = this.#link(call, trace.stops);
		this.#noteHandler(call, stops);
		const sends = trace.effects.flatMap((effect) => this.#findSend(effect, stops));
		const diskCalls = trace.effects.flatMap(findDiskCall);
		this.calls.push({ stops, sends, diskCalls, differs, isCut: trace.isCut, laterLines: trace.laterLines });
		this.stopCount += stops.length;
	}

	#dropCopy(): void {
		this.#copy?.close();
		this.#copy = null;
	}

	#trace(call: number): Traced {
		const real = this.tape.calls[call] as TapeCall;
		const result = this.#copy?.call(withRequest(real.input, { endsAtCut: real.isStopped }));
		const trace = readTrace(result?.output ?? [], real.isStopped);
		return { trace, differs: result === undefined || !isFaithful(trace, result.stop !== null, real) };
	}

	#traceScript(call: number): Traced {
		this.#copy ??= this.tape.open(probedScriptsOf(this.tape)?.scripts ?? []);
		const { trace, differs } = this.#trace(call);
		this.#hasStrayed ||= differs;
		return { trace, differs: this.#hasStrayed };
	}

	/** @returns null if the original needs another slice to reach the call */
	#tracePython(call: number): Traced | null {
		const continued = this.#copy === null ? null : this.#trace(call);
		if (continued?.differs === false) return continued;
		this.#dropCopy();
		if (!this.#original.seek(call)) return null;
		this.#copy = this.#original.copy();
		// Most programs never need it again.
		if (call === 0) this.#original.close();
		// The new tracer restarts the numbering of frames.
		this.copiedAtCall = call;
		this.#waiting.clear();
		this.#handlers.clear();
		const fresh = this.#trace(call);
		if (fresh.differs) this.#dropCopy();
		return fresh;
	}

	#link(call: number, stops: readonly Stop[]): readonly LinkedStop[] {
		const linked: LinkedStop[] = [];
		const latest = new Map<number, StopPlace>();
		for (const [position, stop] of stops.entries()) {
			const place = { call, position };
			const awaited = this.#waiting.get(stop.frame);
			if (awaited !== undefined) {
				const earlier = awaited.call === call ? (linked[awaited.position] as LinkedStop) : this.stopAt(awaited);
				earlier.resumed = place;
				this.#waiting.delete(stop.frame);
			}
			// An await that throws continues at a line.
			const kind = awaited !== undefined && stop.kind === "line" ? "resume" : stop.kind;
			linked.push({ ...stop, kind, previous: awaited ?? latest.get(stop.frame) ?? null });
			latest.set(stop.frame, place);
			if (kind === "await") this.#waiting.set(stop.frame, place);
		}
		return linked;
	}

	/** The handler is the first function to run. If that only passes the request on, it is the last to wait. */
	#noteHandler(call: number, stops: readonly Stop[]): void {
		const [, , event] = JSON.parse((this.tape.calls[call] as TapeCall).input) as GuestInput;
		if (event[0] !== "message" || event[3] === null) return;
		const frames = [stops[0]?.frame, stops.findLast(({ kind }) => kind === "await")?.frame];
		this.#handlers.set(`${event[1]} ${event[3]}`, frames);
	}

	#findSend({ text, position }: TracedEffect, stops: readonly Stop[]): CallLines["sends"] {
		const effect = /^\["(send|call|reply|stdout)",/.test(text) ? tryParseJson(text) : undefined;
		if (!Array.isArray(effect) || typeof effect[1] !== "string") return [];
		const [kind, to, , , requestId] = effect;
		if (kind === "stdout") {
			const destination = (tryParseJson(to) as { readonly dest?: unknown } | null | undefined)?.dest;
			return typeof destination === "string" ? [{ to: destination, position }] : [];
		}
		if (kind !== "reply") return [{ to, position }];
		// The runtime sends a reply, and other handlers may have run since its own has returned.
		const key = `${to} ${requestId}`;
		const returns = (this.#handlers.get(key) ?? []).map((frame) =>
			stops.findLastIndex((stop, index) => index <= position && stop.frame === frame && stop.kind === "return"),
		);
		this.#handlers.delete(key);
		return [{ to, position: returns.find((index) => index >= 0) ?? position }];
	}
}
