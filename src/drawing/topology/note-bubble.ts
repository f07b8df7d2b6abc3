/** The bubble that shows a note over the cluster while a session is watched. Any surface can paint it. Pure. */

import { required } from "../../shared/errors.ts";
import { areaOf, type Box, centreOf, inflate, overlapArea, type Size, segmentCrosses } from "../geometry/boxes.ts";
import type { Point } from "../geometry/points.ts";
import type { DrawingPalette } from "../palette.ts";
import { measureOn, type Surface, toStroke } from "../surface.ts";
import { isRightToLeft } from "../text/direction.ts";
import { wrapWords } from "../text/fit.ts";

export interface BubbleInput {
	/** "Note 3 of 4" */
	readonly heading: string;
	readonly text: string;
	/** Violet marks a user's words. Quorate's own findings have the colour of the text. */
	readonly isUsers: boolean;
	/** The size of the drawing. All boxes are in its coordinates. */
	readonly canvas: Size;
	/** The symbol that the tail points at. Without one there is no tail. */
	readonly target: Box | undefined;
	/** What the bubble should not cover. */
	readonly obstacles: readonly Box[];
}

export interface Bubble extends Pick<BubbleInput, "heading" | "isUsers"> {
	readonly box: Box;
	readonly lines: readonly string[];
	readonly sizePx: number;
	readonly isRightToLeft: boolean;
	/** Two points on the edge of the box, with the tip between them. */
	readonly tail: readonly [Point, Point, Point] | undefined;
}

/** The preferred one first. */
const shapes = [
	{ widthPx: 370, sizePx: 21 },
	{ widthPx: 280, sizePx: 19 },
	{ widthPx: 480, sizePx: 18 },
	{ widthPx: 220, sizePx: 16 },
	{ widthPx: 420, sizePx: 15 },
] as const;
const marginPx = 8;
export const bubblePaddingPx = 16;
const cornerPx = 12;
const borderPx = 2.5;
const headingPx = 15;
const headingRowPx = 22;
const framePx = 2 * bubblePaddingPx + headingRowPx;
const lineRatio = 1.35;
const heightRatioMax = 0.6;
const tailHalfWidthPx = 11;
const tailPxMin = 16;
const gridStepCount = 24;
/** In square pixels of covered content. */
const costs = { perShape: 350, perDistancePx: 5, crossing: 500, shortened: 1e6, onTarget: 1e7 };

const clamp = (value: number, min: number, max: number): number => Math.min(Math.max(value, min), max);
const textStyleOf = (sizePx: number) => ({ sizePx, weight: 500 });

export const bubbleHeightPx = (lineCount: number, sizePx: number): number =>
	framePx + (lineCount - 1) * sizePx * lineRatio + sizePx;

/** Leaves the side of the box that faces the target, and ends at the target's edge. */
function tailOf(box: Box, target: Box): NonNullable<Bubble["tail"]> {
	const centre = centreOf(target);
	const insetPx = cornerPx + tailHalfWidthPx;
	const gapX = Math.max(target.left - box.right, box.left - target.right);
	const gapY = Math.max(target.top - box.bottom, box.top - target.bottom);
	if (gapY >= gapX) {
		const x = clamp(centre.x, box.left + insetPx, box.right - insetPx);
		const [y, tipY] = centre.y > box.bottom ? [box.bottom, target.top] : [box.top, target.bottom];
		return [
			{ x: x - tailHalfWidthPx, y },
			{ x: clamp(x, target.left, target.right), y: tipY },
			{ x: x + tailHalfWidthPx, y },
		];
	}
	const y = clamp(centre.y, box.top + insetPx, box.bottom - insetPx);
	const [x, tipX] = centre.x > box.right ? [box.right, target.left] : [box.left, target.right];
	return [
		{ x, y: y - tailHalfWidthPx },
		{ x: tipX, y: clamp(y, target.top, target.bottom) },
		{ x, y: y + tailHalfWidthPx },
	];
}

function costOf(box: Box, { target, obstacles }: BubbleInput): number {
	const covered = obstacles.reduce((sum, obstacle) => sum + overlapArea(box, obstacle), 0);
	if (target === undefined) return covered + box.top * costs.perDistancePx;
	if (overlapArea(box, inflate(target, tailPxMin)) > 0) return covered + costs.onTarget;
	const [base, tip] = tailOf(box, target);
	const crossed = obstacles.filter((obstacle) => segmentCrosses(base, tip, obstacle));
	const distancePx = Math.abs(tip.x - base.x) + Math.abs(tip.y - base.y);
	return covered + distancePx * costs.perDistancePx + crossed.length * costs.crossing;
}

