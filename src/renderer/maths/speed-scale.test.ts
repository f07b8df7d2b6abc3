import { expect, test } from "vitest";
import { initialSpeed, nextSpeed, speedText, toLiveSpeed } from "./speed-scale.ts";

test("live speeds above the limit become max", () => {
	expect([0.5, 100, 5_000, "max" as const].map(toLiveSpeed)).toEqual([0.5, 100, "max", "max"]);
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
