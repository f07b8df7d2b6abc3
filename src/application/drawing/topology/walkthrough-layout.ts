/** Places the arrows and labels of a lesson's walkthrough on a topology's layout. Pure. */
import { type Box, boundingBox, boxAround, inflate, overlapArea, polylineCrosses, type Size } from "../boxes.ts";
import { distance, interpolate, offsetFromLine, type Point, pointAlong } from "../message-path.ts";
import { estimateWidth, notePx } from "./item-sizes.ts";
import { type PlacedVertex, type TopologyLayout, toUnit } from "./topology-layout.ts";

export interface Arrow {
	readonly from: number;
	readonly to: number;
	readonly label: string;
	readonly isReply: boolean;
	readonly state: "inTransit" | "delivered" | "lost";
	/** Of an earlier sentence: drawn faintly, and without its label. */
	readonly isEarlier: boolean;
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
}

export interface WalkthroughLayout {
	readonly arrows: readonly PlacedArrow[];
	readonly labels: readonly PlacedLabel[];
	readonly fontPx: number;
}

/** Room for a timer's dial before its label. */
export const dialWidthEm = 1.7;
export const labelLineEm = 1.2;
const lineCharsMax = 22;
const spreadMarginPx = 24;
const curveSteps = 24;
/** Each arrow bends to its right, so a reply does not cover its request. */
const bendStepPx = 16;
const bendFactors = [1, 2, 3.5, 5, 7, -2, -3.5, -5, -7];
/** Leaves room for the rings around a node. */
const nodeGapPx = 9;
const drawnRatios: { readonly [state in Arrow["state"]]: number } = { inTransit: 0.6, lost: 0.8, delivered: 1 };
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

const symbolBox = (vertex: PlacedVertex): Box =>
	boxAround(vertex, { width: vertex.radius * 2.3, height: vertex.radius * 2.3 });

/** Points of a quadratic curve between two of its ratios. */
function sample(from: Point, control: Point, to: Point, [start, end]: readonly [number, number]): readonly Point[] {
	return Array.from({ length: curveSteps + 1 }, (_, step) => {
		const ratio = start + ((end - start) * step) / curveSteps;
		return interpolate(interpolate(from, control, ratio), interpolate(control, to, ratio), ratio);
	});
}

function curve(from: PlacedVertex, to: PlacedVertex, bendPx: number): readonly Point[] {
	const control = offsetFromLine(from, to, interpolate(from, to, 0.5), 2 * bendPx);
	const length = Math.max(1, distance(from, control) + distance(control, to));
	const start = Math.min(0.4, (from.radius * 1.15 + nodeGapPx) / length);
	const end = 1 - Math.min(0.4, (to.radius * 1.15 + nodeGapPx) / length);
	return sample(from, control, to, [start, end]);
}

/** A message to the node itself is a small arc above it. */
function loop({ x, y, radius }: PlacedVertex): readonly Point[] {
	const end = (side: number): Point => ({ x: x + side * radius * 0.7, y: y - radius * 1.2 });
	return sample(end(-1), { x, y: y - radius * 3 }, end(1), [0, 1]);
}

function cheapest<Item>(items: readonly Item[], costOf: (item: Item) => number): Item {
	const costs = items.map(costOf);
	return items[costs.indexOf(Math.min(...costs))] as Item;
}

function placeArrows(layout: TopologyLayout, arrows: readonly Arrow[]): readonly PlacedArrow[] {
	const { width, height } = layout.size;
	const vertices = layout.vertices.filter((vertex) => vertex !== undefined);
	const countsByPair = new Map<string, number>();
	return arrows.flatMap((arrow) => {
		const from = layout.vertices[arrow.from];
		const to = layout.vertices[arrow.to];
		if (from === undefined || to === undefined) return [];
		const pair = `${arrow.from} ${arrow.to}`;
		const count = countsByPair.get(pair) ?? 0;
		countsByPair.set(pair, count + 1);
		const symbols = vertices.filter((vertex) => vertex !== from && vertex !== to).map(symbolBox);
		const costOf = (path: readonly Point[]): number =>
			symbols.filter((box) => polylineCrosses(path, box)).length * 3 +
			vertices.filter(({ label }) => polylineCrosses(path, label)).length * 0.4 +
			path.filter(({ x, y }) => x < 0 || y < 0 || x > width || y > height).length * 4;
		const options = bendFactors.map((factor, rank) => ({
			rank,
			path: curve(from, to, bendStepPx * (factor + Math.sign(factor) * count)),
		}));
		const path = from === to ? loop(from) : cheapest(options, ({ path, rank }) => costOf(path) + rank * 0.3).path;
		return [{ ...arrow, points: path.slice(0, Math.round(curveSteps * drawnRatios[arrow.state]) + 1) }];
	});
}

