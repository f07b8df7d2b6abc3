/** Compares two drawings of the same nodes as a reader would: by the direction from each node to each other one. */
import type { Point } from "../../../src/drawing/geometry/points.ts";

const turnRadiansMax = Math.PI / 4;

/** The pairs of nodes whose direction has clearly changed. None if the drawings have different nodes. */
export function findTurnedPairs(
	before: ReadonlyMap<string, Point>,
	after: ReadonlyMap<string, Point>,
): readonly string[] {
	const names = [...before.keys()];
	if (names.join() !== [...after.keys()].join()) return [];
	const angleIn = (drawing: ReadonlyMap<string, Point>, a: string, b: string): number => {
		const [from, to] = [drawing.get(a) as Point, drawing.get(b) as Point];
		return Math.atan2(to.y - from.y, to.x - from.x);
	};
	return names.flatMap((a, index) =>
		names
			.slice(index + 1)
			.filter((b) => Math.cos(angleIn(before, a, b) - angleIn(after, a, b)) < Math.cos(turnRadiansMax))
			.map((b) => `${a} and ${b}`),
	);
}
