/** Where the window's timeline has the tiles of the spares that no lane shows. Pure. */
import type { Box } from "../geometry/boxes.ts";
import { findSpareTiles, spareGroupOf } from "../topology/spare-tiles.ts";
import { type GroupingInput, isUnusedSpare, type LaneGroup } from "./lane-groups.ts";

export interface SpareRow {
	/** The next spare. */
	readonly node: number;
	readonly text: string;
	readonly box: Box;
}

/** By the index of the lane that they follow: the last of their group, or else the last of all. */
export function tilesByLane(
	lanes: readonly LaneGroup[],
	{ plan, data }: Pick<GroupingInput, "plan" | "data">,
): ReadonlyMap<number, readonly Omit<SpareRow, "box">[]> {
	const unused = [...data.nodes.keys()].filter((node) => isUnusedSpare(data, node));
	const tiles = [...findSpareTiles(plan, unused)].map(([node, text]) => ({ node, text }));
	return Map.groupBy(tiles, ({ node }) => {
		const group = spareGroupOf(plan, node);
		const index = lanes.findLastIndex(({ nodes }) => nodes.some((other) => spareGroupOf(plan, other) === group));
		return index < 0 ? lanes.length - 1 : index;
	});
}
