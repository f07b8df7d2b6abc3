/** Seeded random choices for the fault search. */
import { Philox, wordToIntBelow } from "../../core/random.ts";

/** Separates this stream from the kernel's streams of the same seed. */
const searchPurpose = 99;
const streams = ["faults", "messages", "restarts", "runs", "outages"] as const;

export class Choices {
	readonly #philox: Philox;
	readonly #stream: number;
	#draws = 0;
	/** Selects an independent random stream: changing it changes all later choices. */
	variation = 0;

	constructor(seed: number, stream: (typeof streams)[number] = "faults") {
		this.#stream = streams.indexOf(stream);
		this.#philox = new Philox(seed);
	}

	/** An integer in [0, count). */
	below(count: number): number {
		this.#philox.draw(searchPurpose, ++this.#draws, this.variation, this.#stream);
		return wordToIntBelow(this.#philox.w0, count);
	}

	pick<T>(items: readonly T[]): T {
		return items[this.below(items.length)] as T;
	}

	shuffle<T>(items: readonly T[]): readonly T[] {
		const remaining = [...items];
		return items.flatMap(() => remaining.splice(this.below(remaining.length), 1));
	}

	/** Whole milliseconds from 1 ms to `usMax`, in microseconds. */
	wholeMsUs(usMax: number): number {
		return 1_000 * (1 + this.below(Math.max(1, Math.floor(usMax / 1_000))));
	}

	/** True with a probability of 1 in `count`. */
	oneIn(count: number): boolean {
		return this.below(count) === 0;
	}

	/** Splits into two non-empty groups, preserving order. */
	split<T>(items: readonly T[]): readonly [readonly T[], readonly T[]] {
		const first = this.below(items.length);
		const second = (first + 1 + this.below(items.length - 1)) % items.length;
		const isFirst = items.map((_, index) => index === first || (index !== second && this.oneIn(2)));
		return [items.filter((_, index) => isFirst[index]), items.filter((_, index) => !isFirst[index])];
	}
}
