/**
 * The limits of the sandbox. All are counts, so a program stops at the same event on every computer. A
 * unit of fuel is about one bytecode instruction; a current processor uses 100 million a second or more.
 * docs/development/sandbox.md derives them from measurements.
 */

export interface SandboxLimits {
	readonly callFuel: number;
	/** Lower, because a viewer peeks after every step. */
	readonly peekFuel: number;
	/** For parsing and running the scripts. */
	readonly loadFuel: number;
	/** All calls together, over simulation time. The surcharges stand for the kernel's part of the work. */
	readonly work: {
		readonly reserveFuel: number;
		readonly fuelPerUs: number;
		readonly fuelPerCall: number;
		readonly fuelPerOutput: number;
		readonly fuelPerOutputByte: number;
	};
	/** The fuel that calls use beyond `fromFuel`. */
	readonly longCalls: { readonly fromFuel: number; readonly reserveFuel: number; readonly fuelPerUs: number };
	readonly heapBytes: number;
	/** A call of a sandbox with a large heap has more fuel, because collecting garbage visits the whole heap. */
	readonly heapBytesPerMillionFuel: number;
	/** Shared equally by a lab's sandboxes. */
	readonly labHeapBytes: number;
	/** Estimated native stack. Node's main thread has 984 KiB. */
	readonly frameBytes: number;
	/** The stack in linear memory, which holds arguments and local variables. */
	readonly stackBytes: number;
	/** Per call. */
	readonly outputBytes: number;
	readonly outputCount: number;
}

export const sandboxLimits: SandboxLimits = {
	callFuel: 20_000_000,
	peekFuel: 5_000_000,
	loadFuel: 100_000_000,
	work: { reserveFuel: 250_000_000, fuelPerUs: 1_500, fuelPerCall: 5_000, fuelPerOutput: 2_000, fuelPerOutputByte: 16 },
	longCalls: { fromFuel: 5_000_000, reserveFuel: 50_000_000, fuelPerUs: 1 },
	heapBytes: 192 * 1_048_576,
	labHeapBytes: 1_024 * 1_048_576,
	frameBytes: 576 * 1_024,
	stackBytes: 1_048_576,
	outputBytes: 4 * 1_048_576,
	outputCount: 10_000,
	heapBytesPerMillionFuel: 2 * 1_048_576,
};

/** Probes multiply the fuel of a tight loop. A call that ends in the real run must also end in its trace. */
export const tracedFuelFactor = 16;

const unlimitedFuel = Number.MAX_SAFE_INTEGER;

/** For a sandbox whose lines are traced. It repeats calls that the real limits have already bounded. */
export function tracedLimits<Limits extends Pick<SandboxLimits, "work" | "longCalls" | "outputBytes" | "outputCount">>(
	limits: Limits,
): Limits {
	return {
		...limits,
		work: { ...limits.work, reserveFuel: unlimitedFuel },
		longCalls: { ...limits.longCalls, reserveFuel: unlimitedFuel },
		outputBytes: 4 * limits.outputBytes,
		outputCount: 4 * limits.outputCount,
	};
}
