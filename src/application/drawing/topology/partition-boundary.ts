/**
 * The boundary of a partition: the walls between the groups' zones, and free spots beside them for letters, lost
 * messages and the boundary's label. Pure.
 */
import { type Box, boundingBox, boxAround, inflate, overlapArea, polylineCrosses, type Size } from "../boxes.ts";
import { distance, interpolate, type Point } from "../message-path.ts";
import { noGroup, sharedSwitch } from "./partition-groups.ts";
import type { PlacedItem } from "./placement.ts";
import { groupBy } from "./topology-model.ts";

/** The part of the canvas that holds exactly the nodes of one group, or those in no group. Zones tile the canvas. */
export interface Zone extends Box {
	readonly group: number;
}

/** Horizontal or vertical. */
export interface Wall {
	readonly from: Point;
	readonly to: Point;
}

export interface GroupZone extends Zone {
	readonly letterAt: Point;
	/** Where one cross stands for all messages of the group that the partition has stopped. */
	readonly lossAt: Point;
}

export interface Boundary {
	readonly zones: readonly GroupZone[];
	/** Below the other zones, where no wall reaches. */
	readonly ungrouped: Zone | undefined;
	readonly walls: readonly Wall[];
	/** On a wall: the room for the boundary's label, or for the button that heals it. */
	readonly label: Box;
}

export const boundaryLabelSize: Size = { width: 80, height: 42 };
export const letterRadiusPx = 10;
/** Room for the caption at the top of the zone of the nodes in no group. */
export const ungroupedCaptionPx = 22;
/** From a wall to the centre of a letter or a cross. */
const besideWallPx = 21;
const spotsPerWallMax = 40;
const spotStepPxMin = 8;
const letterSize: Size = { width: letterRadiusPx * 2 + 4, height: letterRadiusPx * 2 + 4 };
/** Covering a node is worse than any number of crossed links, which are worse than the distance from the best spot. */
const costs = { overlapPerPx2: 100, link: 1, perPx: 0.02 };

export const wallBox = ({ from, to }: Wall, marginPx: number): Box =>
	inflate({ left: from.x, top: from.y, right: to.x, bottom: to.y }, marginPx);

export function wallsBetween(zones: readonly Zone[]): readonly Wall[] {
	const grouped = zones.filter(({ group }) => group !== noGroup);
	const area = boundingBox(grouped) as Box;
	return grouped.flatMap(({ left, top, right, bottom }) => [
		...(right < area.right - 1 ? [{ from: { x: right, y: top }, to: { x: right, y: bottom } }] : []),
		...(bottom < area.bottom - 1 ? [{ from: { x: left, y: bottom }, to: { x: right, y: bottom } }] : []),
	]);
}

/** Points along a line that keep `marginPx` from its ends. */
function spotsAlong({ from, to }: Wall, marginPx: number): readonly Point[] {
	const lengthPx = distance(from, to);
	const spanPx = Math.max(0, lengthPx - marginPx * 2);
	const stepCount = Math.max(1, Math.min(spotsPerWallMax, Math.floor(spanPx / spotStepPxMin)));
	return Array.from({ length: stepCount + 1 }, (_, step) =>
		interpolate(from, to, 0.5 + ((step / stepCount - 0.5) * spanPx) / lengthPx),
	);
}

interface Surroundings {
	readonly boxes: readonly Box[];
	readonly lines: readonly (readonly Point[])[];
}

function bestSpot(spots: readonly Point[], preferred: Point, size: Size, { boxes, lines }: Surroundings): Point {
	const spotCosts = spots.map((spot) => {
		const box = boxAround(spot, size);
		const overlap = boxes.reduce((sum, other) => sum + overlapArea(box, other), 0);
		const crossings = lines.filter((points) => polylineCrosses(points, box)).length;
		return overlap * costs.overlapPerPx2 + crossings * costs.link + distance(spot, preferred) * costs.perPx;
	});
	return spots[spotCosts.indexOf(Math.min(...spotCosts))] ?? preferred;
}

/** A line inside the zone, along one of its walls. */
function lineBesideWall({ left, top, right, bottom }: Zone, area: Box): Wall {
	if (left > area.left + 1 || right < area.right - 1) {
		const x = right < area.right - 1 ? right - besideWallPx : left + besideWallPx;
		return { from: { x, y: top }, to: { x, y: bottom } };
	}
	const y = bottom < area.bottom - 1 ? bottom - besideWallPx : top + besideWallPx;
	return { from: { x: left, y }, to: { x: right, y } };
}

const boxesOf = (items: readonly PlacedItem[]): readonly Box[] => items.flatMap(({ body, label }) => [body, label]);

/** @param lines the links, which the spots avoid where they can */
export function describeBoundary(
	zones: readonly Zone[],
	items: readonly PlacedItem[],
	lines: Surroundings["lines"],
): Boundary {
	const grouped = zones.filter(({ group }) => group !== noGroup);
	const area = boundingBox(grouped) as Box;
	const walls = wallsBetween(zones);
	const wall = walls[0] as Wall;
	const labelMarginPx = (wall.from.x === wall.to.x ? boundaryLabelSize.height : boundaryLabelSize.width) / 2 + 4;
	// The letters take the start of the wall.
	const labelSpots = spotsAlong(wall, labelMarginPx);
	const labelAt = bestSpot(labelSpots, wall.to, boundaryLabelSize, { boxes: boxesOf(items), lines });
	const label = boxAround(labelAt, boundaryLabelSize);
	const itemsByGroup = new Map(
		groupBy(items, ({ partitionGroup }) => partitionGroup).map((members) => [members[0]?.partitionGroup, members]),
	);
	const withSpots = (zone: Zone): GroupZone => {
		const line = lineBesideWall(zone, area);
		const spots = spotsAlong(line, letterSize.width / 2 + 4);
		const boxes = [label, ...[zone.group, sharedSwitch].flatMap((group) => boxesOf(itemsByGroup.get(group) ?? []))];
		const letterAt = bestSpot(spots, line.from, letterSize, { boxes, lines: [] });
		const lossAt = bestSpot(spots, letterAt, letterSize, {
			boxes: [...boxes, boxAround(letterAt, letterSize)],
			lines: [],
		});
		return { ...zone, letterAt, lossAt };
	};
	return { zones: grouped.map(withSpots), ungrouped: zones.find(({ group }) => group === noGroup), walls, label };
}
