import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { LogBuilder } from "../../../test/support/kernel/records.ts";
import type { PlainValue } from "../codec.ts";
import {
	type FactEntry,
	LatestFacts,
	latestFactsBytesMax,
	latestFactsMax,
	removalsPerNameMax,
} from "./latest-facts.ts";

interface PublishedFact {
	readonly node: number;
	readonly name: number;
	readonly value: PlainValue;
}

function buildTable(facts: readonly PublishedFact[]): LatestFacts {
	const log = new LogBuilder();
	for (const [i, { node, name, value }] of facts.entries())
		log.add("factStated", { atUs: i * 10, node }, { name }, value);
	const table = new LatestFacts();
	log.feed(table);
	return table;
}

const toRows = (entries: readonly FactEntry[]): unknown[] =>
	entries.filter(({ removed }) => removed === undefined).map(({ node, name, key, value }) => [node, name, key, value]);
const allNames = new Set([0, 1, 2, 3]);

describe("the fact table", () => {
	test("keeps the latest value per node, name and key, in publication order", () => {
		const table = buildTable([
			{ node: 0, name: 1, value: 5 },
			{ node: 0, name: 1, value: { key: "a", count: 1 } },
			{ node: 1, name: 1, value: { key: "a", count: 2 } },
			{ node: 0, name: 1, value: 6 },
			{ node: 0, name: 2, value: { key: "a" } },
		]);
		expect(toRows(table.entries(allNames, 10))).toEqual([
			[0, 1, "a", { key: "a", count: 1 }],
			[1, 1, "a", { key: "a", count: 2 }],
			[0, 1, "", 6],
			[0, 2, "a", { key: "a" }],
		]);
		expect(table.entries(allNames, 10)[2]).toMatchObject({ index: 3, atUs: 30 });
	});

	test("a tombstone removes only its own entry", () => {
		const table = buildTable([
			{ node: 0, name: 1, value: { key: "a" } },
			{ node: 0, name: 1, value: { key: "b" } },
			{ node: 1, name: 1, value: { key: "a" } },
			{ node: 0, name: 1, value: { key: "a", gone: true } },
			{ node: 0, name: 1, value: { key: "never was", gone: true } },
		]);
		expect(toRows(table.entries(allNames, 10))).toEqual([
			[0, 1, "b", { key: "b" }],
			[1, 1, "a", { key: "a" }],
		]);
	});

	test("the latest tombstones of each name keep the removed entry, until it is published again", () => {
		const addAndRemove = (name: number, key: string): PublishedFact[] => [
			{ node: 0, name, value: { key, from: "b" } },
			{ node: 0, name, value: { key, gone: true } },
		];
		const table = buildTable([
			...addAndRemove(0, "a"),
			...Array.from({ length: removalsPerNameMax + 5 }, (_, i) => addAndRemove(1, `k${i}`)).flat(),
			...addAndRemove(2, "a"),
			{ node: 0, name: 2, value: { key: "a" } },
		]).clone();
		const entriesOf = (name: number) => table.query(new Set([name])).entries;
		expect(entriesOf(0)).toMatchObject([{ atUs: 10, removed: { index: 0, atUs: 0, value: { key: "a", from: "b" } } }]);
		expect([entriesOf(1).length, entriesOf(1)[0]?.key]).toEqual([removalsPerNameMax, "k5"]);
		expect(entriesOf(2).map(({ value }) => value)).toEqual([{ key: "a" }]);
	});

	test("returns the newest matching entries and the number omitted", () => {
		const table = buildTable(
			Array.from({ length: 20 }, (_, i) => ({ node: 0, name: i % 2, value: { key: `k${i}`, text: "x".repeat(100) } })),
		);
		const limitedByCount = table.query(new Set([1]), { entriesMax: 4 });
		expect(limitedByCount.entries.map(({ key }) => key)).toEqual(["k13", "k15", "k17", "k19"]);
		expect(limitedByCount.omitted).toBe(6);
		const limitedBySize = table.query(new Set([1]), { bytesMax: 300 });
		expect(limitedBySize.entries.map(({ key }) => key)).toEqual(["k17", "k19"]);
		expect(limitedBySize.omitted).toBe(8);
		expect(table.query(new Set(), {})).toEqual({ entries: [], omitted: 0 });
	});

	test("evicts the oldest entries beyond the count or size limit", () => {
		const many = buildTable(
			Array.from({ length: latestFactsMax + 2 }, (_, i) => ({ node: 0, name: 1, value: { key: String(i) } })),
		);
		const retained = many.entries(allNames, latestFactsMax + 2);
		expect([retained.length, retained[0]?.key, retained.at(-1)?.key]).toEqual([
			latestFactsMax,
			"2",
			String(latestFactsMax + 1),
		]);
		const largeValue = new Uint8Array(latestFactsBytesMax / 4);
		const oversized = buildTable(Array.from({ length: 6 }, (_, i) => ({ node: i, name: 1, value: largeValue })));
		expect(oversized.query(allNames, { bytesMax: latestFactsBytesMax }).entries.map(({ node }) => node)).toEqual([
			3, 4, 5,
		]);
	});

	test("a stream of one fact evicts its own entries, and not the older ones of another", () => {
		const copies = ["a", "b", "c"].map((key) => ({ node: 0, name: 0, value: { key } }));
		const jobs = Array.from({ length: latestFactsMax }, (_, i) => ({ node: 0, name: 1, value: { key: String(i) } }));
		const table = buildTable([...copies, ...jobs]).clone();
		expect(table.entries(new Set([0]), 10).map(({ key }) => key)).toEqual(["a", "b", "c"]);
		expect(table.entries(new Set([1]), latestFactsMax)[0]?.key).toBe("3");
	});

	test("an old keyless entry outlasts newer keyed ones", () => {
		const data = new Uint8Array(latestFactsBytesMax / 4);
		const keyed = Array.from({ length: 5 }, (_, i) => ({ node: 0, name: 1, value: { key: `k${i}`, data } }));
		const table = buildTable([{ node: 0, name: 0, value: "active" }, ...keyed]);
		expect(table.entries(allNames, 2).map(({ key }) => key)).toEqual(["", "k4"]);
	});

	test("truncates long keys, ignores non-string keys and accepts any value", () => {
		const table = buildTable([
			{ node: 0, name: 1, value: { key: "k".repeat(1_000) } },
			{ node: 1, name: 1, value: { key: 7 } },
			{ node: 2, name: 1, value: [{ key: "no" }] },
			{ node: 3, name: 1, value: null },
		]);
		expect(table.entries(allNames, 10).map(({ key }) => key.length)).toEqual([256, 0, 0, 0]);
	});

	test("matches a reference model for any sequence of facts, also when cloned", async () => {
		const fact = fc.record({
			node: fc.nat(2),
			name: fc.nat(2),
			value: fc.oneof(
				fc.nat(9),
				fc.record({ key: fc.constantFrom("a", "b", "a b"), gone: fc.boolean(), n: fc.nat(9) }),
			),
		});
		await fc.assert(
			fc.property(fc.array(fact, { maxLength: 60 }), fc.nat(60), (facts, cloneAt) => {
				const latest = new Map<string, unknown[]>();
				for (const { node, name, value } of facts) {
					const key = typeof value === "number" ? "" : value.key;
					latest.delete(`${node}/${name}/${key}`);
					if (typeof value === "number" || !value.gone) latest.set(`${node}/${name}/${key}`, [node, name, key, value]);
				}
				expect(toRows(buildTable(facts).entries(allNames, 1_000))).toEqual([...latest.values()]);

				const log = new LogBuilder();
				for (const { node, name, value } of facts) log.add("factStated", { atUs: 1, node }, { name }, value);
				let table = new LatestFacts();
				let original: { readonly table: LatestFacts; readonly rows: unknown[] } | null = null;
				log.feed({
					onEvent(words, start, index) {
						if (index === cloneAt) {
							original = { table, rows: toRows(table.entries(allNames, 1_000)) };
							table = table.clone();
						}
						table.onEvent(words, start, index);
					},
				});
				expect(toRows(table.entries(allNames, 1_000))).toEqual([...latest.values()]);
				const cloned = original as { readonly table: LatestFacts; readonly rows: unknown[] } | null;
				if (cloned !== null) expect(toRows(cloned.table.entries(allNames, 1_000))).toEqual(cloned.rows);
			}),
			{ seed: 3, numRuns: 200 },
		);
	});
});
