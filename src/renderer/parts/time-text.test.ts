import { expect, test } from "vitest";
import { clockText, timeText } from "./time-text.ts";

const day = 86_400_000_000;

test("timeText picks a readable unit", () => {
	expect([5_900_000, 180_000_000, day / 2, day, 2.5 * day, 365 * day].map((us) => timeText(us))).toEqual([
		"5.9 s",
		"3 min",
		"12 h",
		"1 day",
		"2.5 days",
		"365 days",
	]);
});

test("clockText rounds half a tenth up", () => {
	expect([149_999, 150_000, 350_000, 5_000_000].map(clockText)).toEqual(["0.1 s", "0.2 s", "0.4 s", "5.0 s"]);
});
