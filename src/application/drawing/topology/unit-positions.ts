/** Arrangements of items without a scale: the lab's positions with the gaps filled in, a ring, and rows. Pure. */
import { distance, type Point } from "../message-path.ts";
import { shapeForRole } from "../node-state.ts";
import type { Place } from "./item-sizes.ts";
import { centroid, findHub, groupBy, mean, type TopologyModel } from "./topology-model.ts";

/**
 * Bhaskara's approximation, accurate to 0.002, because `Math.sin` differs between machines.
 * @param turn 1 is a full turn; at least 0
 */
function sine(turn: number): number {
	const half = (turn * 2) % 1;
	const product = half * (1 - half);
	return ((turn % 1 < 0.5 ? 16 : -16) * product) / (5 - 4 * product);
}

/**
 * Clockwise from the top with labels outside, around the hub if there is one.
 * @param isFlat puts the labels beside the items, which suits a low canvas
 */
export function ringPlaces(model: TopologyModel, isFlat: boolean): readonly Place[] {
	const hub = findHub(model);
	const count = model.items.length - (hub === undefined ? 0 : 1);
	// Half a step back leaves no item at the top or the bottom.
	const firstTurn = isFlat && count % 2 === 0 ? 1 - 0.5 / count : 0;
	return model.items.map((_, item): Place => {
		if (item === hub) return { x: 0, y: 0, side: "below" };
		const turn = firstTurn + (item - (hub !== undefined && item > hub ? 1 : 0)) / count;
		const x = sine(turn);
		const y = -sine(turn + 0.25);
		return {
			x,
			y,
			side: Math.abs(x) > (isFlat ? 0.05 : 0.65) ? (x > 0 ? "right" : "left") : y < 0 ? "above" : "below",
		};
	});
}

export function rowPlaces(count: number, columns: number): readonly Place[] {
	return Array.from({ length: count }, (_, item) => ({
		x: item % columns,
		y: Math.floor(item / columns),
		side: "below",
	}));
}

/** Columns by distance from the clients, or from the first item of a component without clients. */
function layeredPositions({ items, neighbours }: TopologyModel): readonly Point[] {
	const depths = new Map<number, number>(
		items.flatMap(({ role }, item) =>
			shapeForRole(role) === "circle" || role === "laptop" ? [[item, 0] as const] : [],
		),
	);
	const spread = (): void => {
		// A Map's iterator also visits the entries that are added meanwhile.
		for (const [item, depth] of depths)
			for (const next of neighbours[item] ?? []) if (!depths.has(next)) depths.set(next, depth + 1);
	};
	spread();
	for (const [item, { role }] of items.entries()) {
		if (depths.has(item)) continue;
		depths.set(item, shapeForRole(role) === "diamond" || neighbours[item]?.length !== 0 ? 1 : 2);
		spread();
	}
	const columns = groupBy([...items.keys()], (item) => depths.get(item)).sort(
		([a = 0], [b = 0]) => (depths.get(a) ?? 0) - (depths.get(b) ?? 0),
	);
	const positions: Point[] = [];
	for (const [index, column] of columns.entries())
		for (const [row, item] of column.entries())
			positions[item] = { x: (index + 0.5) / columns.length, y: (row + 0.5) / column.length };
	return positions;
}

const spotSteps = 20;

/** A spot near an item's neighbours that keeps its distance from all placed items. */
function freeSpot(neighbours: readonly Point[], placed: readonly Point[]): Point {
	const target = neighbours.length === 0 ? { x: 0.5, y: 0.5 } : centroid(neighbours);
	let best = { spot: target, cost: Number.POSITIVE_INFINITY };
	for (let step = 0; step < (spotSteps + 1) * (spotSteps + 1); step++) {
		const spot = { x: (step % (spotSteps + 1)) / spotSteps, y: Math.floor(step / (spotSteps + 1)) / spotSteps };
		const clearance = placed.reduce(
			(min, other) => Math.min(min, Math.max(Math.abs(other.x - spot.x), Math.abs(other.y - spot.y))),
			0.2,
		);
		const cost = distance(spot, target) + Math.abs(spot.y - target.y) * 0.1 - clearance * 4;
		if (cost < best.cost) best = { spot, cost };
	}
	return best.spot;
}

