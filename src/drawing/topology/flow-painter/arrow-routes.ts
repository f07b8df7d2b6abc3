/** Routes a scene's arrows between tokens and nodes, on the line that covers least. Plain data. Pure. */
import type { Arrow, ArrowEnd } from "../../../shared/view/shelves.ts";
import { type Box, boxAround, centreOf, contains, inflate, polylineCrosses } from "../../geometry/boxes.ts";
import { distance, interpolate, offsetFromLine, type Point, polylineLength } from "../../geometry/points.ts";
import { estimateWidth } from "../../text/fonts.ts";
import { sampleCurve } from "../flow-layout/lane-routes.ts";
import { labelSides, lineHeight } from "../item-sizes.ts";
import type { TopologyLayout } from "../topology-layout.ts";
import type { TopologyScene } from "../topology-scene.ts";
import { trimStart } from "../wiring-layout/link-routes.ts";
import { occupiedBoxes, type PlacedItem } from "../wiring-layout/placement.ts";
import { switchedLanes } from "./flow-scene.ts";
import { type DrawnShelf, holderOf, slotBox } from "./shelf-scene.ts";

export interface DrawnArrow extends Arrow {
	readonly points: readonly Point[];
	/** The names that it cannot avoid, and therefore passes behind. */
	readonly gaps?: readonly Box[];
}

/** More would only be a tangle. */
const arrowsMax = 24;
/** Between nodes, a straight arrow would hide their link and the opposite arrow. */
const bendRatios = { nodes: [0.14, 0.3, -0.24, 0.5, -0.45, 0.8, -0.8], slots: [0, 0.2, -0.2, 0.45, -0.45] };
const bypass = { gapPx: 17, cornerPx: 9 };
const nodeGapPx = 4;
/** Crossing something costs as much as a detour of this length. */
const crossingPx = 140;
const preferencePx = 8;

function boxOfNode({ vertices }: TopologyLayout, node: number | undefined): Box | undefined {
	const vertex = node === undefined ? undefined : vertices[node];
	if (vertex === undefined) return undefined;
	const sidePx = vertex.radius * 2;
	const isTile = vertex.item.kind === "summary" || vertex.item.kind === "grid";
	return isTile ? boxAround(vertex, { width: sidePx, height: sidePx }) : inflate(vertex.item.body, nodeGapPx);
}

/** A group's shelf is one end, because an arrow to one of its tokens would cross the others. */
function boxOfEnd(layout: TopologyLayout, shelves: readonly DrawnShelf[], end: ArrowEnd): Box | undefined {
	if ("node" in end) return boxOfNode(layout, end.node);
	const drawn = shelves.find(({ room }) => room.place.id === end.place);
	if (drawn === undefined) return boxOfNode(layout, holderOf(layout, end));
	const { room, tokens } = drawn;
	if (room.isBar || room.place.owner === "group") return room.box;
	return tokens.find(({ slot }) => slot === end.slot)?.box ?? slotBox(room, Math.min(end.slot, room.place.slots - 1));
}

/** Leaves both ends downwards or upwards, and runs along the level. */
function bypassAt(from: Point, to: Point, y: number): readonly Point[] {
	const corner = (own: Point, other: Point): readonly Point[] =>
		sampleCurve([
			{ x: own.x, y: y + Math.sign(own.y - y) * bypass.cornerPx },
			{ x: own.x, y },
			{ x: own.x + Math.sign(other.x - own.x) * bypass.cornerPx, y },
		]);
	return [from, ...corner(from, to), ...corner(to, from).toReversed(), to];
}

