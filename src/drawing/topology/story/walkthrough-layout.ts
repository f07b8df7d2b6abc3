/** Places the arrows and labels of a lesson's walkthrough over any drawing, given where its parts are. Pure. */

import { required } from "../../../shared/errors.ts";
import { Board, type Candidate, type Costs, gridOver } from "../../geometry/board.ts";
import {
	type Box,
	boundingBox,
	boxAround,
	centreOf,
	contains,
	inflate,
	keepInside,
	nearestIn,
	polylineCrosses,
	type Size,
} from "../../geometry/boxes.ts";
import { curvePoints } from "../../geometry/curves.ts";
import {
	distance,
	interpolate,
	offsetFromLine,
	type Point,
	pointAlong,
	polylineLength,
	startOf,
} from "../../geometry/points.ts";
import { isInside, type Polygon } from "../../geometry/polygons.ts";
import { estimateWidth } from "../../text/fonts.ts";

/** The drawing under the arrows. */
export interface Backdrop {
	readonly size: Size;
	/** Where arrows begin and end, by node index. */
	readonly nodes: ReadonlyMap<number, Box>;
	/** Texts and symbols, which labels must not cover. */
	readonly obstacles: readonly Box[];
	/** The walls of a partition. */
	readonly walls: readonly Polygon[];
	readonly fontPx: number;
}

export interface Arrow {
	readonly from: number;
	readonly to: number;
	readonly label: string;
	readonly isReply: boolean;
	readonly state: "inTransit" | "delivered" | "lost";
	/** Of an earlier sentence: drawn faintly, and without its label. */
	readonly isEarlier: boolean;
	/** It told its receiver nothing new. */
	readonly isWasted?: boolean;
	readonly isCutOff?: boolean;
	/** Where a message that did not arrive was stopped, if that is known. The arrow is drawn all the way there. */
	readonly endsAt?: Box | undefined;
}

/** How arrows keep apart. */
export interface Routing {
	/** The bends to try, the preferred first. @param count of the earlier arrows with the same sender and receiver */
	bendsPx(arrow: Arrow, count: number): readonly number[];
	/** An arrow avoids running closer than this to an earlier one. */
	readonly clearancePx: number;
	/** An arrow between close neighbours bends until it is about this long. */
	readonly lengthPxMin: number;
	/** An arrow may begin or end beyond the name beside or below a node, instead of crossing it. */
	readonly mayEndAtNames?: boolean;
}

/** A label at a node. */
export interface Tag {
	readonly node: number;
	readonly label: string;
	/** The part of a timer's time that is left, 0..1. Null for any other tag. */
	readonly timerRatio: number | null;
}

export interface WalkthroughScene {
	/** In the order in which they appear, so that a later arrow never moves an earlier one. */
	readonly arrows: readonly Arrow[];
	readonly tags: readonly Tag[];
}

export interface PlacedArrow extends Arrow {
	/** Ends before the receiver if the message has not arrived. */
	readonly points: readonly Point[];
}

export interface PlacedLabel {
	readonly lines: readonly string[];
	readonly box: Box;
	readonly owner: PlacedArrow | Tag;
	/** The nearest point of its arrow or node. */
	readonly target: Point;
}

export interface WalkthroughLayout {
	readonly arrows: readonly PlacedArrow[];
	readonly labels: readonly PlacedLabel[];
}

