/** Separates the groups of a partition with straight walls, if that is possible without moving a node. Pure. */
import { type Box, boundingBox, inflate, overlapArea } from "../boxes.ts";
import { type Arrangement, routeEdges } from "./arrange.ts";
import { regionPaddingPx } from "./facing-columns.ts";
import { describeBoundary, type Zone } from "./partition-boundary.ts";
import { noGroup, sharedSwitch } from "./partition-groups.ts";
import { type PlacedItem, placeItems } from "./placement.ts";
import { groupBy, type TopologyModel } from "./topology-model.ts";

/** Between a wall's middle and the nearest symbol or label. */
const wallClearancePx = 12;

const axes = [
	{ axis: "x", start: "left", end: "right" },
	{ axis: "y", start: "top", end: "bottom" },
] as const;

function extentOf(members: readonly PlacedItem[]): Zone {
	const boxes = members.flatMap(({ body, label, region }) =>
		[body, label].map((box) => inflate(box, region < 0 ? 0 : regionPaddingPx)),
	);
	return { ...(boundingBox(boxes) as Box), group: members[0]?.partitionGroup ?? noGroup };
}

/** One zone after the other along an axis; undefined if the groups overlap on it. */
function zonesAlong(
	{ axis, start, end }: (typeof axes)[number],
	items: readonly PlacedItem[],
	whole: Box,
): readonly Zone[] | undefined {
	const switches = items.filter(({ partitionGroup }) => partitionGroup === sharedSwitch);
	const members = items.filter(({ partitionGroup }) => partitionGroup !== sharedSwitch);
	const extents = groupBy(members, ({ partitionGroup }) => partitionGroup)
		.map(extentOf)
		.sort((a, b) => a[start] - b[start]);
	const walls: number[] = [];
	for (const [index, next] of extents.slice(1).entries()) {
		const min = (extents[index] as Zone)[end] + wallClearancePx;
		const max = next[start] - wallClearancePx;
		if (min > max) return undefined;
		walls.push(switches.find((item) => item[axis] >= min && item[axis] <= max)?.[axis] ?? (min + max) / 2);
	}
	if (!switches.every(({ body }) => walls.some((wall) => body[start] < wall && wall < body[end]))) return undefined;
	return extents.map(({ group }, index) => ({
		...whole,
		group,
		[start]: walls[index - 1] ?? whole[start],
		[end]: walls[index] ?? whole[end],
	}));
}

/** The part of a zone that keeps clear of its walls. */
function interiorOf(zone: Box, whole: Box): Box {
	const inner = inflate(zone, -wallClearancePx);
	const edge = (name: keyof Box): number => (zone[name] === whole[name] ? whole : inner)[name];
	return { left: edge("left"), top: edge("top"), right: edge("right"), bottom: edge("bottom") };
}

/** @param model that of the arrangement, with the partition */
export function separateInPlace(arrangement: Arrangement, model: TopologyModel): Arrangement | undefined {
	const isUnsplit =
		model.items.length === arrangement.model.items.length &&
		model.items.every(({ region }, item) => region === arrangement.model.items[item]?.region);
	if (!isUnsplit || model.items.some(({ partitionGroup }) => partitionGroup === noGroup)) return undefined;
	const items = placeItems({ ...arrangement, model }, arrangement.places);
	const whole = { left: 0, top: 0, right: arrangement.canvas.width, bottom: arrangement.canvas.height };
	for (const axis of axes) {
		const zones = zonesAlong(axis, items, whole);
		if (zones === undefined) continue;
		const { label: button } = describeBoundary(zones, items, []);
		if (items.some(({ body, label }) => overlapArea(button, body) + overlapArea(button, label) > 0)) continue;
		const interiors = new Map(zones.map((zone) => [zone.group, interiorOf(zone, whole)]));
		const bounds = items.map(({ partitionGroup = noGroup }) => interiors.get(partitionGroup) ?? whole);
		const separated = { ...arrangement, model, zones, bounds };
		return { ...separated, routes: routeEdges(separated) };
	}
	return undefined;
}
