/** Arranges a network around its ring of neighbours: what hangs on a member stands outside that member. Pure. */

import { required } from "../../../shared/errors.ts";
import { groupBy } from "../../../shared/group-by.ts";
import type { Place } from "../item-sizes.ts";
import { fullTurn } from "../small-symbols.ts";
import type { TopologyModel } from "../topology-model.ts";
import { circlePoints, firstTurnAlone, outerSide } from "./rings.ts";

/** From one circle to the next, in radii of the ring: about the distance between neighbours, up to this. */
const circleGapRatioMax = 0.75;
/** Most of a member's sector is for what hangs on it, and the rest keeps it apart from the next. */
const sectorRatio = 0.8;
const leftTurn = 0.75;
const hubLinksMin = 3;

interface Spoke {
	/** Index into the ring. */
	readonly member: number;
	/** The number of links to that member. */
	readonly depth: number;
}

/** By item, for all but the hub. */
function findSpokes({ neighbours }: TopologyModel, ring: readonly number[], hub: number | undefined) {
	const spokes = new Map<number, Spoke>(ring.map((item, member) => [item, { member, depth: 0 }]));
	for (const [item, { member, depth }] of spokes)
		for (const next of neighbours[item] ?? [])
			if (next !== hub && !spokes.has(next)) spokes.set(next, { member, depth: depth + 1 });
	return spokes;
}

/**
 * An item that is linked to many members goes into the middle. A single spoke points to the left, as clients do.
 * @returns by item; undefined if some item is not reached from the ring
 */
export function radialPositions(model: TopologyModel, ring: readonly number[]): readonly Place[] | undefined {
	const { items, neighbours } = model;
	const membersLinkedTo = (item: number): number => ring.filter((member) => neighbours[item]?.includes(member)).length;
	const hub = [...items.keys()].find((item) => membersLinkedTo(item) >= hubLinksMin);
	const spokes = findSpokes(model, ring, hub);
	if (spokes.size + (hub === undefined ? 0 : 1) < items.length) return undefined;
	const firstOutside = [...spokes.values()].find(({ depth }) => depth > 0);
	const firstTurn = firstOutside ? leftTurn - firstOutside.member / ring.length : firstTurnAlone(ring.length);
	const places: Place[] = [];
	if (hub !== undefined) places[hub] = { x: 0, y: 0, side: "below" };
	for (const siblings of groupBy([...spokes], ([, { member, depth }]) => `${member} ${depth}`))
		for (const [index, [item, { member, depth }]] of siblings.entries()) {
			const inSector = ((index + 0.5) / siblings.length - 0.5) * sectorRatio;
			const direction = required(circlePoints(1, 1 + firstTurn + (member + inSector) / ring.length)[0], "a point");
			const radius = 1 + depth * Math.min(circleGapRatioMax, fullTurn / ring.length);
			places[item] = { x: direction.x * radius, y: direction.y * radius, side: outerSide(direction) };
		}
	return places;
}
