/**
 * Finds the items that stand in a ring, and the place of each on it. That depends only on the plan, so the editor and a
 * run agree. Pure.
 */

import { required } from "../../../shared/errors.ts";
import { groupBy } from "../../../shared/group-by.ts";
import { distance, interpolate, type Point } from "../../geometry/points.ts";
import type { LabelSide } from "../item-sizes.ts";
import { centroid, type Item, type TopologyModel } from "../topology-model.ts";
import { findCycles } from "./cycles.ts";

export interface Ring {
	readonly members: readonly number[];
	/** By member, on the unit circle. */
	readonly offsets: readonly Point[];
	/** The switch in its middle. */
	readonly hub: number | undefined;
}

/**
 * Bhaskara's approximation, accurate to 0.002, because `Math.sin` differs between machines.
 * @param turn 1 is a full turn; at least 0
 */
function sine(turn: number): number {
	const half = (turn * 2) % 1;
	const product = half * (1 - half);
	return ((turn % 1 < 0.5 ? 16 : -16) * product) / (5 - 4 * product);
}

/** Evenly spaced points of the unit circle, clockwise. @param firstTurn 0 is the top, 0.25 the right; at least 0 */
export function circlePoints(count: number, firstTurn = 0): readonly Point[] {
	return Array.from({ length: count }, (_, index) => {
		const turn = firstTurn + index / count;
		return { x: sine(turn), y: -sine(turn + 0.25) };
	});
}

/** The side on which a label is outside the ring. @param offset on the unit circle */
export function outerSide({ x, y }: Point): LabelSide {
	if (Math.abs(x) > 0.65) return x > 0 ? "right" : "left";
	return y < 0 ? "above" : "below";
}

const ringSizeMin = 3;
/** A longer row has no room for its labels. */
const rowLengthMax = 5;
const lineTolerance = 0.002;
/** Of a ring among positions of 0..1, before its size is known. */
const nominalRadius = 0.1;

/** Nodes whose names differ only in their number. */
export function families({ items }: TopologyModel): readonly (readonly number[])[] {
	const nodes = [...items.keys()].filter((item) => items[item]?.kind === "node");
	const keyOf = ({ region, role, name }: Item): string => `${region} ${role} ${name.replace(/\d+$/, "")}`;
	return groupBy(nodes, (item) => keyOf(required(items[item], "an item"))).filter(
		({ length }) => length >= ringSizeMin,
	);
}

export const isFullMesh = ({ neighbours }: TopologyModel, members: readonly number[]): boolean =>
	members.length >= ringSizeMin && members.every((a) => members.every((b) => a === b || neighbours[a]?.includes(b)));

export const findMeshes = (model: TopologyModel): readonly (readonly number[])[] =>
	families(model).filter((members) => isFullMesh(model, members));

/** Whether the positions are those of a group's line, which says where the group is, but not where each member is. */
export function isEvenLine(hints: readonly (Point | undefined)[]): boolean {
	const first = hints[0];
	const last = hints.at(-1);
	if (first === undefined || last === undefined) return false;
	return hints.every(
		(hint, index) => hint && distance(hint, interpolate(first, last, index / (hints.length - 1))) < lineTolerance,
	);
}

/** The turn of the first member: near the top, such that a gap between two members faces the direction. */
export function firstTurnFacing({ x, y }: Point, count: number): number {
	const facedTurn = Math.abs(x) >= Math.abs(y) ? (x > 0 ? 0.25 : 0.75) : y > 0 ? 0.5 : 0;
	const step = 1 / count;
	return 1 + ((facedTurn + step) % step) - step / 2;
}

/** The turn of the first member of a ring that stands alone. A level top leaves more room for labels. */
export const firstTurnAlone = (count: number): number => (count % 2 === 0 ? 1 - 0.5 / count : 0);

/** Rings of neighbouring nodes, unless the lab gives each member a place of its own. */
export function findNodeCycles(model: TopologyModel): readonly (readonly number[])[] {
	return findCycles(model).filter((members) => {
		const items = members.toSorted((a, b) => a - b).map((item) => required(model.items[item], "an item"));
		const hints = items.map(({ hint }) => hint);
		return items[0]?.kind === "node" && (hints.includes(undefined) || isEvenLine(hints));
	});
}

/** The members with links to other items face these. */
function ringOfCycle({ neighbours }: TopologyModel, members: readonly number[], positions: readonly Point[]): Ring {
	const centre = centroid(members.map((item) => required(positions[item], "a position")));
	const exits = members.flatMap((item, index) =>
		(neighbours[item] ?? []).filter((other) => !members.includes(other)).map((other) => ({ index, other })),
	);
	const turned = members.map((_, step) =>
		circlePoints(members.length, firstTurnAlone(members.length) + step / members.length),
	);
	const lengthOfExits = (offsets: readonly Point[]): number =>
		exits.reduce((sum, { index, other }) => {
			const { x, y } = required(offsets[index], "an offset");
			const member = { x: centre.x + x * nominalRadius, y: centre.y + y * nominalRadius };
			return sum + distance(member, required(positions[other], "a position"));
		}, 0);
	const offsets = turned.reduce((best, next) => (lengthOfExits(next) < lengthOfExits(best) ? next : best));
	return { members, offsets, hub: undefined };
}

/** @param positions by item, 0..1 */
export function findRings(model: TopologyModel, positions: readonly Point[]): readonly Ring[] {
	const cycles = findNodeCycles(model).map((members) => ringOfCycle(model, members, positions));
	const taken = new Set(cycles.flatMap(({ members }) => members));
	const ofFamilies = findFamilyRings(model, positions);
	return [...cycles, ...ofFamilies.filter(({ members }) => members.every((item) => !taken.has(item)))];
}

function findFamilyRings(model: TopologyModel, positions: readonly Point[]): readonly Ring[] {
	const { items, neighbours } = model;
	const middleOf = (group: readonly number[]): Point =>
		centroid(group.map((item) => required(positions[item], "a position")));
	return families(model).flatMap((members): Ring[] => {
		const hints = members.map((item) => items[item]?.hint);
		const linked = [...new Set(members.flatMap((item) => neighbours[item] ?? []))];
		const outsiders = linked.filter((item) => !members.includes(item));
		const isLine = isEvenLine(hints);
		const isLongRow = isLine && members.length > rowLengthMax && hints[0]?.y === hints[1]?.y;
		if (isLongRow && linked.length === 1 && items[required(linked[0], "a linked item")]?.kind === "switch")
			return [{ members, offsets: circlePoints(members.length), hub: linked[0] }];
		const skipsMember = members.some((a, index) => members.slice(index + 2).some((b) => neighbours[a]?.includes(b)));
		const isUnplacedMesh = hints.every((hint) => hint === undefined) && isFullMesh(model, members);
		if (!(isLine && skipsMember) && !isUnplacedMesh) return [];
		const direction = {
			x: middleOf(outsiders).x - middleOf(members).x,
			y: middleOf(outsiders).y - middleOf(members).y,
		};
		const firstTurn =
			outsiders.length === 0 ? firstTurnAlone(members.length) : firstTurnFacing(direction, members.length);
		return [{ members, offsets: circlePoints(members.length, firstTurn), hub: undefined }];
	});
}
