/**
 * The fact table that service views show: the latest published value per node, fact name and key. The key is the string
 * `key` field of the value, if any; `gone: true` removes that entry. A removal that gives a reason (`why`) stays as a
 * tombstone, because it can cancel an item of another fact's list. Bounded: the least recently published entries are
 * evicted. Pure.
 */

import type { PlainValue } from "../codec.ts";
import { asMap } from "../encoding/plain-value.ts";
import { bodyOf, kindId, offsetOf, readUs, recordAtWord, recordNodeWord } from "../events/event-record.ts";
import { decodeOrNull } from "../events/preview.ts";

export interface FactEntry {
	/** Index into the plan's nodes. */
	readonly node: number;
	/** Index into the plan's names. */
	readonly name: number;
	/** Empty for a fact about the whole node. */
	readonly key: string;
	/** Index of the event that published it. */
	readonly index: number;
	/** Simulation time. */
	readonly atUs: number;
	readonly value: PlainValue;
}

export const latestFactsMax = 20_000;
/** Total encoded size of all values. */
export const latestFactsBytesMax = 16_777_216;
/** Limits of one query result. */
export const queryEntriesMax = 4_000;
const queryBytesMax = 8_388_608;
const tombstonesMax = 4_000;
const tombstoneBytesMax = 512;
const keyCharsMax = 256;
const factKindId = kindId("factStated");
const nameOffset = offsetOf("factStated", "name");

interface StoredFact {
	readonly entry: FactEntry;
	/** Encoded size of the value. */
	readonly bytes: number;
}

/** A query result: the newest entries that fit the limits, oldest first. */
export interface FactQueryResult {
	readonly entries: readonly FactEntry[];
	/** Number of matching entries that did not fit. */
	readonly omitted: number;
}

export class LatestFacts {
	readonly kindIds: ReadonlySet<number> = new Set([factKindId]);
	/** Ordered from least to most recently published. */
	readonly #stored = new Map<string, StoredFact>();
	/** Ordered likewise. Kept apart, so that they never displace an entry. */
	readonly #tombstones = new Map<string, StoredFact>();
	#bytes = 0;

	onEvent(words: Int32Array, start: number, index: number): void {
		const node = words[start + recordNodeWord] as number;
		const name = words[start + nameOffset] as number;
		const body = bodyOf(words, start);
		const value = decodeOrNull(body) ?? null;
		const { key, isGone, hasReason } = readKeyAndTombstone(value);
		const id = `${node} ${name} ${key}`;
		this.#remove(id);
		this.#tombstones.delete(id);
		const entry = { node, name, key, index, atUs: readUs(words, start + recordAtWord), value };
		if (isGone) {
			if (hasReason && body.length <= tombstoneBytesMax) this.#tombstones.set(id, { entry, bytes: body.length });
			if (this.#tombstones.size > tombstonesMax)
				this.#tombstones.delete(this.#tombstones.keys().next().value as string);
			return;
		}
		this.#stored.set(id, { entry, bytes: body.length });
		this.#bytes += body.length;
		while (this.#stored.size > latestFactsMax || this.#bytes > latestFactsBytesMax)
			this.#remove(this.#stored.keys().next().value as string);
	}

	/** The newest `entriesMax` entries with these names, oldest first. */
	entries(names: ReadonlySet<number>, entriesMax: number): readonly FactEntry[] {
		return this.query(names, { entriesMax }).entries;
	}

	query(names: ReadonlySet<number>, { entriesMax = queryEntriesMax, bytesMax = queryBytesMax } = {}): FactQueryResult {
		const isRequested = ({ entry }: StoredFact): boolean => names.has(entry.name);
		const tombstones = [...this.#tombstones.values()].filter(isRequested);
		// Tombstones come first, so that they are the first to be left out.
		const matching = [...tombstones, ...[...this.#stored.values()].filter(isRequested)];
		let firstIndex = matching.length;
		let bytes = 0;
		while (firstIndex > 0 && matching.length - firstIndex < entriesMax) {
			bytes += (matching[firstIndex - 1] as StoredFact).bytes;
			if (bytes > bytesMax) break;
			firstIndex--;
		}
		const entries = matching.slice(firstIndex).map(({ entry }) => entry);
		return { entries: entries.sort((a, b) => a.index - b.index), omitted: Math.max(0, firstIndex - tombstones.length) };
	}

	clone(): LatestFacts {
		const copy = new LatestFacts();
		for (const [id, stored] of this.#stored) copy.#stored.set(id, stored);
		for (const [id, stored] of this.#tombstones) copy.#tombstones.set(id, stored);
		copy.#bytes = this.#bytes;
		return copy;
	}

	#remove(id: string): void {
		const stored = this.#stored.get(id);
		if (stored === undefined) return;
		this.#stored.delete(id);
		this.#bytes -= stored.bytes;
	}
}

function readKeyAndTombstone(value: PlainValue): {
	readonly key: string;
	readonly isGone: boolean;
	readonly hasReason: boolean;
} {
	const { key, gone, why } = asMap(value);
	return {
		key: typeof key === "string" ? key.slice(0, keyCharsMax) : "",
		isGone: gone === true,
		hasReason: typeof why === "string",
	};
}
