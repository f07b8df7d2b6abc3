/** The head of every arrow in the drawings. Pure. */
import { distance, endOf, interpolate, offsetFromLine, type Point, startOf } from "./points.ts";

export interface HeadSize {
	readonly lengthPx: number;
	readonly widthPx: number;
	/** From the tip to the end of the line. */
	readonly gapPx?: number;
}

export interface Arrowhead {
	/** The line up to the base of the head, for a line so wide that it would blunt the tip. At least two points. */
	readonly shaft: readonly Point[];
	/** The tip is the second. Stroked, they make an open head, and filled a closed one. */
	readonly corners: readonly [Point, Point, Point];
}

/** Where the segment from `outside` to `inside` enters the circle. */
function entryInto(centre: Point, radiusPx: number, [outside, inside]: readonly [Point, Point]): Point {
	const lengthPx = distance(outside, inside);
	const toCentre = { x: centre.x - outside.x, y: centre.y - outside.y };
	const alongPx = (toCentre.x * (inside.x - outside.x) + toCentre.y * (inside.y - outside.y)) / lengthPx;
	const acrossPx = (toCentre.x * (inside.y - outside.y) - toCentre.y * (inside.x - outside.x)) / lengthPx;
	const halfChordPx = Math.sqrt(Math.max(0, radiusPx * radiusPx - acrossPx * acrossPx));
	return interpolate(outside, inside, (alongPx - halfChordPx) / lengthPx);
}

/** The part of the line before it finally comes within `reachPx` of its end. */
function shaftOf(points: readonly Point[], reachPx: number): readonly Point[] {
	const end = endOf(points);
	const last = points.findLastIndex((point) => distance(point, end) > reachPx);
	const [outside, inside] = [points[last], points[last + 1]];
	if (outside !== undefined && inside !== undefined)
		return [...points.slice(0, last + 1), entryInto(end, reachPx, [outside, inside])];
	// The head covers the whole line, which only gives it a direction.
	const start = startOf(points);
	const base = interpolate(end, start, reachPx / (distance(start, end) || 1));
	return [base, base];
}

/**
 * A head at the end of a polyline. Its base lies on the line, so it follows a curve.
 * @param points at least one
 */
export function arrowhead(points: readonly Point[], { lengthPx, widthPx, gapPx = 0 }: HeadSize): Arrowhead {
	const shaft = shaftOf(points, gapPx + lengthPx);
	const base = endOf(shaft);
	const tip = interpolate(endOf(points), base, gapPx / (gapPx + lengthPx));
	const cornerAt = (side: number): Point => offsetFromLine(base, tip, base, (side * widthPx) / 2);
	return { shaft, corners: [cornerAt(1), tip, cornerAt(-1)] };
}
