/**
 * The limits of a Python process. All are counts, so it stops at the same point on every computer. They decide the
 * events of the service `jobs`, so a change needs a new version of that service.
 */
import type { Limit } from "../python/limit-reached.ts";
import { pythonLimits } from "../python/python-limits.ts";

const mebibyte = 1_048_576;
const yearUs = 365 * 86_400_000_000;

export const processLimits = {
	sliceFuel: 1_000_000,
	/** On top of the image. */
	heapBytes: 128 * mebibyte,
	/** In the memory, at the end of the image. It allows about as many nested C calls as CPython has on Linux. */
	stackBytes: 4 * mebibyte,
	/** Counted on each native stack, of which V8 grants 984 KiB. */
	frameBytes: pythonLimits.frameBytes,
	/** With less left, the next function that can do so moves to a new stack. */
	frameBytesFloor: 65_536,
	stacksMax: 256,
	/** For each move. */
	stackFuel: 1_000,
	/** In one step. Writing costs fuel, so only a single effect can be this long. */
	outputBytes: 32 * mebibyte,
	/** A longer sleep is cut to this, which keeps all times exact integers. */
	sleepUsMax: 10 * yearUs,
} as const;

/** What a student reads. @param limit undefined if the program has ended the interpreter */
export function processStopMessage(limit: Limit | undefined): string {
	switch (limit) {
		case "memory":
			return `The program needs more than ${processLimits.heapBytes / mebibyte} MiB of memory, which is the limit for one process. Keep less data at once, or split the work among the workers of a pool.`;
		case "stack":
			return "The program's calls are nested too deeply. Look for an endless recursion, or use a loop instead.";
		case "output":
			return `The program tried to write more than ${processLimits.outputBytes / mebibyte} MiB at once. Print or return less data.`;
		case "fuel":
		case undefined:
			return "The program ended the Python interpreter. To end a program, use sys.exit().";
	}
}
