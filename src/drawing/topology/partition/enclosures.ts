/**
 * Finds walls around the groups of a partition without moving a node. A wall is convex and keeps clear of everything
 * outside its group, so a scattered group gets several, which corridors.ts joins. Pure.
 */

import { required } from "../../../shared/errors.ts";
import { type Box, boxOfPoints, inflate, overlapArea } from "../../geometry/boxes.ts";
import { distance, type Point } from "../../geometry/points.ts";
import { convexHull, gapBetween, type Polygon } from "../../geometry/polygons.ts";
import { centroid } from "../topology-model.ts";
import { circlePoints } from "../wiring-layout/rings.ts";

/** A node, a switch or a whole collapsed group. */
export interface Occupant {
	readonly group: number;
	readonly vertices: readonly number[];
	readonly body: Polygon;
	readonly label: Polygon | undefined;
}

export interface Wall {
	readonly group: number;
	/** Exactly those inside. */
	readonly vertices: readonly number[];
	readonly outline: Polygon;
	readonly widthPx: number;
}

interface Area {
	readonly group: number;
	readonly hull: Polygon;
	readonly bounds: Box;
}

interface Cluster extends Area {
	readonly members: readonly Occupant[];
}

/** A wall keeps this share of the free room between itself and its nodes. Another wall may need as much. */
const padding = { gapRatio: 0.42, pxMax: 11 };
const gapPxMax = padding.pxMax / padding.gapRatio;
const wallWidth = { paddingRatio: 0.8, pxMin: 3, pxMax: 8 };
/** One wall replaces two unless it has to squeeze past other nodes. */
const merging = { gapRatioMin: 0.5, allPairsMax: 40 };
const cornerDirections = circlePoints(16);

function areaOf(group: number, points: readonly Point[]): Area {
	return { group, hull: convexHull(points), bounds: boxOfPoints(points) };
}

/** The free room around an area, up to `gapPxMax`. Not positive if it touches one of the others. */
function gapAround({ hull, bounds }: Area, others: Iterable<Area>, isCounted: (other: Area) => boolean): number {
	const reach = inflate(bounds, gapPxMax);
	let gapPx = gapPxMax;
	for (const other of others)
		if (overlapArea(reach, other.bounds) > 0 && isCounted(other)) gapPx = Math.min(gapPx, gapBetween(hull, other.hull));
	return gapPx;
}

/** The pairs to try to merge, the nearest first. Of many occupants, only those that follow each other. */
function pairsOf(members: readonly Occupant[]): readonly (readonly [Occupant, Occupant])[] {
	if (members.length > merging.allPairsMax)
		return members.slice(1).map((b, index) => [required(members[index], "an occupant"), b]);
	const lengthOf = ([a, b]: readonly [Occupant, Occupant]): number => distance(centroid(a.body), centroid(b.body));
	const pairs = members.flatMap((a, index) => members.slice(index + 1).map((b) => [a, b] as const));
	return pairs.sort((a, b) => lengthOf(a) - lengthOf(b));
}

/** @param walledGroups the occupants of other groups stay outside all walls */
export function findWalls(occupants: readonly Occupant[], walledGroups: readonly number[]): readonly Wall[] {
	const obstacles = occupants.flatMap(({ group, body, label }) =>
		(label === undefined ? [body] : [body, label]).map((points) => areaOf(group, points)),
	);
	const clusters = new Set<Cluster>();
	const foreignGap = (area: Area): number => {
		const isForeign = ({ group }: Area): boolean => group !== area.group;
		return Math.min(gapAround(area, obstacles, isForeign), gapAround(area, clusters, isForeign));
	};
	for (const member of occupants.filter(({ group }) => walledGroups.includes(group))) {
		const withLabel = areaOf(member.group, [...member.body, ...(member.label ?? [])]);
		clusters.add({ ...(foreignGap(withLabel) > 0 ? withLabel : areaOf(member.group, member.body)), members: [member] });
	}
	/** Also takes in the group's other clusters that the common wall would touch. */
	const merge = (parts: readonly Cluster[]): void => {
		const { group } = required(parts[0], "a cluster");
		const area = areaOf(
			group,
			parts.flatMap(({ hull }) => hull),
		);
		const gapPx = foreignGap(area);
		if (gapPx <= 0 || parts.every((part) => gapPx < foreignGap(part) * merging.gapRatioMin)) return;
		const touched = [...clusters].filter(
			(other) => other.group === group && !parts.includes(other) && gapAround(area, [other], () => true) <= 0,
		);
		if (touched.length > 0) {
			merge([...parts, ...touched]);
			return;
		}
		for (const part of parts) clusters.delete(part);
		clusters.add({ ...area, members: parts.flatMap(({ members }) => members) });
	};
	for (const group of walledGroups)
		for (const pair of pairsOf(occupants.filter((occupant) => occupant.group === group))) {
			const parts = [...clusters].filter(({ members }) => pair.some((occupant) => members.includes(occupant)));
			if (parts.length > 1) merge(parts);
		}
	return [...clusters].map((cluster): Wall => {
		// A label that had to stay outside is not painted over.
		const labelGapsPx = cluster.members.map(({ label }) => label && gapBetween(cluster.hull, label));
		const gapPx = Math.min(
			...labelGapsPx.filter((px): px is number => px !== undefined && px > 0),
			foreignGap(cluster),
			gapAround(cluster, clusters, (other) => other !== cluster),
		);
		const paddingPx = Math.max(0, gapPx) * padding.gapRatio;
		const rounded = cluster.hull.flatMap((corner) =>
			cornerDirections.map(({ x, y }) => ({ x: corner.x + x * paddingPx, y: corner.y + y * paddingPx })),
		);
		return {
			group: cluster.group,
			vertices: cluster.members.flatMap(({ vertices }) => vertices),
			outline: convexHull(rounded),
			widthPx: Math.min(wallWidth.pxMax, Math.max(wallWidth.pxMin, paddingPx * wallWidth.paddingRatio)),
		};
	});
}
