import { expect, test } from "vitest";
import { findPointsWarning, splitPoints } from "./criterion-points.ts";

test.each([
	["says why (2 points)", 2],
	["[1 mark] says why", 1],
	["says (0,5 points) why", 0.5],
	["says why (-1 point)", -1],
	["says why **(−.5 pts)**", -0.5],
	["**2 Points:** says why", 2],
])("%j states %d", (criterion, points) => {
	expect(splitPoints(criterion)).toEqual({ text: "says why", points });
});

test.each(["a (1 point each)", "a (1-2 points)", "a (1 point), b (2 points)", "a (1,000 points)", "a (½ mark)"])(
	"%j is only text, with a warning",
	(text) => {
		expect(splitPoints(text)).toEqual({ text, points: null });
		expect(findPointsWarning(text, null)).toContain("only text");
	},
);

test.each(["names 2 points of failure", "names the risks (2 points of failure)"])("%j needs no warning", (text) => {
	expect(findPointsWarning(text, null)).toBeUndefined();
});