/** The preferred first. */
function candidatesFor(
	arrow: Arrow,
	[from, to]: readonly [Box, Box],
	areShelves: boolean,
): readonly (readonly Point[])[] {
	const [a, b] = [centreOf(from), centreOf(to)];
	const arcs = bendRatios["node" in arrow.from && "node" in arrow.to ? "nodes" : "slots"].map((ratio) =>
		sampleCurve([a, offsetFromLine(a, b, interpolate(a, b, 0.5), distance(a, b) * ratio), b]),
	);
	const levels = [Math.max(from.bottom, to.bottom) + bypass.gapPx, Math.min(from.top, to.top) - bypass.gapPx] as const;
	const bypasses = Math.abs(a.x - b.x) > bypass.cornerPx * 2 ? levels.map((y) => bypassAt(a, b, y)) : [];
	const leave = (points: readonly Point[], box: Box): readonly Point[] =>
		trimStart(points, (point) => contains(box, point)).toReversed();
	// Between shelves that stand side by side, a straight arrow would seem to leave whichever token is at its level.
	const lines =
		areShelves && from.top < to.bottom && to.top < from.bottom ? [bypassAt(a, b, levels[0])] : [...arcs, ...bypasses];
	return lines.map((points) => leave(leave(points, from), to));
}

function nameBoxOf({ name, label, side }: PlacedItem, { style }: TopologyLayout): Box {
	const widthPx = estimateWidth(name, style.fontPx);
	const left = label.left + ((label.right - label.left - widthPx) * (1 - labelSides[side].x)) / 2;
	return { left, right: left + widthPx, top: label.top, bottom: label.top + lineHeight(style) };
}

export function drawnArrows(
	layout: TopologyLayout,
	scene: TopologyScene,
	shelves: readonly DrawnShelf[],
): readonly DrawnArrow[] {
	const switches = [...switchedLanes(layout, scene)].map(([{ points }, arrow]) => ({ ...arrow, points }));
	const others = scene.arrows?.filter(({ kind }) => kind !== "open") ?? [];
	return [...switches, ...routeArrows(layout, others, shelves)];
}

function routeArrows(
	layout: TopologyLayout,
	arrows: readonly Arrow[],
	shelves: readonly DrawnShelf[],
): readonly DrawnArrow[] {
	if (layout.kind === "wiring" || arrows.length === 0) return [];
	const nodes = layout.items.filter(({ kind, isBead }) => kind === "node" && !isBead);
	const names = nodes.map((item) => nameBoxOf(item, layout));
	const obstacles = [
		...occupiedBoxes({ ...layout, items: layout.items.filter(({ kind }) => kind !== "switch") }),
		...nodes.map(({ body }) => body),
		...names,
		...shelves.flatMap(({ tokens }) => tokens.map(({ box }) => box)),
	];
	const canvas = { left: 0, top: 0, right: layout.size.width, bottom: layout.size.height };
	const drawn = new Map<string, DrawnArrow>();
	for (const arrow of arrows.toSorted((a, b) => Number(b.kind === "stuck") - Number(a.kind === "stuck"))) {
		if (drawn.size === arrowsMax) break;
		const [from, to] = [arrow.from, arrow.to].map((end) => boxOfEnd(layout, shelves, end));
		const key = JSON.stringify([from, to]);
		if (from === undefined || to === undefined || contains(from, centreOf(to)) || drawn.has(key)) continue;
		const others = obstacles.filter((box) =>
			[from, to].every((end) => !contains(box, centreOf(end)) && !contains(end, centreOf(box))),
		);
		const areShelves = [from, to].every((end) => shelves.some(({ room }) => room.box === end));
		const routes = candidatesFor(arrow, [from, to], areShelves).map((points, rank) => {
			const lengthPx = polylineLength(points);
			const crossingCount = others.filter((box) => polylineCrosses(points, box)).length;
			const isOnCanvas = points.every((point) => contains(canvas, point));
			return {
				points,
				cost: isOnCanvas ? lengthPx + crossingCount * crossingPx + rank * preferencePx : Number.POSITIVE_INFINITY,
			};
		});
		const { points } = routes.reduce((a, b) => (a.cost <= b.cost ? a : b));
		drawn.set(key, { ...arrow, points, gaps: names.filter((box) => polylineCrosses(points, box)) });
	}
	return [...drawn.values()];
}
