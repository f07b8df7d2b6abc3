/**
 * Per-node sums over tumbling one-second windows of simulation time. Windows start at whole seconds, so that live and replayed views
 * show the same numbers. Pure; stores two numbers per node.
 */
import { usPerSecond } from "../units.ts";

export class TumblingSeconds {
	readonly #count: number;
	/** Sums of the current and the previous window. */
	#current: Float64Array;
	#last: Float64Array;
	#startUs = 0;

	constructor(count: number) {
		this.#count = count;
		this.#current = new Float64Array(count);
		this.#last = new Float64Array(count);
	}

	clone(): TumblingSeconds {
		const copy = new TumblingSeconds(this.#count);
		copy.#current.set(this.#current);
		copy.#last.set(this.#last);
		copy.#startUs = this.#startUs;
		return copy;
	}

	/** Start of the current window. */
	get startUs(): number {
		return this.#startUs;
	}

	/** End of the current window, exclusive. */
	get endUs(): number {
		return this.#startUs + usPerSecond;
	}

	/** Advances to the window that contains `atUs`. */
	roll(atUs: number): void {
		const startUs = Math.floor(atUs / usPerSecond) * usPerSecond;
		if (startUs <= this.#startUs) return;
		const isAdjacent = startUs === this.#startUs + usPerSecond;
		const spare = this.#last;
		spare.fill(0);
		this.#last = isAdjacent ? this.#current : new Float64Array(this.#count);
		this.#current = spare;
		this.#startUs = startUs;
	}

	/** Adds to the current window. */
	add(index: number, amount: number): void {
		(this.#current as { [index: number]: number })[index] = (this.#current[index] as number) + amount;
	}

	/** Adds the duration of a span that ends in the current window, split between it and the previous one. */
	addSpan(index: number, fromUs: number, toUs: number): void {
		if (fromUs >= this.#startUs) {
			this.add(index, toUs - fromUs);
			return;
		}
		this.add(index, toUs - this.#startUs);
		this.#last[index] = (this.#last[index] as number) + this.#startUs - Math.max(fromUs, this.#startUs - usPerSecond);
	}

	/** The sum of the last complete window. */
	last(index: number): number {
		return this.#last[index] as number;
	}
}
