import { expect, test } from "vitest";
import { loadBar, loadBarNodeRadiusPxMin } from "./load-bar.ts";

const radii = [loadBarNodeRadiusPxMin, 14, 20, 30, 60];
const centre = { x: 100, y: 50 };

test("the bar is legible at every node size, and its limit line protrudes", () => {
	for (const radius of radii) {
		const { frame, limitLine } = loadBar(centre, radius, 0.5);
		expect(frame.right - frame.left).toBeGreaterThanOrEqual(19);
		expect(frame.bottom).toBeLessThan(centre.y + radius);
		expect(frame.bottom - frame.top).toBeGreaterThanOrEqual(8);
		// Centred, narrower than the node, and still prominent in a large one.
		expect((frame.left + frame.right) / 2).toBeCloseTo(centre.x);
		expect(frame.right - frame.left).toBeLessThan(2 * radius);
		expect(frame.right - frame.left).toBeGreaterThan(1.4 * radius);
		expect((limitLine.x - frame.left) / (frame.right - frame.left)).toBeCloseTo(0.8);
		expect(frame.top - limitLine.top).toBeGreaterThan(3);
		expect(limitLine.bottom - frame.bottom).toBeGreaterThan(3);
	}
});

test("the bar fills up to the limit line, and only the overload protrudes", () => {
	for (const radius of radii) {
		const half = loadBar(centre, radius, 0.4);
		expect(half.filled.right).toBeCloseTo((half.frame.left + half.limitLine.x) / 2);
		expect(half.overload).toBeUndefined();
		expect(loadBar(centre, radius, 0.8).overload).toBeUndefined();
		for (const idleRatio of [0, -1]) {
			const { frame, filled } = loadBar(centre, radius, idleRatio);
			expect(filled.right).toBe(frame.left);
		}
		for (const ratio of [0.801, 0.9, 1, 1.7]) {
			const { frame, filled, overload, limitLine } = loadBar(centre, radius, ratio);
			expect(filled.right).toBe(limitLine.x);
			expect(overload?.left).toBe(limitLine.x);
			expect(overload && overload.right - overload.left).toBeGreaterThanOrEqual(3.5);
			expect(overload?.right).toBeLessThanOrEqual(frame.right);
			expect(overload && overload.top < frame.top && overload.bottom > frame.bottom).toBe(true);
		}
	}
	expect(loadBar(centre, 30, 1).overload?.right).toBe(loadBar(centre, 30, 1).frame.right);
});
