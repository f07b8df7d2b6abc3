/**
 * The clocks of a process: the time of its last input, plus its fuel and its sleeps since. They never depend on the
 * machine, so a repeated process reads the same times.
 */
import { processFuelPerUs } from "../../../core/sandbox/process-api.ts";
import { clockIds, VirtualClocks } from "../wasi/virtual-clocks.ts";

const nsPerUs = 1_000n;

export class ProcessClocks extends VirtualClocks {
	readonly #usedFuel: () => number;
	/** The monotonic clock, less the CPU time. */
	#waitedUs = 0;
	#wallOffsetUs = 0;

	constructor(pid: number, usedFuel: () => number) {
		super(pid);
		this.#usedFuel = usedFuel;
	}

	get #cpuUs(): number {
		return Math.floor(this.#usedFuel() / processFuelPerUs);
	}

	/** An input from before the process's own time does not turn the clocks back. */
	override set({ monoUs, wallUs }: { readonly monoUs: number; readonly wallUs: number }): void {
		this.#waitedUs = Math.max(this.#waitedUs, monoUs - this.#cpuUs);
		this.#wallOffsetUs = wallUs - monoUs;
	}

	skip(durationUs: number): void {
		this.#waitedUs += durationUs;
	}

	override read(clockId: number): bigint | null {
		const cpuUs = this.#cpuUs;
		if (clockId === clockIds.processCpu || clockId === clockIds.threadCpu) return BigInt(cpuUs) * nsPerUs;
		const monoUs = this.#waitedUs + cpuUs;
		super.set({ monoUs, wallUs: monoUs + this.#wallOffsetUs });
		return super.read(clockId);
	}
}
