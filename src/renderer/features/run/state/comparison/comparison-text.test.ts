import { expect, test } from "vitest";
import { describeOutageTime } from "./comparison-text.ts";

test.each([
	[500_000, "none"],
	[1_250_000, "250 ms in 1 outage, and not over yet"],
	[3_000_000, "500 ms in 1 outage"],
	[6_000_000, "2.5 s in 2 outages, and not over yet"],
])("the outage time up to %i µs is %s", (untilUs, text) => {
	const outages = [
		{ fromUs: 1_000_000, endUs: 1_500_000 },
		{ fromUs: 4_000_000, endUs: null },
	];
	expect(describeOutageTime(outages, untilUs)).toBe(text);
});
