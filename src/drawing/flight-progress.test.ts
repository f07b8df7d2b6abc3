import { describe, expect, test } from "vitest";
import { progressOf } from "./flight-progress.ts";

describe("an in-flight message", () => {
	test("progresses in proportion to elapsed time", () => {
		const flight = { sentUs: 1_000, endUs: 5_000 } as const;
		expect(progressOf(flight, 999, 1)).toBeUndefined();
		expect(progressOf(flight, 2_000, 1)).toBe(0.25);
		expect(progressOf(flight, 5_000, 1)).toBe(1);
		expect(progressOf(flight, 5_001, 1)).toBeUndefined();
	});

	test("with an unknown arrival time moves at the expected pace and stops short of the end", () => {
		const flight = { sentUs: 0, endUs: undefined } as const;
		expect(progressOf(flight, 500, 1_000)).toBe(0.5);
		expect(progressOf(flight, 90_000, 1_000)).toBeLessThan(1);
	});
});
