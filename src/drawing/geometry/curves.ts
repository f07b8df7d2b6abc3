/** Bézier curves, as polylines. Pure. */
import { interpolate, type Point } from "./points.ts";

/** The start, one or two control points, and the end. */
export type Curve = readonly [Point, Point, Point] | readonly [Point, Point, Point, Point];

/** @source de Casteljau's algorithm */
function pointOnCurve([first, second, third, fourth]: Curve, ratio: number): Point {
	const from = interpolate(first, second, ratio);
	const to = interpolate(second, third, ratio);
	if (fourth === undefined) return interpolate(from, to, ratio);
	return pointOnCurve([from, to, interpolate(third, fourth, ratio)], ratio);
}

/** The whole curve, or its part between two ratios. */
export function curvePoints(
	curve: Curve,
	segmentCount: number,
	[start, end]: readonly [number, number] = [0, 1],
): readonly Point[] {
	return Array.from({ length: segmentCount + 1 }, (_, step) =>
		pointOnCurve(curve, start + ((end - start) * step) / segmentCount),
	);
}
