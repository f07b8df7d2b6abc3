/** The boundary of a partition: its walls, and free spots on them for letters, lost messages and its label. Pure. */

import { required } from "../../../shared/errors.ts";
import { groupBy } from "../../../shared/group-by.ts";
import {
	type Box,
	boxAround,
	centreOf,
	enclose,
	inflate,
	isWithin,
	overlapArea,
	polylineCrosses,
	type Size,
	sizeOf,
} from "../../geometry/boxes.ts";
import { distance, offsetFromLine, type Point, pointAlong } from "../../geometry/points.ts";
import { closed, cornersOf } from "../../geometry/polygons.ts";
import { shapeForRole } from "../../node-state.ts";
import { findFreeSpot } from "../flow-layout/free-spot.ts";
import type { FramesAndLanes } from "../flow-view.ts";
import type { LayoutKind } from "../layout-kind.ts";
import { centroid, hasNamelessMembers, isGroupItem } from "../topology-model.ts";
import { occupiedBoxes, type PlacedItem } from "../wiring-layout/placement.ts";
import { circlePoints } from "../wiring-layout/rings.ts";
import { type Corridor, findCorridors, traceWalls, type WallLine } from "./corridors.ts";
import { findWalls, type Occupant, type Wall } from "./enclosures.ts";
import { noGroup } from "./partition-groups.ts";

export interface Enclosure extends Wall {
	/** Undefined if it is clear without a letter which group is inside. */
	readonly letterAt: Point | undefined;
	/** Where one cross stands for all messages that this wall has stopped. */
	readonly lossAt: Point;
}

export interface Boundary {
	/** By vertex: the index of its group, `noGroup` or `sharedSwitch`. */
	readonly groupOf: readonly number[];
	readonly enclosures: readonly Enclosure[];
	readonly corridors: readonly Corridor[];
	/** The enclosures and corridors as they are painted. */
	readonly wallLines: readonly WallLine[];
	/** The group that has no wall; `noGroup` if that is where the nodes in no group are. */
	readonly outsideGroup: number;
	/** On a wall: the room for the boundary's label, or for the button that heals it. */
	readonly label: Box;
}

interface Vertex extends Point {
	readonly radius: number;
	readonly label: Box;
	readonly item: PlacedItem;
}

/** The part of a layout that the walls depend on. */
type Drawing = FramesAndLanes &
	LayoutKind & {
		readonly size: Size;
		readonly items: readonly PlacedItem[];
		readonly vertices: readonly (Vertex | undefined)[];
		readonly edges: readonly { readonly points: readonly Point[] }[];
	};

const labelSize: Size = { width: 112, height: 30 };
export const letterRadiusPx = 10;
const letterSize: Size = { width: letterRadiusPx * 2 + 4, height: letterRadiusPx * 2 + 4 };
/** From the room of a letter to its glyph. */
const letterInsetPx = 4;
const crossSize: Size = { width: 14, height: 14 };
/** With more walls, the search for free spots is simplified. */
const searchedWallsMax = 8;
const spotsPerWall = 32;
/** Distances of the label's centre from its wall, where 1 just touches it. */
const labelShifts = [0, 0.5, 0.85, 2, 4];
/** Covering a node is worse than leaving the wall, which is worse than covering a link. */
const costs = { overlapPerPx2: 1, shift: 12, link: 1 };
/** How far the symbol of a message reaches beside its link. */
const messageRoomPx = 10;
const beadCorners = circlePoints(12);

function occupantOf(vertex: number, { x, y, radius, label, item }: Vertex, group: number): Occupant {
	const square = isGroupItem(item) ? boxAround({ x, y }, { width: radius * 2, height: radius * 2 }) : item.body;
	const body = item.isBead
		? beadCorners.map((corner) => ({ x: x + corner.x * radius, y: y + corner.y * radius }))
		: cornersOf(square);
	const beside = enclose(label, item.queue ?? label);
	return { group, vertices: [vertex], body, label: label.right > label.left ? cornersOf(beside) : undefined };
}

/** A wall goes round a group of nodes as a whole, unless the partition splits it. */
function occupantsOf(
	{ kind, items, vertices, frames: allFrames }: Drawing,
	groupOf: readonly number[],
): readonly Occupant[] {
	const frames = allFrames.flatMap(({ nodes, box }): Occupant[] => {
		const [group = noGroup, other] = new Set(nodes.map((node) => groupOf[node]));
		return other === undefined ? [{ group, vertices: nodes, body: cornersOf(box), label: undefined }] : [];
	});
	const framed = new Set(frames.flatMap((frame) => frame.vertices));
	const others = items.flatMap((item) => {
		if (framed.has(item.vertices[0]) || (kind !== "wiring" && item.kind === "switch")) return [];
		const group = required(groupOf[item.vertices[0]], "the group of a vertex");
		return isGroupItem(item) && item.vertices.every((vertex) => groupOf[vertex] === group)
			? { group, vertices: item.vertices, body: cornersOf(item.body), label: undefined }
			: item.vertices.map((vertex) =>
					occupantOf(
						vertex,
						required(vertices[vertex], "a vertex"),
						required(groupOf[vertex], "the group of a vertex"),
					),
				);
	});
	return [...frames, ...others];
}

