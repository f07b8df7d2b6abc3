/** Tests the failover pair view model. */
import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { readPair } from "./model.ts";

const propsFor = factTableBuilder({ a: ["pair"], b: ["pair"], c: ["pair"] });
const facts = [
	["a", "pair.role", { role: "active", token: 1, term: 0 }],
	["b", "pair.role", { role: "active", token: 2, term: 0 }],
	["c", "pair.record", { key: "record-1", order: "ann#1", by: "a", token: 1, was: null }],
	[
		"c",
		"pair.record",
		{
			key: "record-10",
			order: "bob#2",
			by: "b",
			token: 2,
			was: { order: "ann#9", by: "a", token: 1 },
		},
	],
	["c", "pair.record", { key: "record-2", order: "bob#1", by: "b", token: 2, was: null }],
	["c", "pair.fenced", { by: "a", token: 1, newest: 2 }, 11_400_000],
] as const;

test("sorts records by number and keeps the overwritten order", () => {
	const { records, fenced } = readPair(propsFor(facts));
	expect(records.map((record) => [record.name, record.overwritten?.order])).toEqual([
		["record-1", undefined],
		["record-2", undefined],
		["record-10", "ann#9"],
	]);
	expect(fenced).toMatchObject({ by: "a", token: 1, newest: 2, atUs: 11_400_000 });
});

test("a crashed server has no role, regardless of its last fact", () => {
	expect(readPair(propsFor(facts, { down: ["a"] })).servers.map(({ role }) => role)).toEqual(["", "active", ""]);
});
