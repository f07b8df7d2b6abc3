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

export interface KeySequence {
	/** The position of the key that gets this client's next write, from 0. */
	current(): number;
	/** Uses up a value of that key. No other client gets the same one. */
	takeValue(): number;
}

/** The slot gets the share `weight / weightSum` of the `writeCount` writes that all clients are expected to make. */
export interface SlotLoad {
	readonly writeCount: number;
	readonly weight: number;
	readonly weightSum: number;
}

/** The leaves below the root of the smallest complete tree with at least `leafCount` leaves. */
function rootSpan(leafCount: number, fanOut: number): number {
	let span = 1;
	while (span < leafCount) span *= fanOut;
	return span;
}

const timedFanOut = 8;

/**
 * Generator version 2. A leaf takes any number of writes until it expires, so clients at the requested rate agree on
 * the key, and `writesPerKey` is the mean. An inner node has the key of its first leaf.
 */
export class TimedKeys implements KeySequence {
	readonly #options: SequenceOptions;
	/** Not rounded, so that a shorter time limit gives the same keys up to its end. */
	readonly #leafCount: number;
	/** This client's writes, by the position of their key. */
	readonly #writeCounts = new Map<number, number>();

	constructor(options: SequenceOptions, { writeCount, weight, weightSum }: SlotLoad) {
		this.#options = options;
		this.#leafCount = (writeCount * weight) / weightSum / options.writesPerKey;
	}

	current(): number {
		const leaf = Math.floor(Math.min(1, this.#options.elapsedRatio()) * this.#leafCount);
		// Every client gets at least one value of an inner node.
		const valueMax = Math.max(this.#options.writesPerKey, this.#options.clientCount);
		for (let span = rootSpan(leaf + 1, timedFanOut); span > 1; span /= timedFanOut) {
			const firstLeaf = leaf - (leaf % span);
			if (this.#nextValue(firstLeaf) <= valueMax) return firstLeaf;
		}
		return leaf;
	}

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

const ticketFanOut = 4;
/** The room in a tree, as a multiple of the expected writes. With less, clients drift apart. */
const capacityRatio = 1.1;

/**
 * Generator version 1, which saved labs and sessions use. The keys are the tree's nodes in preorder, and none gets more
 * than `writesPerKey` writes. Clients use up their shares at different times, so they often disagree on the key.
 */
export class TicketKeys implements KeySequence {
	readonly #options: SequenceOptions;
	/** The leaves that divide the time limit. The tree may have further ones. */
	readonly #leafCount: number;
	/** Numbers the writes to the slot's keys. The clients own the tickets in turn; this is the lowest unused one. */
	#ticket: number;

	constructor(options: SequenceOptions, { writeCount, weight, weightSum }: SlotLoad) {
		const keysPerWeight = (capacityRatio * writeCount) / options.writesPerKey / weightSum;
		this.#options = options;
		// The other keys are inner nodes.
		this.#leafCount = Math.max(1, Math.ceil((keysPerWeight * weight * (ticketFanOut - 1)) / ticketFanOut));
		this.#ticket = options.clientIndex;
	}

	/** Skips the tickets of expired keys. */
	current(): number {
		const { writesPerKey, clientCount } = this.#options;
		for (;;) {
			const node = Math.floor(this.#ticket / writesPerKey);
			const validNode = this.#firstValidNode(node);
			if (validNode === node) return node;
			this.#ticket += clientCount * Math.ceil((validNode * writesPerKey - this.#ticket) / clientCount);
		}
	}

	takeValue(): number {
		const value = (this.#ticket % this.#options.writesPerKey) + 1;
		this.#ticket += this.#options.clientCount;
		return value;
	}

	/** The nodes that have not expired are those on the path to the current leaf, and all after that leaf. */
	#firstValidNode(nodeMin: number): number {
		let leaf = Math.min(this.#leafCount - 1, Math.floor(this.#options.elapsedRatio() * this.#leafCount));
		/** The leaves below `node`. */
		let span = rootSpan(this.#leafCount, ticketFanOut);
		let node = 0;
		while (span > 1 && node < nodeMin) {
			span /= ticketFanOut;
			const subtreeSize = (ticketFanOut * span - 1) / (ticketFanOut - 1);
			node += 1 + Math.floor(leaf / span) * subtreeSize;
			leaf %= span;
		}
		return Math.max(node, nodeMin);
	}
}
