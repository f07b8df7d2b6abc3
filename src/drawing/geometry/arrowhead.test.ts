import * as fc from "fast-check";
import { expect, test } from "vitest";
import { arrowhead } from "./arrowhead.ts";
import { distance, endOf, interpolate, nearestOnPolyline } from "./points.ts";

const size = { lengthPx: 10, widthPx: 8 };
const line = (...xs: readonly number[]) => xs.map((x) => ({ x, y: 0 }));

test("a head points to the end of its line, and the shaft stops at its base", () => {
	expect(arrowhead(line(0, 64), size)).toEqual({
		shaft: line(0, 54),
		corners: [
			{ x: 54, y: 4 },
			{ x: 64, y: 0 },
			{ x: 54, y: -4 },
		],
	});
});

test("a gap moves the whole head back", () => {
	const { shaft, corners } = arrowhead(line(0, 64), { ...size, gapPx: 6 });
	expect([endOf(shaft), corners[1]]).toEqual(line(48, 58));
});

test("a line that is shorter than its head gets a head of the full size", () => {
	expect(arrowhead(line(62, 64), size).corners).toEqual(arrowhead(line(0, 64), size).corners);
});

test("a line without a length gets a head without an area", () => {
	expect(arrowhead(line(5, 5), size).corners).toEqual(line(5, 5, 5));
});

test("on any polyline, the head has its size and its base lies on the line", async () => {
	const coordinate = fc.integer({ min: 0, max: 20 });
	const ends = fc.array(fc.record({ x: coordinate, y: coordinate }), { minLength: 1, maxLength: 6 });
	const fits = fc.property(ends, (others) => {
		const points = [{ x: -50, y: -50 }, ...others];
		const { shaft, corners } = arrowhead(points, size);
		const [left, tip, right] = corners;
		const base = interpolate(left, right, 0.5);
		expect(tip).toEqual(endOf(points));
		expect(distance(base, tip)).toBeCloseTo(size.lengthPx);
		expect(distance(left, right)).toBeCloseTo(size.widthPx);
		expect(distance(base, endOf(shaft))).toBeCloseTo(0);
		expect(distance(base, nearestOnPolyline(base, points))).toBeCloseTo(0);
	});
	await fc.assert(fits, { seed: 1, numRuns: 300 });
});
