import * as fc from "fast-check";
import { expect, test } from "vitest";
import { convexHull } from "./polygons.ts";

/** Corners of aligned boxes, whose coordinates differ by rounding errors. */
const coordinate = fc
	.tuple(fc.constantFrom(14.052, 126, 601.2, 713.771), fc.constantFrom(-2e-13, 0, 2e-13))
	.map(([px, errorPx]) => px + errorPx);
const points = fc.array(fc.record({ x: coordinate, y: coordinate }), { minLength: 4, maxLength: 16 });

test("a convex hull leaves no point outside, also if points are almost in line", async () => {
	const containsAll = fc.property(points, (given) => {
		const hull = convexHull(given);
		for (const [index, from] of hull.entries()) {
			const to = hull[(index + 1) % hull.length]!;
			const [dx, dy] = [to.x - from.x, to.y - from.y];
			for (const { x, y } of given)
				expect(dx * (y - from.y) - dy * (x - from.x)).toBeGreaterThanOrEqual(-0.01 * Math.hypot(dx, dy));
		}
	});
	await fc.assert(containsAll, { seed: 1, numRuns: 300 });
});
