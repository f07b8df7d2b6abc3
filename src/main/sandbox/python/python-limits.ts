/**
 * The limits of a Python program. All are counts, so a program stops at the same event on every computer. Fuel is that
 * of a WebAssembly module. docs/development/sandbox.md derives them.
 */
import { sandboxLimits } from "../limits.ts";

const mebibyte = 1_048_576;
const { work, labHeapBytes, frameBytes, outputBytes, outputCount } = sandboxLimits;

export const pythonLimits = {
	stepFuel: 50_000_000,
	/** For the first step, which runs the program's top level. */
	startFuel: 250_000_000,
	/** For compiling the program and the library modules that it imports. */
	loadFuel: 1_000_000_000,
	peekFuel: 10_000_000,
	hostCallFuel: 100,
	hostBytesPerFuel: 4,
	work,
	longCalls: { fromFuel: 12_500_000, reserveFuel: 125_000_000, fuelPerUs: 3 },
	/** On top of the memory of the booted interpreter. */
	heapBytes: 128 * mebibyte,
	labHeapBytes,
	frameBytes,
	outputBytes,
	outputCount,
};

export type PythonLimits = Readonly<typeof pythonLimits>;

/** For describing a stop, when a limit is used up. */
export const reserves = { fuel: 5_000_000, frameBytes: 65_536, heapBytes: 2 * mebibyte } as const;

/** What a student reads, besides the sentences of stop-messages.ts. These texts are in the event log. */
export const pythonMessages = {
	load: "The program is too large or too deeply nested to be compiled. Split long expressions, and remove large data.",
	aborted:
		"The program ended the Python interpreter. A node cannot exit, start a process or use signals. To stop it, raise an exception.",
} as const;