/** Room for a timer's dial before its label. */
export const dialWidthEm = 1.7;
export const labelLineEm = 1.2;
const lineCharsMax = 22;
const curveSteps = 24;
/** Each arrow bends to its right, so a reply does not cover its request. */
const bendStepPx = 16;
const bendFactors = [1, 2, 3.5, 5, 7, -2, -3.5, -5, -7];
const lessonRouting: Routing = {
	bendsPx: (_, count) => bendFactors.map((factor) => bendStepPx * (factor + Math.sign(factor) * count)),
	clearancePx: 0,
	lengthPxMin: 0,
	mayEndAtNames: true,
};
/** A text that begins this close to a node is its name or caption. */
const nameGapPxMax = 16;
const centredPxMax = 3;
/** An arrow that ends at a name must still be this long. */
const shortenedPxMin = 70;
/** Less than the cost of a wider bend. */
const endAtNameCost = 0.25;
/** Leaves room for the rings around a node. */
const nodeGapPx = 9;
const wallGapPx = 12;
const drawnRatios: { readonly [state in Arrow["state"]]: number } = { inTransit: 0.6, lost: 0.8, delivered: 1 };
/** The scissors of a cut link are near its middle. */
const cutOffRatio = 0.33;
/** If more arrows have the same label, one of them shows it. */
const repeatedLabelsMax = 4;
const labelRatios = [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2];
/** In multiples of the label's size, the nearest first. */
const labelOffsets = [
	[0, 0],
	[0, -0.7],
	[0, 0.7],
	[-0.55, 0],
	[0.55, 0],
	[0, -1.5],
	[0, 1.5],
	[0, -2.2],
	[0, 2.2],
] as const;
/** The cost of a label on a line, as an area. */
const crossingCost = 60;
/** A label that covers more of an arrow than this ratio hides it. */
const coveredArrowRatioMax = 0.55;

const coveredAreaCost = 40;
const rankCost = 12;

function curve(from: Box, to: Box, bendPx: number): readonly Point[] {
	const [start, end] = [centreOf(from), centreOf(to)];
	const control = offsetFromLine(start, end, interpolate(start, end, 0.5), 2 * bendPx);
	const ratioInside = (box: Box, half: readonly [number, number]): number => {
		const inside = curvePoints([start, control, end], curveSteps, half).filter((point) =>
			contains(inflate(box, nodeGapPx), point),
		);
		return Math.min(0.45, inside.length / curveSteps / 2);
	};
	return curvePoints([start, control, end], curveSteps, [ratioInside(from, [0, 0.5]), 1 - ratioInside(to, [0.5, 1])]);
}

/** A message to the node itself is a small arc above it. */
function loop(box: Box): readonly Point[] {
	const { x } = centreOf(box);
	const end = (side: number): Point => ({ x: x + side * bendStepPx, y: box.top });
	return curvePoints([end(-1), { x, y: box.top - 3 * bendStepPx }, end(1)], curveSteps);
}

function cheapest<Item>(items: readonly Item[], costOf: (item: Item) => number): Item {
	const costs = items.map(costOf);
	return required(items[costs.indexOf(Math.min(...costs))], "the cheapest choice");
}

/** A lost message ends before the first wall on its way, with room for its cross. */
function drawnPart(path: readonly Point[], { state, isCutOff }: Arrow, walls: readonly Polygon[]): readonly Point[] {
	const isBeyondWall = (point: Point): boolean =>
		walls.some((wall) => isInside(wall, point) !== isInside(wall, startOf(path)));
	const atWall = state === "lost" ? path.findIndex(isBeyondWall) : -1;
	const ratio = isCutOff ? cutOffRatio : drawnRatios[state];
	if (atWall < 0) return path.slice(0, Math.round(curveSteps * ratio) + 1);
	const [before, beyond] = [required(path[atWall - 1], "a point"), required(path[atWall], "a point")];
	const wall = curvePoints([before, interpolate(before, beyond, 0.5), beyond], curveSteps).find(isBeyondWall) ?? beyond;
	const clear = path.slice(0, atWall).filter((point) => distance(point, wall) > wallGapPx + 1);
	const last = clear.at(-1);
	return last === undefined ? path.slice(0, 2) : [...clear, interpolate(wall, last, wallGapPx / distance(wall, last))];
}

/** The far end of the texts to the right of a node; none if it has no such texts. */
function endOfNames(node: Box, obstacles: readonly Box[]): readonly Box[] {
	const names = obstacles.filter(
		({ left, top, bottom }) => Math.abs(left - node.right) <= nameGapPxMax && top < node.bottom && bottom > node.top,
	);
	const whole = boundingBox(names);
	return whole === undefined ? [] : [{ ...node, left: whole.right - nameGapPxMax, right: whole.right }];
}

