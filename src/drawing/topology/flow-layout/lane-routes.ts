/** Routes the lines of the flow view: as smooth curves from tier to tier, and otherwise like links. Pure. */

import { required } from "../../../shared/errors.ts";
import { type Box, boxAround, centreOf, contains, inflate, polylineCrosses, type Size } from "../../geometry/boxes.ts";
import { type Curve, curvePoints } from "../../geometry/curves.ts";
import { distance, interpolate, offsetFromLine, type Point } from "../../geometry/points.ts";
import { shapeForRole } from "../../node-state.ts";
import type { Frame, PlacedShelf } from "../flow-view.ts";
import { mean } from "../topology-model.ts";
import { createRouter, type Obstacle, trimStart } from "../wiring-layout/link-routes.ts";
import type { PlacedItem } from "../wiring-layout/placement.ts";
import { type Axis, axes, pointOn } from "./pieces.ts";

export type End = PlacedItem | Frame;

export interface RoutingBoard {
	readonly items: readonly PlacedItem[];
	readonly frames: readonly Frame[];
	readonly freeShelves: readonly PlacedShelf[];
	readonly size: Size;
	readonly axis: Axis;
	/** The ends that each end usually has a line to. */
	readonly partners: ReadonlyMap<End, ReadonlySet<End>>;
	/** Whether the line between two nodes stays straight, as between peers. */
	isStraight(a: number, b: number): boolean;
	/** False for a drawing with so many lines that avoiding obstacles would take too long. */
	readonly avoidsObstacles: boolean;
}

/** Where a line meets one of its ends. */
interface Port {
	readonly box: Box;
	isInside(point: Point): boolean;
}

const curveSegments = 20;
const curveGapPxMin = 36;
/** The last part of a curve is straight, for the arrowhead. */
const headRoomPx = 18;
/** Lines to different ends leave a port side by side. */
const fanning = { ratio: 0.13, extentRatioMax: 0.55 };
/** The part of the gap in which a curve turns, the preferred first. */
const turns = [
	[0, 1],
	[0.2, 1],
	[0, 0.8],
	[0.2, 0.8],
	[0.45, 1],
	[0, 0.55],
	[0.7, 1],
	[0, 0.3],
] as const;
const lead = { ratio: 0.75, ratioMax: 0.45, fanSizeMin: 3, queuedFanSizeMin: 7 };
const arcBendRatio = 0.22;
const stubPx = 20;
const clearancePx = 7;

const isFrame = (end: End): end is Frame => "heading" in end;
export const nodesOf = (end: End): readonly number[] => (isFrame(end) ? end.nodes : end.vertices);
const bodyOf = (end: End): Box => (isFrame(end) ? end.box : end.body);
const boxPort = (box: Box): Port => ({ box, isInside: (point) => contains(box, point) });

/** A queue leaves so little width that only a long fan, which has room of its own, can turn later. */
const overhangOf = (end: End, port: Box, partnerCount: number): number =>
	isFrame(end) || partnerCount < (end.queue ? lead.queuedFanSizeMin : lead.fanSizeMin) || end.queue === port
		? 0
		: Math.max(0, Math.min(end.label.right - end.body.right, end.body.left - end.label.left));

/** A line from the left ends at the node's queue. */
function portOf(end: End, other: End): Port {
	if (isFrame(end) || end.kind !== "node") return boxPort(bodyOf(end));
	if (end.queue !== undefined && bodyOf(other).right < end.queue.left) return boxPort(end.queue);
	const extent = end.body.right - end.x;
	const shape = end.isBead ? "circle" : shapeForRole(end.role);
	if (shape === "diamond")
		return { box: end.body, isInside: ({ x, y }) => Math.abs(x - end.x) + Math.abs(y - end.y) < extent };
	if (shape === "square" || shape === "cylinder") return boxPort(inflate(end.body, -extent * 0.08));
	return { box: end.body, isInside: (point) => distance(point, end) < extent };
}