function keepInside(box: Box, { width, height }: Size): Box {
	const shiftX = Math.max(0, 2 - box.left) + Math.min(0, width - 2 - box.right);
	const shiftY = Math.max(0, 2 - box.top) + Math.min(0, height - 2 - box.bottom);
	return { left: box.left + shiftX, right: box.right + shiftX, top: box.top + shiftY, bottom: box.bottom + shiftY };
}

/** On the arrow, or else just beside it. */
function centresAlong(points: readonly Point[], { width, height }: Size): readonly Point[] {
	return labelOffsets.flatMap(([widths, heights]) =>
		labelRatios
			.map((ratio) => pointAlong(points, ratio))
			.map(({ x, y }) => ({ x: x + widths * width, y: y + heights * height })),
	);
}

function centresAround({ x, y, radius, label }: PlacedVertex, { width, height }: Size): readonly Point[] {
	const gapPx = radius * 1.15 + nodeGapPx + 4;
	const above = y - gapPx - height / 2;
	const beside = gapPx + width / 2;
	return [
		...[0, -width / 2, width / 2].map((offsetPx) => ({ x: x + offsetPx, y: above })),
		...[0, -height, height].flatMap((offsetPx) => [beside, -beside].map((side) => ({ x: x + side, y: y + offsetPx }))),
		{ x, y: Math.max(y + gapPx, label.bottom + 4) + height / 2 },
		{ x, y: Math.min(above, label.top - height / 2) - height },
	];
}

const isTimer = (owner: PlacedArrow | Tag): boolean => "timerRatio" in owner && owner.timerRatio !== null;

/** Breaks a long label at the space that is nearest to its middle, preferably after a comma, and not inside a list. */
function wrapLabel(label: string): readonly string[] {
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

/** Spreads a ring of nodes over the whole canvas, which makes room for labels. */
export function spreadRing(layout: TopologyLayout): TopologyLayout {
	const { items, size, discs } = layout;
	const whole = boundingBox(items.flatMap(({ body, label }) => [body, label]));
	if (discs.length === 0 || whole === undefined) return layout;
	const stretch = (axis: "x" | "y", [startPx, endPx]: readonly [number, number], lengthPx: number) => {
		const first = Math.min(...items.map((item) => item[axis]));
		const spanPx = Math.max(1, Math.max(...items.map((item) => item[axis])) - first);
		const freePx = lengthPx - (endPx - startPx);
		const addedPx = Math.max(0, Math.min(freePx - 2 * spreadMarginPx, spanPx));
		return (px: number): number => px - startPx + (freePx - addedPx) / 2 + ((px - first) / spanPx) * addedPx;
	};
	const toX = stretch("x", [whole.left, whole.right], size.width);
	const toY = stretch("y", [whole.top, whole.bottom], size.height);
	return layout.withPinned(
		new Map(items.map(({ vertices, x, y }) => [vertices[0], toUnit({ x: toX(x), y: toY(y) }, size)])),
	);
}

export function layOutWalkthrough(layout: TopologyLayout, scene: WalkthroughScene): WalkthroughLayout {
	const fontPx = Math.max(14, notePx(layout.style));
	const arrows = placeArrows(layout, scene.arrows);
	const current = arrows.filter(({ isEarlier }) => !isEarlier);
	const obstacles = layout.vertices.flatMap((vertex) =>
		vertex === undefined ? [] : [symbolBox(vertex), vertex.label],
	);
	const labels: PlacedLabel[] = [];
	const place = (owner: PlacedArrow | Tag, centresFor: (size: Size) => readonly Point[]): void => {
		const lines = wrapLabel(owner.label);
		const size = labelSize(lines, fontPx, isTimer(owner));
		const options = centresFor(size).map((centre, rank) => {
			const box = keepInside(boxAround(centre, size), layout.size);
			const covered = obstacles.reduce((sum, obstacle) => sum + overlapArea(inflate(box, 2), obstacle), 0);
			const crossings = current.filter((arrow) => arrow !== owner && polylineCrosses(arrow.points, box)).length;
			const tips = current.filter(({ points }) => polylineCrosses(points.slice(-2), inflate(box, 6))).length;
			return { box, covered, cost: covered * 4 + (crossings + tips * 30) * crossingCost + rank * 12 };
		});
		const { box, covered } = cheapest(options, ({ cost }) => cost);
		const isRepeated = "state" in owner && labels.some((label) => label.owner.label === owner.label);
		if (isRepeated && covered > 0) return;
		obstacles.push(box);
		labels.push({ lines, box, owner });
	};
	for (const tag of scene.tags) {
		const vertex = layout.vertices[tag.node];
		if (vertex !== undefined && (tag.label !== "" || isTimer(tag))) place(tag, (size) => centresAround(vertex, size));
	}
	for (const arrow of current) {
		const alike = current.filter(({ label }) => label === arrow.label);
		const isShown = alike.length <= repeatedLabelsMax || alike[0] === arrow;
		if (arrow.label !== "" && isShown) place(arrow, (size) => centresAlong(arrow.points, size));
	}
	return { arrows, labels, fontPx };
}