/** The headings of the frames that the partition splits. Walls keep clear of them. */
function headingsOf({ frames }: Drawing, groupOf: readonly number[]): readonly Occupant[] {
	const split = frames.filter(({ nodes }) => new Set(nodes.map((node) => groupOf[node])).size > 1);
	return split.map(({ heading }) => ({ group: noGroup, vertices: [], body: cornersOf(heading), label: undefined }));
}

interface Spot {
	readonly box: Box;
	readonly shift: number;
}

function spotsOn({ outline }: Wall, size: Size, shifts: readonly number[] = [0]): readonly Spot[] {
	const points = closed(outline);
	return Array.from({ length: spotsPerWall }).flatMap((_, step) => {
		const at = pointAlong(points, step / spotsPerWall);
		const ahead = pointAlong(points, (step + 0.1) / spotsPerWall);
		const reachPx =
			(Math.abs(ahead.y - at.y) * size.width + Math.abs(ahead.x - at.x) * size.height) / 2 / distance(at, ahead);
		return shifts.map((shift) => ({ box: boxAround(offsetFromLine(at, ahead, at, -shift * reachPx), size), shift }));
	});
}

/** The spots on a wall, of which those on the way to the nearest node of another group cost least. */
function facingSpots(wall: Wall, occupants: readonly Occupant[]): readonly Spot[] {
	const inside = centroid(wall.outline);
	const others = occupants.filter(({ group }) => group !== wall.group).map(({ body }) => centroid(body));
	const nearest = others.reduce((a, b) => (distance(inside, a) <= distance(inside, b) ? a : b));
	return spotsOn(wall, crossSize).map(({ box }) => {
		const wayPx = distance(inside, centreOf(box)) + distance(centreOf(box), nearest);
		return { box, shift: wayPx / crossSize.width };
	});
}

/** Keeps labels and letters out of a corridor and its doors. */
function boxesAlong({ path }: Corridor): readonly Box[] {
	return Array.from({ length: spotsPerWall }, (_, step) =>
		boxAround(pointAlong(path, step / spotsPerWall), letterSize),
	);
}

function isClear(box: Box, taken: readonly Box[], { size, edges }: Drawing): boolean {
	return (
		Math.min(box.left, box.top, size.width - box.right, size.height - box.bottom) >= 0 &&
		taken.every((other) => overlapArea(box, other) === 0) &&
		!edges.some(({ points }) => polylineCrosses(points, inflate(box, messageRoomPx)))
	);
}

function bestSpot(spots: readonly Spot[], taken: readonly Box[], { size, edges }: Drawing): Box {
	const canvas = { left: 0, top: 0, right: size.width, bottom: size.height };
	const spotCosts = spots.map(({ box, shift }) => {
		const outside = overlapArea(box, box) - overlapArea(box, canvas);
		const overlap = taken.reduce((sum, other) => sum + overlapArea(box, other), outside * 2);
		const crossings = edges.filter(({ points }) => polylineCrosses(points, box)).length;
		return overlap * costs.overlapPerPx2 + shift * costs.shift + crossings * costs.link;
	});
	return required(spots[spotCosts.indexOf(Math.min(...spotCosts))], "a spot").box;
}

/** Such a wall has no room for a letter, which stands on its first bead instead. */
export const isInFold = (wall: Wall, { vertices }: Pick<Drawing, "vertices">): boolean =>
	wall.vertices.every((node) => vertices[node]?.item.kind === "folded");

/** Its header, and its members with their names. */
function partsOfGrid({ body, vertices }: PlacedItem, drawing: Drawing): readonly Box[] {
	const members = vertices.map((node) => required(drawing.vertices[node], "a vertex"));
	const cells = members.map(({ x, radius, label }) => ({ ...label, left: x - radius }));
	return [{ ...body, bottom: cells[0]?.top ?? body.bottom }, ...cells];
}

/** In a crowded drawing, a label or a letter leaves its wall rather than cover a node. */
function uncover(label: Box, taken: readonly Box[], { size }: Drawing): Box {
	if (isWithin(label, size) && taken.every((other) => overlapArea(label, other) === 0)) return label;
	const within = { left: 0, top: 0, right: size.width, bottom: size.height };
	const spot = findFreeSpot({ size: sizeOf(label), within, taken, costOf: (at) => distance(at, centreOf(label)) });
	return spot === undefined ? label : boxAround(spot, sizeOf(label));
}

