/** Geometry for lasso selection and arrow key navigation. Pure. */
import type { Point } from "../../shared/drawing/message-path.ts";

/** Point-in-polygon test by ray casting. */
export function isInside(polygon: readonly Point[], { x, y }: Point): boolean {
	let inside = false;
	for (let i = 0, j = polygon.length - 1; i < polygon.length; j = i++) {
		const [a, b] = [polygon[i] as Point, polygon[j] as Point];
		if (a.y > y !== b.y > y && x < ((b.x - a.x) * (y - a.y)) / (b.y - a.y) + a.x) inside = !inside;
	}
	return inside;
}

/** The nearest node in `direction`, with sideways distance weighted double. Without `from`, the first node. */
export function nearestInDirection(positions: ReadonlyMap<number, Point>, from: number | undefined, direction: Point, nodeCount: number): number | undefined {
	const start = from === undefined ? undefined : positions.get(from);
	if (start === undefined) return positions.has(0) ? 0 : undefined;
	let best: number | undefined;
	let bestCost = Number.POSITIVE_INFINITY;
	for (const [node, position] of positions) {
		const [dx, dy] = [position.x - start.x, position.y - start.y];
		const ahead = dx * direction.x + dy * direction.y;
		const sideways = Math.abs(dx * direction.y) + Math.abs(dy * direction.x);
		if (node === from || node >= nodeCount || ahead <= 0) continue;
		const cost = ahead + sideways * 2;
		if (cost < bestCost) [best, bestCost] = [node, cost];
	}
	return best;
}
