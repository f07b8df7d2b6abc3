/**
 * The fact table that service views show: the latest published value per node, fact name and key. The key is the string
 * `key` field of the value, if any; `gone: true` removes that entry. A removal that gives a reason (`why`) stays as a
 * tombstone, because it can cancel an item of another fact's list. So do the last few other removals of each name, with
 * the entry that they removed, which may have been too short-lived to be seen. Bounded: the least recently published
 * entries are evicted, those with a key first, and from the name that has the most. Pure.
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
	/** Of a tombstone without a reason: the entry that it removed. */
	readonly removed?: Pick<FactEntry, "index" | "atUs" | "value">;
}

export const latestFactsMax = 20_000;
/** Total encoded size of all values. */
export const latestFactsBytesMax = 16_777_216;
/** Limits of one query result. */
export const queryEntriesMax = 4_000;
const queryBytesMax = 8_388_608;
const tombstonesMax = 4_000;
export const removalsPerNameMax = 100;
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
	/** By name, so that a busy fact does not displace another. Each is ordered from least to most recently published. */
	readonly #keyed = new Map<number, Map<string, StoredFact>>();
	/** Ordered likewise. A node's role may be published only once, and must outlast a stream of keyed facts. */
	readonly #keyless = new Map<string, StoredFact>();
	/** Ordered likewise. Kept apart, so that they never displace an entry. */
	readonly #tombstones = new Map<string, StoredFact>();
	/** The tombstones without a reason, by name, so that a busy fact does not displace those of another. */
	readonly #removals = new Map<number, Map<string, StoredFact>>();
	#count = 0;
	#bytes = 0;

	onEvent(words: Int32Array, start: number, index: number): void {
		const node = words[start + recordNodeWord] as number;
		const name = words[start + nameOffset] as number;
		const body = bodyOf(words, start);
		const value = decodeOrNull(body) ?? null;
		const { key, isGone, hasReason } = readKeyAndTombstone(value);
		const id = `${node} ${name} ${key}`;
		const table = key === "" ? this.#keyless : this.#keyedTable(name);
		const previous = table.get(id);
		this.#remove(table, id);
		this.#removals.get(name)?.delete(id);
		this.#tombstones.delete(id);
		const entry = { node, name, key, index, atUs: readUs(words, start + recordAtWord), value };
		if (isGone) {
			const tombstone = { entry, bytes: body.length };
			if (hasReason) keepTombstone(this.#tombstones, id, tombstone, tombstonesMax);
			else if (previous !== undefined) this.#keepRemoval(id, tombstone, previous);
			return;
		}
		table.set(id, { entry, bytes: body.length });
		this.#count++;
		this.#bytes += body.length;
		while (this.#count > latestFactsMax || this.#bytes > latestFactsBytesMax) {
			const victims = this.#tableToEvictFrom();
			this.#remove(victims, victims.keys().next().value as string);
		}
	}

	/** The newest `entriesMax` entries with these names, oldest first. */
	entries(names: ReadonlySet<number>, entriesMax: number): readonly FactEntry[] {
		return this.query(names, { entriesMax }).entries;
	}

	query(names: ReadonlySet<number>, { entriesMax = queryEntriesMax, bytesMax = queryBytesMax } = {}): FactQueryResult {
		const isRequested = ({ entry }: StoredFact): boolean => names.has(entry.name);
		const removals = [...names].flatMap((name) => [...(this.#removals.get(name)?.values() ?? [])]);
		const tombstones = [...removals, ...[...this.#tombstones.values()].filter(isRequested)];
		const keyed = [...names]
			.flatMap((name) => [...(this.#keyed.get(name)?.values() ?? [])])
			.sort((a, b) => a.entry.index - b.entry.index);
		// In the order in which they are left out.
		const matching = [...tombstones, ...keyed, ...[...this.#keyless.values()].filter(isRequested)];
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
		for (const [name, table] of this.#keyed) copy.#keyed.set(name, new Map(table));
		for (const [id, stored] of this.#keyless) copy.#keyless.set(id, stored);
		for (const [id, stored] of this.#tombstones) copy.#tombstones.set(id, stored);
		for (const [name, removals] of this.#removals) copy.#removals.set(name, new Map(removals));
		copy.#count = this.#count;
		copy.#bytes = this.#bytes;
		return copy;
	}

	#keyedTable(name: number): Map<string, StoredFact> {
		const table = this.#keyed.get(name) ?? new Map<string, StoredFact>();
		this.#keyed.set(name, table);
		return table;
	}

	#tableToEvictFrom(): Map<string, StoredFact> {
		let largest: Map<string, StoredFact> | undefined;
		for (const table of this.#keyed.values()) if (table.size > (largest?.size ?? 0)) largest = table;
		return largest ?? this.#keyless;
	}

	#keepRemoval(id: string, { entry, bytes }: StoredFact, previous: StoredFact): void {
		const { index, atUs, value } = previous.entry;
		const removals = this.#removals.get(entry.name) ?? new Map<string, StoredFact>();
		this.#removals.set(entry.name, removals);
		const tombstone = { entry: { ...entry, removed: { index, atUs, value } }, bytes: bytes + previous.bytes };
		keepTombstone(removals, id, tombstone, removalsPerNameMax);
	}

	#remove(table: Map<string, StoredFact>, id: string): void {
		const stored = table.get(id);
		if (stored === undefined) return;
		table.delete(id);
		this.#count--;
		this.#bytes -= stored.bytes;
	}
}

function keepTombstone(kept: Map<string, StoredFact>, id: string, tombstone: StoredFact, countMax: number): void {
	if (tombstone.bytes <= tombstoneBytesMax) kept.set(id, tombstone);
	if (kept.size > countMax) kept.delete(kept.keys().next().value as string);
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
