/** Convex hull, used to outline the groups of a partition. Pure. */
import type { Point } from "./message-path.ts";

/** Returns the hull's vertices counter-clockwise (Andrew's monotone chain). */
export function convexHull(points: readonly Point[]): readonly Point[] {
	const sorted = [...points].sort((a, b) => a.x - b.x || a.y - b.y);
	if (sorted.length < 3) return sorted;
	const halfHull = (ordered: readonly Point[]): Point[] => {
		const chain: Point[] = [];
		for (const point of ordered) {
			while (chain.length > 1 && crossProduct(chain.at(-2) as Point, chain.at(-1) as Point, point) <= 0) chain.pop();
			chain.push(point);
		}
		return chain.slice(0, -1);
	};
	return [...halfHull(sorted), ...halfHull(sorted.reverse())];
}

function crossProduct(a: Point, b: Point, c: Point): number {
	return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
}
