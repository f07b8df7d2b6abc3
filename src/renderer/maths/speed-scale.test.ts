import { expect, test } from "vitest";
import { initialSpeed, nextSpeed, positionMax, positionOf, speedAt, speedOfRun, speedText } from "./speed-scale.ts";

test("the slider runs from 0.01x through 1x in the middle to max", () => {
	expect(speedAt(0)).toBe(0.01);
	expect(speedAt(48)).toBe(1);
	expect(speedAt(96)).toBe(100);
	expect(speedAt(positionMax)).toBe("max");
});

test("positions survive a round trip through their speed", () => {
	for (let position = 0; position <= 96; position++) expect(Math.abs(positionOf(speedAt(position)) - position)).toBeLessThanOrEqual(1);
	expect(positionOf("max")).toBe(positionMax);
});

test("live speeds above the limit become max", () => {
	expect([0.5, 100, 5_000, "max" as const].map(speedOfRun)).toEqual([0.5, 100, "max", "max"]);
});

test("out-of-range speeds are clamped to the slider's ends", () => {
	expect(positionOf(0.0001)).toBe(0);
	expect(positionOf(5_000)).toBe(96);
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
