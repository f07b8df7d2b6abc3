/**
 * Detects that a run leaves too little idle time to hold its speed and keep the window smooth. The caller supplies the
 * wall clock.
 */

const sampleMs = 500;
const busyRatioMax = 0.8;
/** More than one, so that warm-up or a short burst of events does not count. */
const overloadedSamplesMin = 3;
/** A longer interval is a pause, a suspended computer or threads starting, and says little about the load. */
const intervalMsMax = 100;

export class OverloadMonitor {
	#lastEndMs: number | null = null;
	#busyMs = 0;
	#idleMs = 0;
	#overloadedSamples = 0;

	get isOverloaded(): boolean {
		return this.#overloadedSamples >= overloadedSamplesMin;
	}

	/** Records a period in which the kernel was busy. */
	addSlice({ startMs, endMs }: { readonly startMs: number; readonly endMs: number }): void {
		this.#idleMs += Math.min(intervalMsMax, startMs - (this.#lastEndMs ?? startMs));
		this.#busyMs += Math.min(intervalMsMax, endMs - startMs);
		this.#lastEndMs = endMs;
		const totalMs = this.#busyMs + this.#idleMs;
		if (totalMs < sampleMs) return;
		this.#overloadedSamples = this.#busyMs > totalMs * busyRatioMax ? this.#overloadedSamples + 1 : 0;
		this.#busyMs = 0;
		this.#idleMs = 0;
	}
}
