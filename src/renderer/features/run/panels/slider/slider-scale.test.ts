import { expect, test } from "vitest";
import { nextStop, positionOf, type SliderScale, sliderStops } from "./slider-scale.ts";

const linear: SliderScale = { kind: "linear", min: -1, max: 1, step: 0.5 };
const logarithmic: SliderScale = { kind: "logarithmic", min: 2, max: 40 };
const steps: SliderScale = { kind: "steps", values: [1, 2, 4] };

test("a linear scale widens on both sides, with as many stops as before", () => {
	expect(sliderStops(linear, { value: 0.2 })).toEqual([-1, -0.5, 0, 0.5, 1]);
	expect(sliderStops(linear, { value: -3 })).toEqual([-5, -2.5, 0, 2.5, 5]);
});

test("a logarithmic scale stops at round numbers, its ends and the normal value", () => {
	expect(sliderStops(logarithmic, { value: 4, normal: 12 })).toEqual([2, 3, 5, 7, 10, 12, 15, 20, 30, 40]);
	expect(sliderStops(logarithmic, { value: 80 }).slice(-4)).toEqual([40, 50, 70, 80]);
});

test.each([linear, logarithmic, steps])("a $kind scale holds any present value", (scale) => {
	for (const value of [-1e15, -7, 0, 0.003, 3, 41, 1e15]) {
		const stops = sliderStops(scale, { value });
		expect(stops[0]).toBeLessThanOrEqual(value);
		expect(stops.at(-1)).toBeGreaterThanOrEqual(value);
		expect(stops.length).toBeLessThan(100);
	}
});

test("a value between two stops is drawn between them, and a key moves it to either", () => {
	const stops = [1, 2, 4];
	expect([1, 3, 4].map((value) => positionOf(stops, value))).toEqual([0, 1.5, 2]);
	expect([nextStop(stops, 3, -1), nextStop(stops, 3, 1), nextStop(stops, 4, 1)]).toEqual([2, 4, 4]);
});