/** The box of an end, and the centres of its partners. */
interface Junction {
	readonly box: Box;
	readonly partners: readonly Point[];
	/** How far its label reaches out on both sides. All lines of a fan turn that much later, so that they do not cross. */
	readonly overhangPx: number;
}

/** Where a line meets the side of a junction, across the axis. A line that is alone there meets the middle. */
function levelAt(axis: Axis, { box, partners }: Junction, other: Point): number {
	const { start, end, across } = axes[axis];
	const middle = centreOf(box)[across];
	const isOnThatSide = (partner: Point): boolean =>
		other[axis] > box[end] ? partner[axis] > box[end] : partner[axis] < box[start];
	const levels = partners.filter(isOnThatSide).map((partner) => partner[across]);
	const offsetPx = !levels.some((level) => Math.abs(level - other[across]) < 1)
		? 0
		: (other[across] - mean(levels)) * fanning.ratio;
	const limitPx = (box[axes[across].end] - middle) * fanning.extentRatioMax;
	return middle + Math.max(-limitPx, Math.min(limitPx, offsetPx));
}

export const sampleCurve = (curve: Curve): readonly Point[] => curvePoints(curve, curveSegments);

/** Switches often stand in a line, where straight links would merge. A longer link bends more, upwards if it can. */
function arcsBetween(from: Point, to: Point): readonly (readonly Point[])[] {
	const controls = [1, -1].map((side) =>
		offsetFromLine(from, to, interpolate(from, to, 0.5), side * distance(from, to) * arcBendRatio),
	);
	return controls.sort((a, b) => a.y - b.y).map((control) => sampleCurve([from, control, to]));
}

/** Stands for the link from a node to the switch of its own frame, which would have to wind past the other nodes. */
export function stubOf({ body, side, y }: PlacedItem): readonly Point[] {
	const x = side === "left" ? body.right : body.left;
	return [
		{ x, y },
		{ x: x + (side === "left" ? stubPx : -stubPx), y },
	];
}

/** Curves with one quarter turn. */
function* elbows(from: Box, to: Box): Generator<readonly Point[]> {
	const [a, b] = [centreOf(from), centreOf(to)];
	for (const corner of [
		{ x: a.x, y: b.y },
		{ x: b.x, y: a.y },
	])
		if ([from, to].every((box) => !contains(inflate(box, curveGapPxMin), corner)))
			yield sampleCurve([a, corner, corner, b]);
}

/** Curves that leave one box and enter the other along the axis. There are none if the boxes are too close. */
function* curvesAlong(axis: Axis, source: Junction, target: Junction): Generator<readonly Point[]> {
	const { start, end } = axes[axis];
	const [from, to] = [source.box, target.box];
	if (from[start] - to[end] >= curveGapPxMin)
		for (const curve of curvesAlong(axis, target, source)) yield curve.toReversed();
	const gapPx = to[start] - from[end] - headRoomPx;
	if (gapPx + headRoomPx < curveGapPxMin) return;
	const [fromLevel, toLevel] = [levelAt(axis, source, centreOf(to)), levelAt(axis, target, centreOf(from))];
	const leadOf = ({ overhangPx }: Junction): number =>
		axis === "x" ? Math.min(lead.ratioMax, (overhangPx * lead.ratio) / gapPx) : 0;
	for (const [first, last] of [[leadOf(source), 1 - leadOf(target)] as const, ...turns]) {
		const at = (ratio: number, level: number): Point => pointOn(axis, from[end] + gapPx * ratio, level);
		const middle = (first + last) / 2;
		const controls: Curve = [at(first, fromLevel), at(middle, fromLevel), at(middle, toLevel), at(last, toLevel)];
		yield [
			pointOn(axis, centreOf(from)[axis], fromLevel),
			...sampleCurve(controls),
			pointOn(axis, centreOf(to)[axis], toLevel),
		];
	}
}

function obstacleOf(body: Box): Obstacle {
	const centre = centreOf(body);
	return { ...centre, body, label: boxAround(centre, { width: 0, height: 0 }) };
}

