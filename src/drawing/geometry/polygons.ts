/** Geometry of convex polygons, whose corners run clockwise on the screen. Pure. */

import { required } from "../../shared/errors.ts";
import type { Box } from "./boxes.ts";
import { distance, endOf, type Point } from "./points.ts";

export type Polygon = readonly Point[];

export const cornersOf = ({ left, top, right, bottom }: Box): Polygon => [
	{ x: left, y: top },
	{ x: right, y: top },
	{ x: right, y: bottom },
	{ x: left, y: bottom },
];

/** Positive if `point` is to the right of the line, which is inside for the side of a polygon. */
const cross = (from: Point, to: Point, point: Point): number =>
	(to.x - from.x) * (point.y - from.y) - (to.y - from.y) * (point.x - from.x);

/** Less is a rounding error. */
const crossMin = 1e-6;

/** On this grid, `cross` is exact. Off it, rounding errors could put a vertical side out of order and cost a corner. */
const gridStepsPerPx = 1_024;
const snap = (px: number): number => Math.round(px * gridStepsPerPx) / gridStepsPerPx;

/** @source Andrew (1979), the monotone chain */
export function convexHull(points: readonly Point[]): Polygon {
	const sorted = points.map(({ x, y }) => ({ x: snap(x), y: snap(y) })).sort((a, b) => a.x - b.x || a.y - b.y);
	return [sorted, sorted.toReversed()].flatMap((ordered) => {
		const chain: Point[] = [];
		for (const point of ordered) {
			while (chain.length >= 2 && cross(required(chain.at(-2), "a corner"), endOf(chain), point) <= 0) chain.pop();
			chain.push(point);
		}
		return chain.slice(0, -1);
	});
}

/** The corners, with the first one again at the end. */
export const closed = (polygon: Polygon): readonly Point[] => [...polygon, ...polygon.slice(0, 1)];

const cornerAfter = (polygon: Polygon, index: number): Point =>
	required(polygon[(index + 1) % polygon.length], "a corner");

/** False for a point on a side. */
export function isInside(polygon: Polygon, point: Point): boolean {
	return polygon.every((from, index) => cross(from, cornerAfter(polygon, index), point) > crossMin);
}

/** How far `other` stays outside the side of `polygon` that separates them best. */
function clearanceOutside(polygon: Polygon, other: Polygon): number {
	let best = Number.NEGATIVE_INFINITY;
	for (const [index, from] of polygon.entries()) {
		const to = cornerAfter(polygon, index);
		const deepest = other.reduce((max, point) => Math.max(max, cross(from, to, point)), Number.NEGATIVE_INFINITY);
		best = Math.max(best, -deepest / distance(from, to));
	}
	return best;
}

/** At most the distance between the polygons, and positive exactly if they are apart. */
export const gapBetween = (a: Polygon, b: Polygon): number => Math.max(clearanceOutside(a, b), clearanceOutside(b, a));