function* placesFor({ width, height }: Size, canvas: Size): Generator<Box> {
	const offsetsIn = (roomPx: number): readonly number[] =>
		Array.from({ length: gridStepCount + 1 }, (_, step) => marginPx + (Math.max(0, roomPx) * step) / gridStepCount);
	for (const top of offsetsIn(canvas.height - height - 2 * marginPx))
		for (const left of offsetsIn(canvas.width - width - 2 * marginPx).toReversed())
			yield { left, top, right: left + width, bottom: top + height };
}

/** Chooses the shape and the place that cover the least. A text that fits in no shape is shortened. */
export function layOutBubble(surface: Pick<Surface, "widthOf">, input: BubbleInput): Bubble {
	const { heading, text, isUsers, canvas, target } = input;
	const headingWidthPx = surface.widthOf(heading, { sizePx: headingPx, weight: 700 });
	let best: (Pick<Bubble, "box" | "lines" | "sizePx"> & { readonly cost: number }) | undefined;
	for (const [rank, { widthPx, sizePx }] of shapes.entries()) {
		const measure = measureOn(surface, textStyleOf(sizePx));
		const linesMax = Math.max(1, Math.floor((canvas.height * heightRatioMax - framePx) / (sizePx * lineRatio)));
		const roomPx = Math.min(widthPx, canvas.width - 2 * marginPx) - 2 * bubblePaddingPx;
		const lines = wrapWords(text, roomPx, measure, linesMax);
		const isShortened = wrapWords(text, roomPx, measure, linesMax + 1).length > linesMax;
		const width = Math.max(headingWidthPx, ...lines.map(measure)) + 2 * bubblePaddingPx;
		const height = bubbleHeightPx(lines.length, sizePx);
		// Of the shapes that shorten the text, the one with the smallest type shows the most.
		const shapeCost = isShortened ? costs.shortened * sizePx : rank * costs.perShape;
		for (const box of placesFor({ width, height }, canvas)) {
			const cost = shapeCost + costOf(box, input);
			if (best === undefined || cost < best.cost) best = { box, lines, sizePx, cost };
		}
	}
	const { box, lines, sizePx } = required(best, "a place for the bubble");
	const tail = target === undefined || overlapArea(box, target) > 0 ? undefined : tailOf(box, target);
	return { heading, isUsers, box, lines, sizePx, tail, isRightToLeft: isRightToLeft(text) };
}

export function paintBubble(surface: Surface, bubble: Bubble, palette: DrawingPalette): void {
	const { box, tail, lines, sizePx } = bubble;
	const colour = bubble.isUsers ? palette.accent : palette.soft;
	surface.rect(areaOf(box, cornerPx), { fill: palette.raised, stroke: colour, widthPx: borderPx });
	if (tail !== undefined) {
		const [from, , to] = tail;
		const outline = [toStroke(tail)];
		surface.lines([[from.x, from.y, to.x, to.y]], { stroke: palette.raised, widthPx: borderPx + 1 });
		surface.lines(outline, { fill: palette.raised, stroke: colour, widthPx: borderPx });
	}
	const top = box.top + bubblePaddingPx;
	const headingY = top + headingPx * 0.7;
	surface.text(bubble.heading, {
		x: box.left + bubblePaddingPx,
		y: headingY,
		sizePx: headingPx,
		weight: 700,
		fill: colour,
	});
	const place = bubble.isRightToLeft
		? ({ x: box.right - bubblePaddingPx, anchor: "end" } as const)
		: ({ x: box.left + bubblePaddingPx, anchor: "start" } as const);
	for (const [row, line] of lines.entries()) {
		// A surface writes from left to right, unless an isolate says otherwise.
		const directed = bubble.isRightToLeft ? `\u2067${line}\u2069` : line;
		const y = top + headingRowPx + sizePx * (0.8 + row * lineRatio);
		surface.text(directed, { ...textStyleOf(sizePx), ...place, y, fill: palette.ink });
	}
}
