/** Order, visibility and layout of the timeline's lanes, one per node. Pure. */
import { required } from "../../shared/errors.ts";

export interface LaneOrder {
	/** A permutation of all nodes. */
	readonly order: readonly number[];
	readonly hidden: ReadonlySet<number>;
}

export interface LaneLayout {
	/** Visible nodes, top to bottom. */
	readonly nodes: readonly number[];
	readonly laneHeightPx: number;
	readonly heightPx: number;
	/** Centre of a node's lane, or undefined if it is hidden. */
	yOf(node: number): number | undefined;
}

export const laneHeightPxMin = 18;
export const laneHeightPxMax = 104;

/**
 * Divides the height among the visible lanes. If they do not fit at the minimum height, the diagram grows and scrolls.
 */
export function layOutLanes(
	{ order, hidden }: LaneOrder,
	{ heightPx, topPx }: { readonly heightPx: number; readonly topPx: number },
): LaneLayout {
	const nodes = order.filter((node) => !hidden.has(node));
	const equalSharePx = (heightPx - topPx) / Math.max(1, nodes.length);
	const laneHeightPx = Math.min(Math.max(equalSharePx, laneHeightPxMin), laneHeightPxMax);
	const rows = new Map(nodes.map((node, row) => [node, row]));
	return {
		nodes,
		laneHeightPx,
		heightPx: topPx + nodes.length * laneHeightPx,
		yOf: (node) => {
			const row = rows.get(node);
			return row === undefined ? undefined : topPx + (row + 0.5) * laneHeightPx;
		},
	};
}

export function initialOrder(count: number): LaneOrder {
	return { order: Array.from({ length: count }, (_, node) => node), hidden: new Set() };
}

/** The visible nodes in their order; null if the user has neither hidden nor moved a lane. */
export function chosenLanes({ order, hidden }: LaneOrder): readonly number[] | null {
	const isInitial = hidden.size === 0 && order.every((node, row) => node === row);
	return isInitial ? null : order.filter((node) => !hidden.has(node));
}

/** Moves a node up (-1) or down (+1) past the next visible lane. */
export function moveLane({ order, hidden }: LaneOrder, node: number, direction: 1 | -1): LaneOrder {
	const moved = [...order];
	const from = moved.indexOf(node);
	let to = from + direction;
	while (to >= 0 && to < moved.length && hidden.has(required(moved[to], "a lane"))) to += direction;
	if (from < 0 || to < 0 || to >= moved.length) return { order, hidden };
	moved.splice(from, 1);
	moved.splice(to, 0, node);
	return { order: moved, hidden };
}

/** Moves `node` to the position of `target`, shifting the lanes in between. */
export function placeLane({ order, hidden }: LaneOrder, node: number, target: number): LaneOrder {
	const from = order.indexOf(node);
	const to = order.indexOf(target);
	if (from < 0 || to < 0 || from === to) return { order, hidden };
	const moved = [...order];
	moved.splice(from, 1);
	moved.splice(to, 0, node);
	return { order: moved, hidden };
}

export function scrollLanes(lanes: LaneLayout, scrollPx: number): LaneLayout {
	return {
		...lanes,
		yOf: (node) => {
			const y = lanes.yOf(node);
			return y === undefined ? undefined : y - scrollPx;
		},
	};
}

/** The vertical extent of a lane, which may stand for several nodes or for none. */
export interface LaneRow {
	readonly nodes: readonly number[];
	readonly box: { readonly top: number; readonly bottom: number };
}

export function listLaneRows({ nodes, laneHeightPx, heightPx }: LaneLayout): readonly LaneRow[] {
	return nodes.map((node, row) => {
		const top = heightPx - (nodes.length - row) * laneHeightPx;
		return { nodes: [node], box: { top, bottom: top + laneHeightPx } };
	});
}

/** Counts the lanes whose centre is out of view. */
export function countOffscreenLanes(
	rows: readonly LaneRow[],
	view: LaneRow["box"],
): { readonly above: number; readonly below: number } {
	const centres = rows.map(({ box }) => (box.top + box.bottom) / 2);
	return { above: centres.filter((y) => y < view.top).length, below: centres.filter((y) => y > view.bottom).length };
}

export function toggleLane({ order, hidden }: LaneOrder, node: number): LaneOrder {
	const changed = new Set(hidden);
	if (!changed.delete(node)) changed.add(node);
	// Keep one lane visible; otherwise the user could not restore any.
	return changed.size >= order.length ? { order, hidden } : { order, hidden: changed };
}