/** The lab's positions. Other items go near their neighbours or, if they are the majority, into columns. */
export function hintedPositions(model: TopologyModel): readonly Point[] {
	const { items, neighbours } = model;
	const positions = items.map(({ hint }) => hint);
	const layered =
		positions.filter((position) => position !== undefined).length * 2 < items.length ? layeredPositions(model) : [];
	for (const item of items.keys()) {
		if (positions[item] !== undefined) continue;
		const placed = positions.filter((position) => position !== undefined);
		const inColumn = layered[item];
		const isFree =
			inColumn !== undefined && items.every(({ hint }) => hint === undefined || distance(hint, inColumn) > 0.15);
		positions[item] = isFree
			? inColumn
			: freeSpot(neighbours[item]?.flatMap((other) => positions[other] ?? []) ?? [], placed);
	}
	return positions as readonly Point[];
}

const axisPairs = [
	["x", "y"],
	["y", "x"],
] as const;

/** Rows or columns, in order, in which a link skips an item. */
function meshedLines(
	{ edges }: TopologyModel,
	positions: readonly Point[],
	[across, along]: (typeof axisPairs)[number],
): readonly (readonly number[])[] {
	return groupBy([...positions.keys()], (item) => Math.round((positions[item] as Point)[across] * 1_000))
		.map((line) => line.sort((a, b) => (positions[a] as Point)[along] - (positions[b] as Point)[along]))
		.filter((line) =>
			edges.some(({ a, b }) => line.includes(a) && line.includes(b) && Math.abs(line.indexOf(a) - line.indexOf(b)) > 1),
		);
}

/**
 * Whether the items have no structure that a ring would hide: a full mesh without positions, or one line whose links
 * overlap.
 */
export function prefersRing(model: TopologyModel, positions: readonly Point[]): boolean {
	const { items, edges } = model;
	if (items.length < 3) return false;
	if (edges.length * 2 === items.length * (items.length - 1) && items.every(({ hint }) => hint === undefined))
		return true;
	const hub = findHub(model);
	const others = positions.filter((_, item) => item !== hub || items[item]?.hint !== undefined);
	if (others.length < items.length) return items.every(({ hint }, item) => item === hub || hint?.y === others[0]?.y);
	return axisPairs.some((axes) => meshedLines(model, positions, axes)[0]?.length === items.length);
}

/** Bends each meshed row or column into an arc, away from the other items, so that its links do not overlap. */
export function bendMeshedLines(model: TopologyModel, positions: readonly Place[]): readonly Place[] {
	const bent = [...positions];
	for (const axes of axisPairs) {
		const [across] = axes;
		const middle = mean(positions.map((position) => position[across]));
		for (const line of meshedLines(model, positions, axes))
			for (const [index, item] of line.entries()) {
				const position = bent[item] as Place;
				const offset = (2 * index) / (line.length - 1) - 1;
				const depth = (position[across] >= middle ? 1 : -1) * Math.min(0.22, line.length * 0.06);
				bent[item] = { ...position, [across]: position[across] + depth * (1 - offset * offset) };
			}
	}
	return bent;
}

/** Keeps the order on both axes, but spaces the rows and columns evenly. */
export function spaceEvenly(positions: readonly Place[]): readonly Place[] {
	const rankOn = (axis: "x" | "y"): ((position: Point) => number) => {
		const sorted = positions.map((position) => position[axis]).sort((a, b) => a - b);
		const starts = sorted.filter((value, index) => value - (sorted[index - 1] ?? -1) > 0.045);
		return (position) => starts.findLastIndex((start) => start <= position[axis]);
	};
	const column = rankOn("x");
	const row = rankOn("y");
	return positions.map((position) => ({ ...position, x: column(position), y: row(position) }));
}

/** Labels of an outer column go outside, clear of its links; the others go below. */
export function withOuterLabels(positions: readonly Point[]): readonly Place[] {
	const xs = positions.map(({ x }) => x);
	const left = Math.min(...xs);
	const right = Math.max(...xs);
	const isInColumn = (position: Point, edge: number): boolean => {
		const isNear = ({ x }: Point): boolean => Math.abs(x - edge) <= (right - left) * 0.06;
		return isNear(position) && positions.filter(isNear).length > 1;
	};
	return positions.map((position) => ({
		...position,
		side: isInColumn(position, right) ? "right" : isInColumn(position, left) ? "left" : "below",
	}));
}