/**
 * The largest group is the rest of the cluster, and needs no wall. Servers in no group would seem to belong to it, so
 * then all groups get walls. The links of a client show whom it reaches.
 */
function outsideGroupOf({ vertices }: Drawing, groups: readonly (readonly [Occupant, ...Occupant[]])[]): number {
	const membersOf = (group: readonly Occupant[]): readonly number[] => group.flatMap((occupant) => occupant.vertices);
	const ungrouped = membersOf(groups.find(([first]) => first.group === noGroup) ?? []);
	if (ungrouped.some((vertex) => shapeForRole(vertices[vertex]?.item.role ?? "") !== "circle")) return noGroup;
	const grouped = groups.filter(([first]) => first.group >= 0);
	const numberOf = ([first]: readonly [Occupant, ...Occupant[]]): number => first.group;
	// Of equal groups, the account calls the first one cut off.
	const largest = grouped.sort((a, b) => membersOf(a).length - membersOf(b).length || numberOf(a) - numberOf(b)).at(-1);
	return largest === undefined ? noGroup : numberOf(largest);
}

/** @returns undefined if the drawing shows fewer than two groups */
export function describeBoundary(layout: Drawing, groupOf: readonly number[]): Boundary | undefined {
	const edges = [...layout.edges.filter((_, edge) => !layout.hiddenEdges.has(edge)), ...layout.idleLanes];
	const drawing = { ...layout, edges };
	const occupants = occupantsOf(drawing, groupOf);
	const drawnGroups = [...new Set(occupants.map(({ group }) => group))].filter((group) => group >= 0);
	if (drawnGroups.length < 2) return undefined;
	const outsideGroup = outsideGroupOf(
		drawing,
		groupBy(occupants, ({ group }) => group),
	);
	const walledGroups = drawnGroups.filter((group) => group !== outsideGroup);
	const walls = findWalls([...occupants, ...headingsOf(drawing, groupOf)], walledGroups);
	const firstOf = ({ vertices: [first] }: Wall): Vertex | undefined =>
		first === undefined ? undefined : drawing.vertices[first];
	// On the tiles of a collapsed group, letters hide nodes.
	const isOnTiles = (wall: Wall): boolean => hasNamelessMembers(firstOf(wall)?.item);
	const corridors = walls.length > searchedWallsMax ? [] : findCorridors(walls, occupants, drawing.size);
	const boxes = [...occupiedBoxes(drawing), ...corridors.flatMap(boxesAlong)];
	const labelSpots = walls.slice(0, searchedWallsMax).flatMap((wall) => spotsOn(wall, labelSize, labelShifts));
	const roomCount = walls.length - corridors.length;
	const hasLetters = walledGroups.length > 1 || (roomCount > 1 && !walls.some(isOnTiles));
	const taken = [...boxes];
	const take = (spots: readonly Spot[]): Point => {
		const box = bestSpot(spots, taken, drawing);
		if (walls.length <= searchedWallsMax) taken.push(box);
		return centreOf(box);
	};
	// The crosses choose first, because only one side of a wall is right for them.
	const crosses = walls.map((wall) =>
		take(walls.length > searchedWallsMax ? spotsOn(wall, letterSize) : facingSpots(wall, occupants)),
	);
	// The label would hide the messages on a link, or that the link is cut. Off its wall, it could seem to
	// belong to another frame.
	const clearSpots = labelSpots.filter(
		({ box, shift }) => isClear(box, taken, drawing) && (shift <= 1 || layout.frames.length === 0),
	);
	const label = uncover(bestSpot(clearSpots.length > 0 ? clearSpots : labelSpots, taken, drawing), taken, drawing);
	taken.push(label);
	// A letter may stand between the members of an expanded group.
	const grids = drawing.items.filter(({ kind }) => kind === "grid");
	const covered = [
		...taken.filter((box) => !grids.some(({ body }) => body === box)),
		...grids.flatMap((item) => partsOfGrid(item, drawing)),
	];
	const placeLetter = (wall: Wall): Point => {
		const first = firstOf(wall);
		if (first !== undefined && isInFold(wall, drawing)) return { x: first.x, y: first.y };
		const onWall = bestSpot(spotsOn(wall, letterSize), covered, drawing);
		const box =
			layout.kind === "wiring" || first?.item.kind === "summary"
				? onWall
				: uncover(inflate(onWall, -letterInsetPx), covered, drawing);
		covered.push(box);
		return centreOf(box);
	};
	const enclosures = walls.map((wall, index) => ({
		...wall,
		lossAt: required(crosses[index], "the cross of a wall"),
		letterAt: hasLetters ? placeLetter(wall) : undefined,
	}));
	return { groupOf, enclosures, corridors, wallLines: traceWalls(walls, corridors), outsideGroup, label };
}