/** The name that is centred below a node, if any. */
function nameBelow(node: Box, obstacles: readonly Box[]): readonly Box[] {
	return obstacles.filter(
		(text) =>
			Math.abs(text.top - node.bottom) <= nameGapPxMax && Math.abs(centreOf(text).x - centreOf(node).x) <= centredPxMax,
	);
}

/** Leaves out the arrows of nodes that are not drawn. */
export function placeArrows<Given extends Arrow>(
	{ size, nodes, obstacles, walls }: Backdrop,
	arrows: readonly Given[],
	{ bendsPx, clearancePx, lengthPxMin, mayEndAtNames }: Routing = lessonRouting,
): readonly (Given & PlacedArrow)[] {
	const { width, height } = size;
	const countsByPair = new Map<string, number>();
	const taken: Point[] = [];
	const endsOf = (node: Box): readonly Box[] =>
		mayEndAtNames ? [node, ...endOfNames(node, obstacles), ...nameBelow(node, obstacles)] : [node];
	return arrows.flatMap((arrow) => {
		const from = nodes.get(arrow.from);
		const to = nodes.get(arrow.to);
		if (from === undefined || to === undefined) return [];
		const pair = `${arrow.from} ${arrow.to}`;
		const count = countsByPair.get(pair) ?? 0;
		countsByPair.set(pair, count + 1);
		const symbols = [...nodes.values()].filter((box) => box !== from && box !== to);
		const costOf = (path: readonly Point[]): number =>
			symbols.filter((box) => polylineCrosses(path, inflate(box, nodeGapPx))).length * 3 +
			obstacles.filter((box) => polylineCrosses(path, box)).length * 0.7 +
			path.filter((point) => obstacles.some((box) => contains(box, point))).length * 0.2 +
			path.filter((point) => taken.some((other) => distance(point, other) < clearancePx)).length * 0.15 +
			Math.max(0, lengthPxMin - polylineLength(path)) * 0.1 +
			path.filter(({ x, y }) => x < 0 || y < 0 || x > width || y > height).length * 4;
		const target = arrow.endsAt ?? to;
		const ends = endsOf(from).flatMap((start) => endsOf(target).map((end) => ({ start, end })));
		const options = ends.flatMap(({ start, end }) =>
			bendsPx(arrow, count).flatMap((bendPx, rank) => {
				const path = curve(start, end, bendPx);
				const nameCount = Number(start !== from) + Number(end !== target);
				const isStub = nameCount > 0 && polylineLength(path) < shortenedPxMin;
				return isStub ? [] : { path, ownCost: rank * 0.3 + nameCount * endAtNameCost };
			}),
		);
		const path = from === to ? loop(from) : cheapest(options, ({ path, ownCost }) => costOf(path) + ownCost).path;
		const points = arrow.endsAt === undefined ? drawnPart(path, arrow, walls) : path;
		if (clearancePx > 0) taken.push(...points);
		return [{ ...arrow, points }];
	});
}

/** On the arrow, or else just beside it. */
function centresAlong(points: readonly Point[], { width, height }: Size): readonly Point[] {
	return labelOffsets.flatMap(([widths, heights]) =>
		labelRatios
			.map((ratio) => pointAlong(points, ratio))
			.map(({ x, y }) => ({ x: x + widths * width, y: y + heights * height })),
	);
}

function centresAround(node: Box, { width, height }: Size): readonly Point[] {
	const { left, top, right, bottom } = inflate(node, nodeGapPx + 4);
	const { x, y } = centreOf(node);
	const inRow = (rowY: number): readonly Point[] =>
		[0, -0.5, 0.5].map((widths) => ({ x: x + widths * width, y: rowY }));
	const beside = [0, -height, height].flatMap((offsetPx) =>
		[right + width / 2, left - width / 2].map((sideX) => ({ x: sideX, y: y + offsetPx })),
	);
	return [...inRow(top - height / 2), ...beside, ...inRow(bottom + height / 2)];
}

/** Whether a label would cover the arrow's tip, or most of its line. */
function hides(box: Box, { points }: PlacedArrow): boolean {
	const coveredCount = points.filter((point) => contains(box, point)).length;
	return polylineCrosses(points.slice(-2), inflate(box, 6)) || coveredCount > points.length * coveredArrowRatioMax;
}

