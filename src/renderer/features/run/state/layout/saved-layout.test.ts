import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { tinyPlan } from "../../../../../../test/support/kernel/tiny-plan.ts";
import { readLayout, writeLayout } from "./saved-layout.ts";

const emptyNode = { services: [] };
const plan = tinyPlan({ nodes: { a: emptyNode, b: emptyNode, c: emptyNode } }, new Map());
/** An edited lab: `z` was added in front and `b` was removed. */
const editedPlan = tinyPlan({ nodes: { z: emptyNode, a: emptyNode, c: emptyNode } }, new Map());
const savedLayout = {
	positions: new Map([
		[0, { x: 10, y: -20 }],
		[2, { x: 300, y: 4 }],
	]),
	lanes: { order: [2, 0, 1], hidden: new Set([1]) },
};

describe("a saved layout", () => {
	test("round-trips positions, lane order and hidden lanes", () => {
		expect(readLayout(writeLayout(savedLayout, plan), plan)).toEqual(savedLayout);
	});

	test("matches nodes by name after the lab is edited", () => {
		const { positions, lanes } = readLayout(writeLayout(savedLayout, plan), editedPlan) ?? {
			positions: new Map(),
			lanes: { order: [], hidden: new Set() },
		};
		expect([...positions]).toEqual([
			[1, { x: 10, y: -20 }],
			[2, { x: 300, y: 4 }],
		]);
		expect(lanes).toEqual({ order: [2, 1, 0], hidden: new Set() });
	});

	test("rounds positions to whole pixels", () => {
		const text = writeLayout({ ...savedLayout, positions: new Map([[1, { x: 0.4, y: 99.6 }]]) }, plan);
		expect(readLayout(text, plan)?.positions).toEqual(new Map([[1, { x: 0, y: 100 }]]));
	});
});

describe("an invalid layout text", () => {
	const layoutText = (fields: object): string => JSON.stringify({ version: 1, ...fields });

	test.each(["", "{", "null", "[]", "1", JSON.stringify({ version: 2, places: {} })])("%j is rejected", (text) => {
		expect(readLayout(text, plan)).toBeUndefined();
	});

	test.each([
		["a malformed position", { places: { a: [1], b: [1, "2"], c: null } }],
		["an out-of-range position", { places: { a: [1e9, 0] } }],
		["an unknown node", { places: { nobody: [1, 2], __proto__: [1, 2] } }],
		["a malformed lane order", { order: "abc", hidden: 5 }],
		["hiding every lane", { hidden: ["a", "b", "c"] }],
	])("%s is ignored and the defaults apply", (_, fields) => {
		expect(readLayout(layoutText(fields), plan)).toEqual({
			positions: new Map(),
			lanes: { order: [0, 1, 2], hidden: new Set() },
		});
	});

	test("always yields each lane once, a visible lane and finite positions", async () => {
		const names = fc.array(fc.oneof(fc.constantFrom("a", "b", "c", "a", "nobody"), fc.jsonValue()), { maxLength: 6 });
		const fields = fc.record(
			{
				places: fc.oneof(fc.dictionary(fc.constantFrom("a", "b", "x"), fc.jsonValue()), fc.jsonValue()),
				order: names,
				hidden: names,
			},
			{ requiredKeys: [] },
		);
		await fc.assert(
			fc.property(fields, (input) => {
				const layout = readLayout(layoutText(input), plan);
				if (layout === undefined) throw new Error("a layout of the current version must parse");
				expect([...layout.lanes.order].sort()).toEqual([0, 1, 2]);
				expect(layout.lanes.hidden.size).toBeLessThan(3);
				for (const { x, y } of layout.positions.values())
					expect([Number.isFinite(x), Number.isFinite(y)]).toEqual([true, true]);
			}),
			{ seed: 20_26 },
		);
	});
});
