/** Arranges a network of switches as a textbook does: the core at the top, and each switch above its nodes. Pure. */

import { required } from "../../../shared/errors.ts";
import { type Point, segmentsOf } from "../../geometry/points.ts";
import { mean, type TopologyModel } from "../topology-model.ts";

/** The number of links from the nearest root, by item. */
function depthsFrom({ neighbours }: TopologyModel, roots: readonly number[]): ReadonlyMap<number, number> {
	const depths = new Map<number, number>(roots.map((root) => [root, 0]));
	for (const [item, depth] of depths)
		for (const next of neighbours[item] ?? []) if (!depths.has(next)) depths.set(next, depth + 1);
	return depths;
}

/** The switches from which the farthest item is nearest. */
function findCore(model: TopologyModel): readonly number[] {
	const switches = [...model.items.keys()].filter((item) => model.items[item]?.kind === "switch");
	const reaches = switches.map((item) => Math.max(...depthsFrom(model, [item]).values()));
	return switches.filter((_, index) => reaches[index] === Math.min(...reaches));
}

/**
 * Each item without children has a column of its own, and a parent stands over the middle of its children.
 * @returns by item, in columns and rows; undefined if some item is not reached from the core
 */
export function hierarchyPositions(model: TopologyModel): readonly Point[] | undefined {
	const core = findCore(model);
	const depths = depthsFrom(model, core);
	if (depths.size < model.items.length) return undefined;
	const positions: Point[] = [];
	let columnCount = 0;
	const place = (item: number, row: number): Point => {
		const placed = positions[item];
		if (placed !== undefined) return placed;
		const children = (model.neighbours[item] ?? []).filter((next) => depths.get(next) === row + 1);
		const columns = children.toSorted((a, b) => a - b).map((child) => place(child, row + 1).x);
		const position = { x: columns.length === 0 ? columnCount++ : mean(columns), y: row };
		positions[item] = position;
		return position;
	};
	for (const root of core) place(root, 0);
	// Switches that share their children, as the spines of a data centre do, would stand on one spot.
	for (const row of Map.groupBy(positions.keys(), (item) => depths.get(item)).values()) {
		const sorted = row.map((item) => ({ item, ...required(positions[item], "a position") })).sort((a, b) => a.x - b.x);
		if (segmentsOf(sorted).every(([left, right]) => right.x - left.x >= 1)) continue;
		for (const [index, { item, y }] of sorted.entries())
			positions[item] = { x: ((index + 0.5) * columnCount) / sorted.length - 0.5, y };
	}
	return positions;
}

/** The pairs of edges that would cross as straight lines. */
export function countCrossings({ edges }: TopologyModel, positions: readonly Point[]): number {
	const lines = edges.map(({ a, b }): [Point, Point] => [
		required(positions[a], "a position"),
		required(positions[b], "a position"),
	]);
	const sideOf = ([from, to]: [Point, Point], { x, y }: Point): number =>
		(to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x);
	const separates = (line: [Point, Point], [from, to]: [Point, Point]): boolean =>
		sideOf(line, from) * sideOf(line, to) < 0;
	return lines.flatMap((line, index) =>
		lines.slice(0, index).filter((other) => separates(line, other) && separates(other, line)),
	).length;
}