const isTimer = (owner: PlacedArrow | Tag): boolean => "timerRatio" in owner && owner.timerRatio !== null;

/** Breaks a long label at the space that is nearest to its middle, preferably after a comma, and not inside a list. */
export function wrapLabel(label: string): readonly string[] {
	const spaces = [...label.matchAll(/ (?![^[]*\])/g)].map(({ index }) => index);
	if (label.length <= lineCharsMax || spaces.length === 0) return [label];
	const at = cheapest(
		spaces,
		(index) => Math.abs(index - label.length / 2) - (/[,:;.]/.test(label[index - 1] ?? "") ? 5 : 0),
	);
	return [label.slice(0, at), label.slice(at + 1)];
}

function labelSize(lines: readonly string[], fontPx: number, hasDial: boolean): Size {
	return {
		width: Math.max(...lines.map((line) => estimateWidth(line, fontPx))) + fontPx * (hasDial ? 1 + dialWidthEm : 1),
		height: fontPx * Math.max(hasDial ? 2.2 : 0, lines.length * labelLineEm + 0.4),
	};
}

export function layOutWalkthrough(backdrop: Backdrop, scene: WalkthroughScene): WalkthroughLayout {
	const arrows = placeArrows(backdrop, scene.arrows);
	const current = arrows.filter(({ isEarlier }) => !isEarlier);
	const board = new Board([...backdrop.nodes.values(), ...backdrop.obstacles], 2);
	const labels: PlacedLabel[] = [];
	const place = (
		owner: PlacedArrow | Tag,
		centresFor: (size: Size) => readonly Point[],
		targetOf: (centre: Point) => Point,
	): void => {
		const lines = wrapLabel(owner.label);
		const size = labelSize(lines, backdrop.fontPx, isTimer(owner));
		const candidateAt = (centre: Point, rank: number): Candidate => ({
			box: keepInside(boxAround(centre, size), backdrop.size),
			cost: rank * rankCost,
		});
		const costs: Costs<Candidate> = {
			ofCovering: (coveredPx2) => coveredPx2 * coveredAreaCost,
			ofSurroundings: ({ box }) => {
				const crossings = current.filter((arrow) => arrow !== owner && polylineCrosses(arrow.points, box)).length;
				const hidden = current.filter((arrow) => hides(box, arrow)).length;
				const leader = [centreOf(box), targetOf(centreOf(box))];
				const struck = labels.filter((label) => polylineCrosses(leader, label.box)).length;
				return (crossings + (hidden + struck) * 30) * crossingCost;
			},
		};
		const near = board.findCheapest(centresFor(size).map(candidateAt), costs);
		const isInTheWay = !board.isFree(near.box) || current.some((arrow) => hides(near.box, arrow));
		const isRepeated = "state" in owner && labels.some((label) => label.owner.label === owner.label);
		if (isRepeated && isInTheWay) return;
		const anywhere = isInTheWay ? gridOver(backdrop.size) : [];
		const far = anywhere.map((centre) => candidateAt(centre, distance(centre, targetOf(centre))));
		const { box } = board.findCheapest([near, ...far], costs);
		board.take(box);
		labels.push({ lines, box, owner, target: targetOf(centreOf(box)) });
	};
	for (const tag of scene.tags) {
		const node = backdrop.nodes.get(tag.node);
		if (node === undefined || (tag.label === "" && !isTimer(tag))) continue;
		place(
			tag,
			(size) => centresAround(node, size),
			(centre) => nearestIn(node, centre),
		);
	}
	for (const arrow of current) {
		const alike = current.filter(({ label }) => label === arrow.label);
		if (arrow.label === "" || (alike.length > repeatedLabelsMax && alike[0] !== arrow)) continue;
		const middle = labelRatios.map((ratio) => pointAlong(arrow.points, ratio));
		place(
			arrow,
			(size) => centresAlong(arrow.points, size),
			(centre) => cheapest(middle, (point) => distance(point, centre)),
		);
	}
	return { arrows, labels };
}
