/**
 * The successive keys of one slot of the key pool, as one client sees them. Clients share no state, but must use the
 * same key at the same time, however fast each of them is. So keys expire with time: they form a tree over the time
 * limit, whose root is valid all the time and whose leaves divide that time. A client moves on when its key expires or
 * it has used its share of the key's values. Slow clients stay near the root, and fast ones descend to the leaves. Pure.
 */

export interface SequenceOptions {
	readonly writesPerKey: number;
	readonly clientIndex: number;
	readonly clientCount: number;
	/** The share of the time limit that has passed. */
	elapsedRatio(): number;
}

/** The slot gets the share `weight / weightSum` of the `writeCount` writes that all clients are expected to make. */
export interface SlotLoad {
	readonly writeCount: number;
	readonly weight: number;
	readonly weightSum: number;
}

const fanOut = 8;

/** The leaves below the root of the smallest complete tree with at least `leafCount` leaves. */
function rootSpan(leafCount: number): number {
	let span = 1;
	while (span < leafCount) span *= fanOut;
	return span;
}

/**
 * A leaf takes any number of writes until it expires, so clients at the requested rate agree on the key, and
 * `writesPerKey` is the mean. An inner node has the key of its first leaf.
 */
export class KeySequence {
	readonly #options: SequenceOptions;
	/** Not rounded, so that a shorter time limit gives the same keys up to its end. */
	readonly #leafCount: number;
	/** This client's writes, by the position of their key. */
	readonly #writeCounts = new Map<number, number>();

	constructor(options: SequenceOptions, { writeCount, weight, weightSum }: SlotLoad) {
		this.#options = options;
		this.#leafCount = (writeCount * weight) / weightSum / options.writesPerKey;
	}

	/** The position of the key that gets this client's next write, from 0. */
	current(): number {
		const leaf = Math.floor(Math.min(1, this.#options.elapsedRatio()) * this.#leafCount);
		// Every client gets at least one value of an inner node.
		const valueMax = Math.max(this.#options.writesPerKey, this.#options.clientCount);
		for (let span = rootSpan(leaf + 1); span > 1; span /= fanOut) {
			const firstLeaf = leaf - (leaf % span);
			if (this.#nextValue(firstLeaf) <= valueMax) return firstLeaf;
		}
		return leaf;
	}

	/** Uses up a value of that key. No other client gets the same one. */
	takeValue(): number {
		const position = this.current();
		const value = this.#nextValue(position);
		this.#writeCounts.set(position, (this.#writeCounts.get(position) ?? 0) + 1);
		return value;
	}

	#nextValue(position: number): number {
		const { clientIndex, clientCount } = this.#options;
		return 1 + clientIndex + clientCount * (this.#writeCounts.get(position) ?? 0);
	}
}
