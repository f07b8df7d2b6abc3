import { expect, test } from "vitest";
import {
	initialSpeed,
	nextSpeed,
	positionMax,
	positionToSpeed,
	speedText,
	speedToPosition,
	toLiveSpeed,
} from "./speed-scale.ts";

test("the slider runs from 0.01x through 1x in the middle to max", () => {
	expect(positionToSpeed(0)).toBe(0.01);
	expect(positionToSpeed(48)).toBe(1);
	expect(positionToSpeed(96)).toBe(100);
	expect(positionToSpeed(positionMax)).toBe("max");
});

test("positions survive a round trip through their speed", () => {
	for (let position = 0; position <= 96; position++)
		expect(Math.abs(speedToPosition(positionToSpeed(position)) - position)).toBeLessThanOrEqual(1);
	expect(speedToPosition("max")).toBe(positionMax);
});

test("live speeds above the limit become max", () => {
	expect([0.5, 100, 5_000, "max" as const].map(toLiveSpeed)).toEqual([0.5, 100, "max", "max"]);
});

test("out-of-range speeds are clamped to the slider's ends", () => {
	expect(speedToPosition(0.0001)).toBe(0);
	expect(speedToPosition(5_000)).toBe(96);
});

test("keys step through the presets and stop at the ends", () => {
	expect(nextSpeed(1, 1)).toBe(2);
	expect(nextSpeed(1.3, -1)).toBe(1);
	expect(nextSpeed(100, 1)).toBe("max");
	expect(nextSpeed("max", 1)).toBe("max");
	expect(nextSpeed("max", -1)).toBe(100);
	expect(nextSpeed(0.01, -1)).toBe(0.01);
});

test("speeds are written with a multiplication sign", () => {
	expect([speedText(0.05), speedText("max")]).toEqual(["0.05×", "max"]);
});

test("short labs start in real time and long ones faster", () => {
	const hourUs = 3_600_000_000;
	expect([20_000_000, hourUs, 24 * hourUs, 365 * 24 * hourUs].map(initialSpeed)).toEqual([1, 60, "max", "max"]);
});
