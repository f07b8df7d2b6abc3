/** Arrangements of items without a scale: the lab's positions with the gaps filled in, rings, and rows. Pure. */

import { required } from "../../../shared/errors.ts";
import { groupAdjacent, groupBy } from "../../../shared/group-by.ts";
import { distance, type Point } from "../../geometry/points.ts";
import { shapeForRole } from "../../node-state.ts";
import type { Place } from "../item-sizes.ts";
import { centroid, findHub, type TopologyModel } from "../topology-model.ts";
import type { Unit } from "./placement.ts";
import { circlePoints, findRings, firstTurnAlone, outerSide } from "./rings.ts";

/** Its label is outside the ring. */
function onRing(centre: Point, offset: Point): Unit {
	return { ...centre, offset, side: outerSide(offset) };
}

/** All items in one ring, clockwise from the top, around the hub if there is one. */
export function ringUnits(model: TopologyModel): readonly Unit[] {
	const hub = findHub(model);
	const centre = { x: 0, y: 0 };
	const count = model.items.length - (hub === undefined ? 0 : 1);
	const units = circlePoints(count, firstTurnAlone(count)).map((offset) => onRing(centre, offset));
	return hub === undefined ? units : units.toSpliced(hub, 0, { ...centre, side: "below" });
}

/** The positions, with each ring around the middle of its members' positions. */
export function withRings(model: TopologyModel, positions: readonly Point[]): readonly Unit[] {
	const rings = findRings(model, positions);
	// Beside a ring, the width is scarce.
	const units: Unit[] =
		rings.length === 0
			? [...withOuterLabels(positions)]
			: positions.map((position) => ({ ...position, side: position.y < 0.5 ? "above" : "below" }));
	for (const { members, offsets, hub } of rings) {
		const centre = centroid(members.map((item) => required(positions[item], "a position")));
		for (const [index, item] of members.entries()) units[item] = onRing(centre, required(offsets[index], "an offset"));
		if (hub !== undefined) units[hub] = { ...centre, side: "below" };
	}
	return units;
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
	const areMostUnplaced = positions.filter((position) => position !== undefined).length * 2 < items.length;
	// Placed switches give the network its shape, however many nodes hang on them.
	const hasPlacedSwitches = items.filter(({ kind, hint }) => kind === "switch" && hint !== undefined).length > 1;
	const layered = areMostUnplaced && !hasPlacedSwitches ? layeredPositions(model) : [];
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
	return positions.map((position) => required(position, "the position of an item"));
}

/** Keeps the order on both axes, but spaces the rows and columns evenly. */
export function spaceEvenly(positions: readonly Place[]): readonly Place[] {
	const rankOn = (axis: "x" | "y"): ((position: Point) => number) => {
		const sorted = positions.map((position) => position[axis]).sort((a, b) => a - b);
		const starts = groupAdjacent(sorted, (previous, value) => value - previous <= 0.045).map(([first]) => first);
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
