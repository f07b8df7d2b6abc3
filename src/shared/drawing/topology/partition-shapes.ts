/**
 * Outlines of the groups of a network partition: one convex hull around a group's nodes and labels or, if that would enclose a node
 * of another group, one hull per node. Pure.
 */
import type { Box } from "../boxes.ts";
import { convexHull } from "../hull.ts";
import { distance, type Point } from "../message-path.ts";
import type { PlacedLabel, VertexCircle } from "./label-placement.ts";

export interface GroupOutline {
	/** Index of the group; selects its letter and dash pattern. */
	readonly groupIndex: number;
	readonly corners: readonly Point[];
	/** Position of the letter: the corner farthest from other groups. */
	readonly letterPosition: Point;
}

const dashes: readonly (readonly number[])[] = [
	[14, 7],
	[3, 6],
	[14, 6, 3, 6],
	[24, 8],
];

export const groupDashes = (groupIndex: number): readonly number[] => dashes[groupIndex % dashes.length] ?? [];
export const groupLetter = (groupIndex: number): string => String.fromCharCode(65 + (groupIndex % 26));

const paddingRatio = 1.45;
const paddingPx = 7;
const labelPaddingPx = 5;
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

function cornersAround({ x, y, radius }: VertexCircle, labelBox: Box | undefined): readonly Point[] {
	const paddedRadius = radius * paddingRatio + paddingPx;
	const nodeCorners = octagon.map((corner) => ({ x: x + corner.x * paddedRadius, y: y + corner.y * paddedRadius }));
	if (labelBox === undefined) return nodeCorners;
	const [left, right, top, bottom] = [
		labelBox.left - labelPaddingPx,
		labelBox.right + labelPaddingPx,
		labelBox.top - labelPaddingPx,
		labelBox.bottom + labelPaddingPx,
	];
	return [...nodeCorners, { x: left, y: top }, { x: right, y: top }, { x: right, y: bottom }, { x: left, y: bottom }];
}

function isInPolygon(corners: readonly Point[], { x, y }: Point): boolean {
	let isInside = false;
	for (let i = 0, j = corners.length - 1; i < corners.length; j = i++) {
		const [a, b] = [corners[i] as Point, corners[j] as Point];
		if (a.y > y !== b.y > y && x < ((b.x - a.x) * (y - a.y)) / (b.y - a.y) + a.x) isInside = !isInside;
	}
	return isInside;
}

export function groupOutlines(
	groups: readonly (readonly number[])[],
	circles: readonly VertexCircle[],
	labels: readonly (Pick<PlacedLabel, "box"> | undefined)[],
): readonly GroupOutline[] {
	return groups.flatMap((nodes, groupIndex): GroupOutline[] => {
		const cornersByNode = nodes.flatMap((node): (readonly Point[])[] => {
			const circle = circles[node];
			return circle === undefined ? [] : [cornersAround(circle, labels[node]?.box)];
		});
		if (cornersByNode.length === 0) return [];
		const hull = convexHull(cornersByNode.flat());
		const others = groups.flatMap((group, other) => (other === groupIndex ? [] : group.flatMap((node) => circles[node] ?? [])));
		const toOutline = (corners: readonly Point[]): GroupOutline => ({ groupIndex, corners, letterPosition: farthestCorner(corners, others) });
		if (!others.some((other) => isInPolygon(hull, other))) return [toOutline(hull)];
		return cornersByNode.map((corners) => toOutline(convexHull(corners)));
	});
}

/** The corner farthest from `others`; ties go to the higher one. */
function farthestCorner(corners: readonly Point[], others: readonly Point[]): Point {
	const clearance = (corner: Point): number => others.reduce((min, other) => Math.min(min, distance(other, corner)), Number.MAX_SAFE_INTEGER);
	return corners.reduce((best, corner) => {
		const gain = clearance(corner) - clearance(best);
		return gain > tieTolerancePx || (gain > -tieTolerancePx && corner.y < best.y) ? corner : best;
	});
}
