/**
 * Chooses the keys and values of the transaction and log workloads. A few keys are in use at a time, some much more
 * often than others. A key is retired after some writes, each of which has its own value. Pure.
 *
 * @source Elle, the generator of `elle.txn`, for the distribution of keys
 */
import type { Random } from "../../core/node-api.ts";
import { KeySequence, type SequenceOptions } from "./key-sequences.ts";

export interface KeyPoolOptions extends SequenceOptions {
	/** All clients must agree on this, and on `writesPerKey`. */
	readonly keyCount: number;
	/** An estimate for all clients together. */
	readonly writeCount: number;
	/** The lowest key. */
	readonly firstKey: number;
	readonly random: Pick<Random, "chance">;
}

interface Slot {
	readonly index: number;
	readonly keys: KeySequence;
	lastWrittenKey: number | null;
}

export class KeyPool {
	readonly #options: KeyPoolOptions;
	readonly #slots: readonly Slot[];

	constructor(options: KeyPoolOptions) {
		const { keyCount, writeCount } = options;
		const weights = Array.from({ length: keyCount }, (_, index) => 1 / (1 << Math.min(index, 30)));
		const weightSum = weights.reduce((sum, weight) => sum + weight);
		this.#options = options;
		this.#slots = weights.map((weight, index) => ({
			index,
			keys: new KeySequence(options, { writeCount, weight, weightSum }),
			lastWrittenKey: null,
		}));
	}

	/** No client gets the same pair again. Values are positive. */
	nextWrite(): { readonly key: number; readonly value: number } {
		const slot = this.#drawSlot();
		const key = this.#currentKey(slot);
		slot.lastWrittenKey = key;
		return { key, value: slot.keys.takeValue() };
	}

	/** The key of this client's next write to a slot. */
	nextRead(): number {
		return this.#currentKey(this.#drawSlot());
	}

	/** One key for each slot, the busiest first. */
	latestKeys(): readonly number[] {
		return this.#slots.map((slot) => slot.lastWrittenKey ?? this.#currentKey(slot));
	}

	/** Each slot is half as likely as the one before. */
	#drawSlot(): Slot {
		let index = 0;
		while (this.#options.random.chance(0.5)) index++;
		return this.#slots[index % this.#options.keyCount] as Slot;
	}

	#currentKey({ index, keys }: Slot): number {
		return this.#options.firstKey + keys.current() * this.#options.keyCount + index;
	}
}
