/** Points and polylines. Pure. */

export interface Point {
	readonly x: number;
	readonly y: number;
}

/** The point at `ratio` along a polyline. Segments are weighted by `segmentWeights`, or by their length. */
export function pointAlong(path: readonly Point[], ratio: number, segmentWeights?: readonly number[]): Point {
	const first = path[0] ?? { x: 0, y: 0 };
	if (path.length < 2) return first;
	const weights = segmentWeights ?? path.slice(1).map((point, i) => distance(path[i] as Point, point));
	const totalWeight = weights.reduce((sum, weight) => sum + weight, 0);
	let remaining = Math.min(Math.max(ratio, 0), 1) * totalWeight;
	for (let i = 0; i < path.length - 1; i++) {
		const weight = weights[i] ?? 0;
		const from = path[i] as Point;
		const to = path[i + 1] as Point;
		if (remaining <= weight || i === path.length - 2)
			return interpolate(from, to, weight > 0 ? Math.min(1, remaining / weight) : 0);
		remaining -= weight;
	}
	return path.at(-1) as Point;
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
	return points.slice(1).reduce((nearest, to, index) => {
		const from = points[index] as Point;
		const dx = to.x - from.x;
		const dy = to.y - from.y;
		const ratio = ((point.x - from.x) * dx + (point.y - from.y) * dy) / (dx * dx + dy * dy || 1);
		const candidate = interpolate(from, to, Math.min(1, Math.max(0, ratio)));
		return distance(point, candidate) < distance(point, nearest) ? candidate : nearest;
	}, points[0] as Point);
}
