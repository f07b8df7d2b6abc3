/**
 * Chooses the keys and values of the transaction and log workloads. A few keys are in use at a time, some much more
 * often than others. A key is retired after a limited number of writes, each of which has its own value.
 *
 * Clients share no state, but must use the same keys at the same time, however fast each of them is. So the successive
 * keys of each slot of the pool are the nodes of a tree over the time limit, in preorder: the root is valid all the
 * time, and its children divide that time among them. A client moves on when its key expires or it has used its share
 * of the key's values. Slow clients stay near the root, and fast ones descend to short-lived keys. Pure.
 *
 * @source Elle, the generator of `elle.txn`, for the distribution of keys
 */
import type { Random } from "../../core/node-api.ts";

const fanOut = 4;
/**
 * The room in a tree, as a multiple of the expected writes. With less, clients drift apart. With more, there are more
 * keys than in Maelstrom, and programs that send their whole state exceed the line limit of Maelstrom's Go library.
 */
const capacityRatio = 1.1;

export interface KeyPoolOptions {
	/** The number of slots. All clients must agree on it, and on `writesPerKey`. */
	readonly keyCount: number;
	readonly writesPerKey: number;
	/** An estimate for all clients together, which decides the size of the trees. */
	readonly writeCount: number;
	readonly clientIndex: number;
	readonly clientCount: number;
	/** The lowest key. */
	readonly firstKey: number;
	readonly random: Pick<Random, "chance">;
	/** The share of the time limit that has passed. */
	elapsedRatio(): number;
}

interface Slot {
	/** The leaves that divide the time limit. The tree may have further ones. */
	readonly leafCount: number;
	/** Numbers the writes to the slot's keys. The clients own the tickets in turn; this is the lowest unused one. */
	ticket: number;
	lastWrittenKey: number | null;
}

export class KeyPool {
	readonly #options: KeyPoolOptions;
	readonly #slots: readonly Slot[];

	constructor(options: KeyPoolOptions) {
		this.#options = options;
		const weights = Array.from({ length: options.keyCount }, (_, index) => 1 / (1 << Math.min(index, 30)));
		const weightSum = weights.reduce((sum, weight) => sum + weight);
		const keysPerWeight = (capacityRatio * options.writeCount) / options.writesPerKey / weightSum;
		this.#slots = weights.map((weight) => ({
			// The other keys are inner nodes.
			leafCount: Math.max(1, Math.ceil((keysPerWeight * weight * (fanOut - 1)) / fanOut)),
			ticket: options.clientIndex,
			lastWrittenKey: null,
		}));
	}

	/** No client gets the same pair again. Values are from 1 to `writesPerKey`. */
	nextWrite(): { readonly key: number; readonly value: number } {
		const { writesPerKey, clientCount } = this.#options;
		const index = this.#drawSlot();
		const slot = this.#slots[index] as Slot;
		const key = this.#currentKey(index);
		const value = (slot.ticket % writesPerKey) + 1;
		slot.ticket += clientCount;
		slot.lastWrittenKey = key;
		return { key, value };
	}

	/** The key of this client's next or last write to a slot. Without the latter, last writes would stay unread. */
	nextRead(): number {
		const index = this.#drawSlot();
		const { lastWrittenKey } = this.#slots[index] as Slot;
		return lastWrittenKey !== null && this.#options.random.chance(0.5) ? lastWrittenKey : this.#currentKey(index);
	}

	/** One key for each slot, the busiest first. */
	latestKeys(): readonly number[] {
		return this.#slots.map(({ lastWrittenKey }, index) => lastWrittenKey ?? this.#currentKey(index));
	}

	/** Each slot is half as likely as the one before. */
	#drawSlot(): number {
		let index = 0;
		while (this.#options.random.chance(0.5)) index++;
		return index % this.#options.keyCount;
	}

	/** Skips the tickets of expired keys. */
	#currentKey(index: number): number {
		const { keyCount, writesPerKey, clientCount, firstKey } = this.#options;
		const slot = this.#slots[index] as Slot;
		for (;;) {
			const node = Math.floor(slot.ticket / writesPerKey);
			const validNode = this.#firstValidNode(slot, node);
			if (validNode === node) return firstKey + node * keyCount + index;
			slot.ticket += clientCount * Math.ceil((validNode * writesPerKey - slot.ticket) / clientCount);
		}
	}

	/** The nodes that have not expired are those on the path to the current leaf, and all after that leaf. */
	#firstValidNode({ leafCount }: Slot, nodeMin: number): number {
		let leaf = Math.min(leafCount - 1, Math.floor(this.#options.elapsedRatio() * leafCount));
		/** The leaves below `node`. */
		let span = 1;
		while (span < leafCount) span *= fanOut;
		let node = 0;
		while (span > 1 && node < nodeMin) {
			span /= fanOut;
			const subtreeSize = (fanOut * span - 1) / (fanOut - 1);
			node += 1 + Math.floor(leaf / span) * subtreeSize;
			leaf %= span;
		}
		return Math.max(node, nodeMin);
	}
}
