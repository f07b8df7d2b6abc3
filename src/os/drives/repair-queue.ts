/**
 * Stripes that need a repair. Those that can lose the fewest further units come first, then the one that was found
 * first. If a waiting stripe becomes more urgent, it is also queued at the new level, and taken once. Pure.
 */
import { Fifo } from "../common/fifo.ts";

export class RepairQueue {
	readonly #levels: readonly Fifo<number>[];
	/** The most urgent level at which a stripe waits, plus one; 0: it does not wait. */
	readonly #waiting: Uint8Array;

	/** @param levels number of units that a stripe can lose and still be read */
	constructor(stripes: number, levels: number) {
		this.#levels = Array.from({ length: levels }, () => new Fifo<number>());
		this.#waiting = new Uint8Array(stripes);
	}

	/** @param spare number of units that it can still lose; 0 is the most urgent */
	add(stripe: number, spare: number): void {
		const waits = this.#waiting[stripe] as number;
		if (waits !== 0 && waits <= spare + 1) return;
		this.#waiting[stripe] = spare + 1;
		this.#levels[spare]?.push(stripe);
	}

	/** @returns undefined if no stripe waits */
	take(): number | undefined {
		for (const [level, stripes] of this.#levels.entries()) {
			for (let stripe = stripes.shift(); stripe !== undefined; stripe = stripes.shift()) {
				if (this.#waiting[stripe] !== level + 1) continue;
				this.#waiting[stripe] = 0;
				return stripe;
			}
		}
		return undefined;
	}
}
