import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { ParameterDescription } from "../lab/describe.ts";
import { combinationAt, resolveGrid, runAt, runCount, type SweepGrid } from "./sweep-spec.ts";

const parameters: readonly ParameterDescription[] = [
	{ name: "servers", title: "Servers", type: "integer", min: -5, max: 1_000_000_000_000, default: 3 },
	{ name: "loss", title: "Loss", type: "number", min: 0, max: 1, default: 0 },
	{ name: "think", title: "Think", type: "duration", min: "0s", max: "1h", default: "1s" },
	{ name: "mode", title: "Mode", type: "choice", choices: ["a", "b", "a..b"], default: "a" },
	{ name: "safe", title: "Safe", type: "boolean", default: true },
];

function gridOf(settings: readonly string[], seeds = 1): SweepGrid {
	const parsed = settings.map((text) => text.split("=")).map(([name = "", values = ""]) => ({ name, values }));
	return resolveGrid({ settings: parsed, firstSeed: 5, seeds }, parameters);
}

test.each([
	["servers=3..6", "3 4 5 6"],
	["servers=-1..1", "-1 0 1"],
	["servers=1, 2, 10..35:10", "1 2 10 20 30"],
	["servers=10..30 step 10", "10 20 30"],
	["loss=0.1..0.3:0.1", "0.1 0.2 0.3"],
	["loss=0%..2%,50%", "0 0.01 0.02 0.5"],
	["think=1s..3s", "1s 2s 3s"],
	["think=400 ms..1s:300ms", "400ms 700ms 1s"],
	["mode=b,a", "b a"],
	["mode=a..b", "a..b"],
	["safe=TRUE,false", "true false"],
])("%s expands to %s", (setting, values) => {
	expect(gridOf([setting]).axes[0]?.values.join(" ")).toBe(values);
});

test.each([
	["server=3", "unknown parameter: server"],
	["servers=", "expected a whole number"],
	["servers=3,,4", "expected a whole number"],
	["servers=-9..3", "expected a whole number from -5"],
	["servers=1..2:0.5", "expected a whole number"],
	["servers=9..3", "ends before it begins"],
	["servers=3..9:0", "needs a step above zero"],
	["servers=3...9", "is not valid"],
	["servers=3..5..9", "is not valid"],
	["servers=100%..300%", "is not valid"],
	["servers=1.000..2.000:1", "is not valid"],
	["servers=1,000", "the comma separates two values"],
	["servers=3..5,4", "has the value 4 twice"],
	["loss=0.1..0.5", "needs a step"],
	["think=100ms..1s", "needs a step"],
	["think=1..5s", "is not valid"],
	["think=1s,1000ms", "has the value 1s twice"],
	["mode=a,c", "expected one of a, b"],
])("%s is refused", (setting, message) => {
	expect(() => gridOf([setting])).toThrow(message);
});

test("a parameter that is set twice is refused", () => {
	expect(() => gridOf(["servers=3", "servers=4"])).toThrow("servers is set twice");
});

test("an oversized sweep is refused with its exact run count, without being expanded", () => {
	expect(() => gridOf(["servers=1..999999999999", "think=1us..1h:1us"], 200)).toThrow(
		"This sweep has 719,999,999,999,280,000,000,000 runs",
	);
	expect(() => gridOf(["mode=a,b"], 500_001)).toThrow("1,000,002 runs");
	expect(() => gridOf(["servers=0..10000"])).toThrow("the limit is 10,000 combinations");
	expect(runCount(gridOf(["mode=a,b"], 500_000))).toBe(1_000_000);
});

test("runs are ordered by the first parameter, then the next, then the seed", () => {
	const grid = gridOf(["servers=3,4", "mode=a,b"], 2);
	const runs = Array.from({ length: runCount(grid) }, (_, index) => runAt(grid, index));
	const labels = runs.map(
		({ combination, seed }) => `${Object.values(combinationAt(grid, combination)).join("")}${seed}`,
	);
	expect(labels).toEqual(["3a5", "3a6", "3b5", "3b6", "4a5", "4a6", "4b5", "4b6"]);
});

test("any text is refused as a usage error, or gives values that mean the same when typed again", async () => {
	const text = fc
		.array(fc.constantFrom("0", "1", "25", ".", "..", ",", ":", "-", "%", "ms", "s", " ", "e"), { maxLength: 7 })
		.map((pieces) => pieces.join(""));
	await fc.assert(
		fc.property(fc.constantFrom("servers", "loss", "think"), text, (name, values) => {
			let grid: SweepGrid;
			try {
				grid = gridOf([`${name}=${values}`]);
			} catch (error) {
				expect(error).toMatchObject({ code: "usage" });
				return;
			}
			expect(gridOf([`${name}=${grid.axes[0]?.values.join(",")}`])).toEqual(grid);
		}),
		{ seed: 1, numRuns: 2_000 },
	);
});
