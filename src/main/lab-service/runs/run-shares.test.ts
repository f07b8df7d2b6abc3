import { expect, test } from "vitest";
import { cpuShareOf } from "./run-shares.ts";

const sevenUnwatched = { isWatched: false, isAnyWatched: true, unwatched: 7 };

test("a watched run is not throttled, and no run is when none is watched", () => {
	expect(cpuShareOf({ ...sevenUnwatched, isWatched: true, cores: 2 })).toBe(1);
	expect(cpuShareOf({ ...sevenUnwatched, isAnyWatched: false, cores: 2 })).toBe(1);
});

test.each([
	[1, 0.5],
	[2, 1],
	[4, 3],
])("with %d cores, seven unwatched runs get a total CPU share of %d", (cores, totalShare) => {
	expect(7 * cpuShareOf({ ...sevenUnwatched, cores })).toBeCloseTo(totalShare);
});

test("a single unwatched run is not throttled on two cores", () => {
	expect(cpuShareOf({ ...sevenUnwatched, unwatched: 1, cores: 2 })).toBe(1);
});
