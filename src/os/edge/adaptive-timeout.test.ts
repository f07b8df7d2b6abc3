import { expect, test } from "vitest";
import { AdaptiveTimeout } from "./adaptive-timeout.ts";

test("the initial timeout is the setting of the lab, and the first timeout does not change it", () => {
	const silence = new AdaptiveTimeout(700);
	expect(silence.timeoutUs("chicago")).toBe(700);
	silence.timedOut("chicago");
	expect(silence.timeoutUs("chicago")).toBe(700);
});

test("each timeout after the first one doubles it, up to eight times (RFC 6298, 5.5)", () => {
	const silence = new AdaptiveTimeout(700);
	const told = [0, 1, 2, 3, 4, 5, 6].map(() => {
		const timeoutUs = silence.timeoutUs("ohio");
		silence.timedOut("ohio");
		return timeoutUs;
	});
	expect(told).toEqual([700, 700, 1_400, 2_800, 5_600, 5_600, 5_600]);
});

test("it follows the duration of answers, and is never below the setting (RFC 6298, 2)", () => {
	const silence = new AdaptiveTimeout(700);
	silence.timeoutUs("ohio");
	silence.answered("ohio", 1_000);
	expect(silence.timeoutUs("ohio")).toBe(2_000);
	silence.answered("ohio", 100);
	expect(silence.timeoutUs("ohio")).toBe(700);
	silence.answered("ohio", 1_000_000);
	expect(silence.timeoutUs("ohio")).toBe(5_600);
});

test("it starts again for another server, and late timeouts of an earlier one have no effect", () => {
	const silence = new AdaptiveTimeout(700);
	silence.timeoutUs("chicago");
	for (let n = 0; n < 5; n++) silence.timedOut("chicago");
	expect(silence.timeoutUs("ohio")).toBe(700);
	silence.timedOut("chicago");
	silence.answered("chicago", 5_000);
	expect(silence.timeoutUs("ohio")).toBe(700);
});
