import { expect, test } from "vitest";
import { buildDataRows, countChanges, type DataRow } from "./data-rows.ts";

const render = (rows: readonly DataRow[]): readonly string[] =>
	rows.flatMap(({ name, text, rows: children, change }) => [
		`${name}=${text ?? ""}${change === null ? "" : ` ${change}`}`,
		...render(children).map((line) => `  ${line}`),
	]);

test("short values fit on one row and long ones get child rows", () => {
	const value = {
		term: 3,
		voters: ["a", "b"],
		log: [{ index: 7, term: 3 }],
		empty: [],
		long: ["x".repeat(30), ["y".repeat(30)]],
		data: new Uint8Array(4096),
	};
	expect(render(buildDataRows(value).rows)).toEqual([
		"term=3",
		"voters=a, b",
		"log=[index 7 · term 3]",
		"empty=[]",
		"long=",
		`  0=${"x".repeat(30)}`,
		`  1=${"y".repeat(30)}`,
		"data=4,096 bytes",
	]);
});

test("marks changed, added and removed entries at the deepest level", () => {
	const before = { role: "follower", vote: "a", deep: { kept: "k".repeat(30), other: "o".repeat(30) } };
	const now = { role: "leader", deep: { kept: "k".repeat(30), other: "p".repeat(30) }, term: 1 };
	const { rows } = buildDataRows(now, before);
	expect(render(rows)).toEqual([
		"role=leader changed",
		"deep=",
		`  kept=${"k".repeat(30)}`,
		`  other=${"p".repeat(30)} changed`,
		"term=1 changed",
		"vote=a gone",
	]);
	expect(countChanges(rows)).toBe(4);
	expect(countChanges(buildDataRows(now, now).rows)).toBe(0);
	expect(countChanges(buildDataRows(now).rows)).toBe(0);
});

test("limits length and depth, and counts the omitted entries", () => {
	const { rows, hidden } = buildDataRows(Array.from({ length: 500 }, (_, i) => i + 1e9));
	expect([rows.length, hidden]).toEqual([60, 440]);
	let deep: object = { end: "z".repeat(50) };
	for (let i = 0; i < 100; i++) deep = { deep };
	expect(render(buildDataRows(deep).rows).length).toBeLessThan(10);
});
