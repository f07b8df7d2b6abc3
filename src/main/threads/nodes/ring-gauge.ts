/** The latest and the highest fill level of one ring buffer. Sampled on the kernel's thread. */
import type { RingUsage } from "../../../shared/thread-usage.ts";

export class RingGauge {
	readonly #capacityBytes: number;
	#usedBytes = 0;
	#peakBytes = 0;

	constructor(capacityBytes: number) {
		this.#capacityBytes = capacityBytes;
	}

	/** @param waitingBytes may include a backlog that does not fit into the ring */
	sample(waitingBytes: number): void {
		this.#usedBytes = Math.min(waitingBytes, this.#capacityBytes);
		if (this.#usedBytes > this.#peakBytes) this.#peakBytes = this.#usedBytes;
	}

	get usage(): RingUsage {
		return { usedBytes: this.#usedBytes, peakBytes: this.#peakBytes, capacityBytes: this.#capacityBytes };
	}
}
