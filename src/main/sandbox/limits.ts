/**
 * The limits of a sandbox. All are counts, so a program stops at the same event on every computer. They are part of the
 * version of the service `program`. A unit of fuel is about one bytecode instruction; a current processor uses 100
 * million a second or more.
 */
export const sandboxLimits = {
	callFuel: 20_000_000,
	/** Lower, because a viewer peeks after every step. */
	peekFuel: 5_000_000,
	/** For parsing and running the scripts. */
	loadFuel: 100_000_000,
	/**
	 * All calls together: about one processor's worth of simulation time. The surcharges stand for the kernel's part of
	 * the work.
	 */
	work: { reserveFuel: 100_000_000, fuelPerUs: 100, fuelPerCall: 5_000, fuelPerOutput: 2_000, fuelPerOutputByte: 16 },
	/** The fuel that calls use beyond `fromFuel`. */
	longCalls: { fromFuel: 5_000_000, reserveFuel: 50_000_000, fuelPerUs: 1 },
	heapBytes: 16 * 1_048_576,
	/** Shared equally by a lab's sandboxes. */
	labHeapBytes: 1_024 * 1_048_576,
	/** Estimated native stack. Node's main thread has 984 KiB. */
	frameBytes: 576 * 1_024,
	/** The stack in linear memory, which holds arguments and local variables. */
	stackBytes: 1_048_576,
	/** Per call. */
	outputBytes: 4 * 1_048_576,
	outputCount: 10_000,
} as const;
