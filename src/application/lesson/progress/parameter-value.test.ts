import { expect, test } from "vitest";
import { adjacentValues, parametersWithValue } from "./parameter-value.ts";

test("time units and percent signs are appended to the value, but nouns are not", () => {
	const withUnit = (unit: string): unknown =>
		parametersWithValue({ parameters: { cores: "2" }, parameter: "x", unit }, 1.5);
	expect(["ms", "%", "servers", ""].map(withUnit)).toEqual(
		["1.5ms", "1.5%", "1.5", "1.5"].map((x) => ({ cores: "2", x })),
	);
});

test("adjacent values have no floating-point error", () => expect(adjacentValues(0.2, 0.1)).toEqual([0.1, 0.3]));
