/**
 * Outlines of the groups of a network partition: one convex hull around a group's nodes and labels or, if that would
 * cover a node outside the group, one hull per node. Pure.
 */
import { inflate } from "../boxes.ts";
import { convexHull } from "../hull.ts";
import { distance, type Point } from "../message-path.ts";
import type { PlacedVertex } from "./topology-layout.ts";

type Vertex = Pick<PlacedVertex, "x" | "y" | "radius" | "label"> & {
	readonly item: Pick<PlacedVertex["item"], "kind">;
};

export interface GroupOutline {
	/** Index of the group; selects its letter and dash pattern. */
	readonly groupIndex: number;
	readonly corners: readonly Point[];
	/**
	 * Position of the letter: the corner farthest from other groups. Undefined around one cell of a group, which it would
	 * hide.
	 */
	readonly letterPosition: Point | undefined;
}

const dashes: readonly (readonly number[])[] = [
	[14, 7],
	[3, 6],
	[14, 6, 3, 6],
	[24, 8],
];

export const groupDashes = (groupIndex: number): readonly number[] => dashes[groupIndex % dashes.length] ?? [];
export const groupLetter = (groupIndex: number): string => String.fromCharCode(65 + (groupIndex % 26));

const paddingRatio = 1.2;
const paddingPx = 3;
/** Smaller differences in distance count as a tie. */
const tieTolerancePx = 4;
/** A regular octagon around the unit circle, which is round enough for an outline. */
const octagon: readonly Point[] = [
	[1, 0.414],
	[0.414, 1],
	[-0.414, 1],
	[-1, 0.414],
	[-1, -0.414],
	[-0.414, -1],
	[0.414, -1],
	[1, -0.414],
].map(([x = 0, y = 0]) => ({ x, y }));

function cornersAround({ x, y, radius, label, item }: Vertex): readonly Point[] {
	const paddedRadius = item.kind === "summary" ? radius * paddingRatio : radius * paddingRatio + paddingPx;
	const nodeCorners = octagon.map((corner) => ({ x: x + corner.x * paddedRadius, y: y + corner.y * paddedRadius }));
	const { left, right, top, bottom } = inflate(label, paddingPx);
	return [...nodeCorners, { x: left, y: top }, { x: right, y: top }, { x: right, y: bottom }, { x: left, y: bottom }];
}

/** Point-in-polygon test by ray casting. */
export function isInPolygon(corners: readonly Point[], { x, y }: Point): boolean {
	let isInside = false;
	for (let i = 0, j = corners.length - 1; i < corners.length; j = i++) {
		const a = corners[i] as Point;
		const b = corners[j] as Point;
		if (a.y > y !== b.y > y && x < ((b.x - a.x) * (y - a.y)) / (b.y - a.y) + a.x) isInside = !isInside;
	}
	return isInside;
}

/** Whether the polygon contains the node's centre or reaches well into its symbol. */
function covers(corners: readonly Point[], { x, y, radius }: Vertex): boolean {
	return [{ x: 0, y: 0 }, ...octagon].some((offset) =>
		isInPolygon(corners, { x: x + (offset.x * radius) / 2, y: y + (offset.y * radius) / 2 }),
	);
}

/** @param vertices undefined for hidden ones */
export function groupOutlines(
	groups: readonly (readonly number[])[],
	vertices: readonly (Vertex | undefined)[],
): readonly GroupOutline[] {
	const placedGroups = groups.map((nodes) => nodes.flatMap((node) => vertices[node] ?? []));
	return placedGroups.flatMap((members, groupIndex): GroupOutline[] => {
		if (members.length === 0) return [];
		const others = placedGroups.filter((group) => group !== members).flat();
		const outlineOf = (enclosed: readonly Vertex[]): GroupOutline => {
			const corners = convexHull(enclosed.flatMap(cornersAround));
			const isCell = enclosed.length === 1 && enclosed[0]?.item.kind !== "node";
			return { groupIndex, corners, letterPosition: isCell ? undefined : farthestCorner(corners, others) };
		};
		const whole = outlineOf(members);
		// Nodes in no group reach all others, so they must not look like members either.
		const outsiders = vertices.flatMap((vertex) =>
			vertex === undefined || vertex.item.kind === "switch" || members.includes(vertex) ? [] : [vertex],
		);
		return outsiders.some((outsider) => covers(whole.corners, outsider))
			? members.map((member) => outlineOf([member]))
			: [whole];
	});
}

/** The corner farthest from `others`; ties go to the higher one. */
function farthestCorner(corners: readonly Point[], others: readonly Point[]): Point {
	const clearance = (corner: Point): number =>
		others.reduce((min, other) => Math.min(min, distance(other, corner)), Number.MAX_SAFE_INTEGER);
	return corners.reduce((best, corner) => {
		const gain = clearance(corner) - clearance(best);
		return gain > tieTolerancePx || (gain > -tieTolerancePx && corner.y < best.y) ? corner : best;
	});
}
