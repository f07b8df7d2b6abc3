/** Points and polylines. Pure. */
import { required } from "../../shared/errors.ts";

export interface Point {
	readonly x: number;
	readonly y: number;
}

/** @throws if the polyline has no points */
export const startOf = (points: readonly Point[]): Point => required(points[0], "the start of a line");

/** @throws if the polyline has no points */
export const endOf = (points: readonly Point[]): Point => required(points.at(-1), "the end of a line");

export function segmentsOf(points: readonly Point[]): readonly (readonly [from: Point, to: Point])[] {
	const segments: (readonly [Point, Point])[] = [];
	let from: Point | undefined;
	for (const to of points) {
		if (from !== undefined) segments.push([from, to]);
		from = to;
	}
	return segments;
}

export const segmentLengths = (points: readonly Point[]): readonly number[] =>
	segmentsOf(points).map(([from, to]) => distance(from, to));

export const polylineLength = (points: readonly Point[]): number =>
	segmentLengths(points).reduce((sum, length) => sum + length, 0);

/** The point at `ratio` along a polyline. Segments are weighted by `weights`, or by their length. */
export function pointAlong(path: readonly Point[], ratio: number, weights = segmentLengths(path)): Point {
	const totalWeight = weights.reduce((sum, weight) => sum + weight, 0);
	let remaining = Math.min(Math.max(ratio, 0), 1) * totalWeight;
	let from = path[0] ?? { x: 0, y: 0 };
	for (let i = 1; i < path.length; i++) {
		const weight = weights[i - 1] ?? 0;
		const to = required(path[i], "a point of the line");
		if (remaining <= weight || i === path.length - 1)
			return interpolate(from, to, weight > 0 ? Math.min(1, remaining / weight) : 0);
		remaining -= weight;
		from = to;
	}
	return from;
}

export function interpolate(from: Point, to: Point, ratio: number): Point {
	return { x: from.x + (to.x - from.x) * ratio, y: from.y + (to.y - from.y) * ratio };
}

export function distance(a: Point, b: Point): number {
	return Math.sqrt((b.x - a.x) * (b.x - a.x) + (b.y - a.y) * (b.y - a.y));
}

/** Offsets `point` perpendicular to the line, so that messages in opposite directions do not overlap. */
export function offsetFromLine(from: Point, to: Point, point: Point, offsetPx: number): Point {
	const length = distance(from, to) || 1;
	return { x: point.x - ((to.y - from.y) / length) * offsetPx, y: point.y + ((to.x - from.x) / length) * offsetPx };
}

/** @param points at least one */
export function nearestOnPolyline(point: Point, points: readonly Point[]): Point {
	return segmentsOf(points).reduce((nearest, [from, to]) => {
		const dx = to.x - from.x;
		const dy = to.y - from.y;
		const ratio = ((point.x - from.x) * dx + (point.y - from.y) * dy) / (dx * dx + dy * dy || 1);
		const candidate = interpolate(from, to, Math.min(1, Math.max(0, ratio)));
		return distance(point, candidate) < distance(point, nearest) ? candidate : nearest;
	}, startOf(points));
}