/** Everything but the ends themselves, and the frames that the line has to enter. */
function obstaclesFor(
	{ items, frames, freeShelves }: RoutingBoard,
	ends: readonly End[],
	ports: readonly Port[],
): readonly Box[] {
	const centres = ports.map(({ box }) => centreOf(box));
	const hasEnd = (box: Box): boolean => centres.some((centre) => contains(box, centre));
	const closed = frames.filter((frame) => ends.includes(frame) || !hasEnd(frame.box));
	const covered = new Set(closed.flatMap(({ nodes }) => nodes));
	const open = items.filter(({ kind, vertices }) => kind !== "switch" && !covered.has(vertices[0]));
	return [
		...frames.map((frame) => (closed.includes(frame) ? frame.box : titleBoxOf(frame))),
		...[...frames.flatMap((frame) => (closed.includes(frame) ? [] : frame.shelves)), ...freeShelves].map(
			({ box }) => box,
		),
		...open.flatMap(({ body, label, queue }) => [body, label, queue ?? []].flat()),
	].filter((box) => box.right > box.left && !hasEnd(box));
}

/** The part of a wide heading that its text can take. */
const titleWidthPxMax = 130;
const titleBoxOf = ({ heading }: Frame): Box => ({
	...heading,
	right: Math.min(heading.right, heading.left + titleWidthPxMax),
});

/** From the outline of one end to that of the other. */
export function routeLine(board: RoutingBoard, from: End, to: End): readonly Point[] {
	const ports = [portOf(from, to), portOf(to, from)] as const;
	const trim = (points: readonly Point[]): readonly Point[] =>
		trimStart(trimStart(points, ports[0].isInside).toReversed(), ports[1].isInside).toReversed();
	if (!board.avoidsObstacles) return trim(ports.map(({ box }) => centreOf(box)));
	const obstacles = obstaclesFor(board, [from, to], ports);
	if ([from, to].every((end) => !isFrame(end) && end.kind === "switch")) {
		const isFree = (arc: readonly Point[]): boolean =>
			arc.every(({ x, y }) => x > 0 && y > 0 && x < board.size.width && y < board.size.height) &&
			!obstacles.some((box) => polylineCrosses(arc, box));
		const arc = arcsBetween(centreOf(ports[0].box), centreOf(ports[1].box)).find(isFree);
		if (arc !== undefined) return trim(arc);
	}
	const nodeOf = (end: End): number => required(nodesOf(end)[0], "a node at the end of a line");
	const [a, b] = [nodeOf(from), nodeOf(to)];
	const isInOneFrame = board.frames.some(({ nodes }) => nodes.includes(a) && nodes.includes(b));
	const firstAxis = isInOneFrame ? "x" : board.axis;
	const junctionOf = (end: End, { box }: Port): Junction => ({
		box,
		overhangPx: overhangOf(end, box, board.partners.get(end)?.size ?? 0),
		partners: [...(board.partners.get(end) ?? [])].map((partner) => centreOf(bodyOf(partner))),
	});
	const [source, target] = [junctionOf(from, ports[0]), junctionOf(to, ports[1])];
	const { across } = axes[firstAxis];
	const spanPx = (axis: Axis): number => Math.abs(centreOf(source.box)[axis] - centreOf(target.box)[axis]);
	const shapes = [
		() => curvesAlong(firstAxis, source, target),
		() => (spanPx(across) > spanPx(firstAxis) ? curvesAlong(across, source, target) : []),
		() => (spanPx(across) > spanPx(firstAxis) / 2 ? elbows(source.box, target.box) : []),
	];
	for (const curves of board.isStraight(a, b) ? [] : shapes)
		for (const boxes of [obstacles.map((box) => inflate(box, clearancePx)), obstacles])
			for (const curve of curves()) if (!boxes.some((box) => polylineCrosses(curve, box))) return trim(curve);
	const router = createRouter([...ports.map(({ box }) => box), ...obstacles].map(obstacleOf), board.size, clearancePx);
	return trim(router({ a: 0, b: 1 }).points);
}
