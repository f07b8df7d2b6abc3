/**
 * Decides where the instrumented module counts native stack frames. A function that calls nothing needs no count, and
 * any other counts its frame from entry to exit.
 *
 * That would cost a quarter of the time, mostly in small helpers such as `JS_FreeValue`. So
 * these count nothing while they call each other in the order of `helpers`, which cannot recurse. Around any other
 * call, a helper counts the longest chain of helpers that can have led to it.
 */
import { estimateFrameBytes } from "../../src/main/sandbox/wasm/counter-code.ts";
import { opcodes as op } from "../../src/main/sandbox/wasm/instructions.ts";
import { Reader } from "../../src/main/sandbox/wasm/wasm-binary.ts";

/**
 * The indices of the functions that a profile of `solutions/hub-sets.js` shows most often, callers first. Any list is
 * correct; it only decides the speed.
 */
const helpers: readonly number[] = [
	// Array iteration, and defining array items.
	1327, 1154, 169, 183, 34, 128, 772, 558,
	// JSON.stringify, and converting to strings.
	650, 486, 191, 141, 96, 77, 438, 306, 541, 82, 555,
	// Set and Map; the JSON tokeniser.
	335, 502, 411, 198, 508, 162, 65,
	// Building, allocating and reading strings.
	590, 97, 272, 190, 64, 134, 165, 760, 254, 1075, 159, 60, 31,
	// Freeing values.
	41, 20, 38, 23, 1074,
];

/** `js_malloc_rt` and `js_free_rt`. Their indirect calls go to the allocator, which never calls the engine. */
const allocatorCallers: readonly number[] = [254, 23];

export interface FunctionBody {
	readonly index: number;
	readonly parameterCount: number;
	readonly bytes: Uint8Array;
}

export interface FrameCounts {
	/** Counted from the function's entry to its exit. */
	readonly entryBytes: number;
	/** Counted around the call instruction at this offset in the body. */
	readonly bytesByCallOffset: ReadonlyMap<number, number>;
}

interface Frame {
	readonly bytes: number;
	/** `callee` is null for an indirect call. */
	readonly calls: readonly { readonly offset: number; readonly callee: number | null }[];
}

function readFrame({ bytes, parameterCount }: FunctionBody): Frame {
	const reader = new Reader(bytes);
	const localCount = parameterCount + reader.locals();
	const calls: Frame["calls"][number][] = [];
	while (!reader.isAtEnd) {
		const { offset } = reader;
		const opcode = reader.instruction();
		if (opcode === op.callIndirect) calls.push({ offset, callee: null });
		if (opcode === op.call) calls.push({ offset, callee: reader.immediate });
	}
	return { bytes: estimateFrameBytes(localCount), calls };
}

/** @returns the counts by the index of the function */
export function planFrames(bodies: readonly FunctionBody[]): ReadonlyMap<number, FrameCounts> {
	const frames = new Map(bodies.map((body) => [body.index, readFrame(body)]));
	const plan = new Map<number, FrameCounts>();
	for (const [index, { bytes, calls }] of frames)
		plan.set(index, { entryBytes: calls.length === 0 ? 0 : bytes, bytesByCallOffset: new Map() });

	const callerBytes = new Map<number, number>();
	for (const [position, index] of helpers.entries()) {
		const { bytes, calls } = frames.get(index) as Frame;
		const chainBytes = bytes + (callerBytes.get(index) ?? 0);
		const bytesByCallOffset = new Map<number, number>();
		for (const { offset, callee } of calls) {
			const isFinal = callee === null ? allocatorCallers.includes(index) : frames.get(callee)?.calls.length === 0;
			if (callee !== null && helpers.indexOf(callee) > position)
				callerBytes.set(callee, Math.max(chainBytes, callerBytes.get(callee) ?? 0));
			else if (!isFinal) bytesByCallOffset.set(offset, chainBytes);
		}
		plan.set(index, { entryBytes: 0, bytesByCallOffset });
	}
	return plan;
}
