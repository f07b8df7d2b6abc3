/**
 * Per-node sums over tumbling one-second windows of simulation time. Windows start at whole seconds, so that live and
 * replayed views show the same numbers. Pure; stores two numbers per node.
 */
import { usPerSecond } from "../units.ts";

export class TumblingSeconds {
	readonly #nodeCount: number;
	/** Sums of the current and the previous window. */
	#current: Float64Array;
	#previous: Float64Array;
	#startUs = 0;

	constructor(nodeCount: number) {
		this.#nodeCount = nodeCount;
		this.#current = new Float64Array(nodeCount);
		this.#previous = new Float64Array(nodeCount);
	}

	clone(): TumblingSeconds {
		const copy = new TumblingSeconds(this.#nodeCount);
		copy.#current.set(this.#current);
		copy.#previous.set(this.#previous);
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
		const recycled = this.#previous;
		recycled.fill(0);
		this.#previous = isAdjacent ? this.#current : this.#current.fill(0);
		this.#current = recycled;
		this.#startUs = startUs;
	}

	/** Adds to the current window. */
	add(node: number, amount: number): void {
		(this.#current as { [node: number]: number })[node] = (this.#current[node] as number) + amount;
	}

	/** Adds the parts of a past span that fall into the current and the previous window. */
	addSpan(node: number, fromUs: number, toUs: number): void {
		const startUs = this.#startUs;
		if (toUs > startUs) this.add(node, Math.max(0, toUs - Math.max(fromUs, startUs)));
		if (fromUs >= startUs) return;
		const previousUs = Math.min(toUs, startUs) - Math.max(fromUs, startUs - usPerSecond);
		this.#previous[node] = (this.#previous[node] as number) + Math.max(0, previousUs);
	}

	/** The sum of the last complete window. */
	last(node: number): number {
		return this.#previous[node] as number;
	}
}
