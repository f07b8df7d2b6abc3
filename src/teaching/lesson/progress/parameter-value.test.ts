import { expect, test } from "vitest";
import type { BlockOf } from "../lesson.ts";
import { adjacentValues, parametersWithValue, readNewNumber } from "./parameter-value.ts";

test("time units and percent signs are appended to the value, but nouns are not", () => {
	const withUnit = (unit: string): unknown =>
		parametersWithValue({ parameters: { cores: "2" }, parameter: "x", unit }, 1.5);
	expect(["ms", "%", "servers", ""].map(withUnit)).toEqual(
		["1.5ms", "1.5%", "1.5", "1.5"].map((x) => ({ cores: "2", x })),
	);
});

test("adjacent values have no floating-point error", () => expect(adjacentValues(0.2, 0.1)).toEqual([0.1, 0.3]));

test.each([
	{ step: 1, typed: "4000 ms", read: { value: 4 } },
	{ step: 1, typed: "3.5", read: { problem: "Type a whole number." } },
	{ step: 5, typed: "47", read: { value: 47 } },
	{ step: 0.1, typed: "0.3", read: { value: 0.3 } },
	{ step: 0.1, typed: "0.35", read: { problem: "Type at most 1 decimal place." } },
	{ step: 1, solution: "2.5", typed: "2.5", read: { value: 2.5 } },
	{ step: null, typed: "3.25", read: { value: 3.25 } },
])("with the step $step, $typed is read as $read", ({ step, solution = "", typed, read }) => {
	expect(readNewNumber({ kind: "try", unit: "s", step, solution } as BlockOf<"try">, typed)).toMatchObject(read);
});
