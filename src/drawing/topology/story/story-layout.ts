/** Places a story's arrows, numbers, labels and bubbles on a drawing, so that none covers anything else. Pure. */

import { required } from "../../../shared/errors.ts";
import { groupBy } from "../../../shared/group-by.ts";
import type { StoryReason } from "../../../shared/story/story.ts";
import { Board, gridOver } from "../../geometry/board.ts";
import {
	type Box,
	boxAround,
	boxOfPoints,
	centreOf,
	inflate,
	keepInside,
	nearestIn,
	overlapArea,
	polylineCrosses,
	reachAcross,
	type Size,
} from "../../geometry/boxes.ts";
import { distance, endOf, interpolate, offsetFromLine, type Point, pointAlong } from "../../geometry/points.ts";
import { widestWordPx, wrapWords } from "../../text/fit.ts";
import { estimateWidth, fonts, measureIn } from "../../text/fonts.ts";
import type { ToldArrow } from "./story-scene.ts";
import {
	type Backdrop,
	dialWidthEm,
	labelLineEm,
	type PlacedArrow,
	placeArrows,
	type Routing,
	type Tag,
	wrapLabel,
} from "./walkthrough-layout.ts";

export interface StoryBackdrop extends Backdrop {
	/** Frames of groups: arrows may enter them, but texts stay outside. */
	readonly groups: readonly Box[];
	/** Frames of named nodes, which a bubble would rather not cover. */
	readonly frames: readonly Box[];
	/** What a bubble points at instead of its node, if anything. */
	standInOf(node: number): Box | undefined;
	/** Walls and faulty links, which texts avoid. */
	readonly lines: readonly (readonly Point[])[];
}

export interface StoryParts {
	readonly arrows: readonly ToldArrow[];
	readonly reasons: readonly StoryReason[];
	readonly tags: readonly Tag[];
}

export type DrawnArrow = ToldArrow & PlacedArrow;

/** A box, and the point that it is about. */
interface Spot {
	readonly box: Box;
	readonly target: Point;
}

export interface StoryText<Owner> extends Spot {
	readonly owner: Owner;
	readonly lines: readonly string[];
}

export interface Bubble extends StoryText<StoryReason> {
	readonly fontPx: number;
	/** The first lines, which are bold. */
	readonly headlineCount: number;
	/** The corners of a triangle, whose second is the target. */
	readonly tail: readonly Point[];
}

export interface StoryLayout {
	readonly arrows: readonly DrawnArrow[];
	readonly badges: readonly StoryText<DrawnArrow>[];
	readonly labels: readonly StoryText<DrawnArrow>[];
	readonly bubbles: readonly Bubble[];
	readonly tags: readonly StoryText<Tag>[];
}

export const bubbleEm = { padding: 0.7, line: 1.3 };
const badgeEm = 1.55;
const bubbleWidthsEm = [19, 14, 10, 27];
/** The forms of a bubble, the preferred first. Its font is given in multiples of that of the labels. */
const bubbleForms = [1.15, 1, 0.88].flatMap((fontRatio) => bubbleWidthsEm.map((widthEm) => ({ fontRatio, widthEm })));
const bubbleFontPxMin = 13;
const tailPx = 24;
const tailHalfWidthPx = 11;
/** The room of a tail is kept as this many boxes. */
const tailSliceCount = 4;
/** A tag is at most this far from its node, and by the margin nearer to it than to any other. */
const tagGapPxMax = 70;
const tagMarginPx = 12;
/** The window has its controls in the lower corners. */
const bottomMarginPx = 10;
/** A pointer may touch its own target. */
const pointerGapPx = 3;
const bendStepPx = 20;
const bendFactors = [1, 2, 3, 4.5, 6, -1.5, -3, -4.5, -6];
const ratiosAlong = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82];
const tipSize: Size = { width: 16, height: 16 };
/** In pixels of distance from the best place. */
const costs = {
	covering: 2_000,
	coveredPx2: 2,
	away: 70,
	line: 200,
	lineUnderBubble: 500,
	pointerOverBox: 300,
	ratio: 3,
	form: 14,
};

/** An arrow that is alone between its nodes is straight. The others bend to their right, each more than the last. */
function routingOf(arrows: readonly ToldArrow[]): Routing {
	return {
		clearancePx: 10,
		lengthPxMin: 60,
		bendsPx: ({ from, to }, count) => {
			const between = arrows.filter((arrow) => [from, to].every((node) => arrow.from === node || arrow.to === node));
			const bendsPx = bendFactors.map((factor) => bendStepPx * (factor + Math.sign(factor) * count * 1.5));
			return between.length === 1 ? [0, ...bendsPx] : bendsPx;
		},
	};
}

interface Candidate extends Spot {
	/** Apart from what it covers. */
	readonly cost: number;
	/** For a bubble: the padding of its text, which its tail keeps from its corners. */
	readonly paddingPx?: number;
}

/** From the side of the bubble that faces the node, just inside its border. */
function tailOf({ box, target }: Spot, paddingPx: number): readonly [Point, Point, Point] {
	const edge = nearestIn(inflate(box, -1.5), target);
	const middle = nearestIn(inflate(box, -paddingPx - tailHalfWidthPx / 2), target);
	const isUpright = Math.abs(target.y - edge.y) >= Math.abs(target.x - edge.x);
	const corner = (offsetPx: number): Point =>
		isUpright ? { x: middle.x + offsetPx, y: edge.y } : { x: edge.x, y: middle.y + offsetPx };
	return [corner(-tailHalfWidthPx), target, corner(tailHalfWidthPx)];
}

/** Boxes that together cover a bubble's tail. None for any other text. */
function tailBoxesOf(candidate: Candidate): readonly Box[] {
	if (candidate.paddingPx === undefined) return [];
	const [first, tip, last] = tailOf(candidate, candidate.paddingPx);
	return Array.from({ length: tailSliceCount }, (_, slice) => {
		const corners = [slice, slice + 1].flatMap((end) =>
			[first, last].map((base) => interpolate(base, tip, end / tailSliceCount)),
		);
		return boxOfPoints(corners);
	});
}

/** From a text to just before its target. */
function pointerOf({ box, target }: Spot): readonly Point[] {
	const base = nearestIn(box, target);
	return [base, interpolate(target, base, pointerGapPx / Math.max(pointerGapPx, distance(base, target)))];
}

/** A board that also knows the lines of a story, and the tails of its bubbles. */
class StoryBoard {
	readonly #size: Size;
	readonly #board: Board;
	/** The taken boxes that have a text. */
	readonly #texts: Box[];
	readonly #lines: (readonly Point[])[];

	constructor({ size, nodes, obstacles, groups, lines }: StoryBackdrop, arrows: readonly DrawnArrow[]) {
		const tips = arrows.map(({ points }) => boxAround(endOf(points), tipSize));
		this.#size = { ...size, height: size.height - bottomMarginPx };
		const symbols = [...nodes.values()].map((box) => inflate(box, 4));
		this.#board = new Board([...symbols, ...obstacles, ...groups, ...tips], 1);
		this.#texts = [...obstacles];
		this.#lines = [...lines, ...arrows.map(({ points }) => points)];
	}

	/** Everywhere in the drawing, at a cost that grows as the gap to `goal` differs from `gapPx`. */
	around(goal: Box, size: Size, gapPx: number): readonly Candidate[] {
		const middle = centreOf(goal);
		return gridOver(this.#size).map((centre) => {
			const box = keepInside(boxAround(centre, size), this.#size);
			const target = nearestIn(goal, nearestIn(box, middle));
			const excessPx = distance(nearestIn(box, target), target) - gapPx;
			return { box, target, cost: Math.max(excessPx, -excessPx * 4) + distance(centreOf(box), middle) * 0.1 };
		});
	}

	/** Boxes that are centred on the arrow, or with `gapPx` stand on either side of it. */
	along({ points }: DrawnArrow, size: Size, gapPx?: number): readonly Candidate[] {
		return ratiosAlong.flatMap((ratio, rank) => {
			const [target, ahead] = [pointAlong(points, ratio), pointAlong(points, ratio + 0.02)];
			const reachPx = reachAcross(target, ahead, size);
			const offsetsPx = gapPx === undefined ? [0] : [reachPx + gapPx, -reachPx - gapPx];
			return offsetsPx.map((offsetPx, side) => ({
				box: keepInside(boxAround(offsetFromLine(target, ahead, target, offsetPx), size), this.#size),
				target,
				cost: (rank + side * 2) * costs.ratio + (gapPx ?? 0),
			}));
		});
	}

	isFree(box: Box): boolean {
		return this.#board.isFree(box);
	}

	/** Takes the cheapest place. @param ownLine may run under it */
	take<Chosen extends Candidate>(candidates: readonly Chosen[], lineCost: number, ownLine?: readonly Point[]): Chosen {
		const chosen = this.#board.findCheapest(candidates, {
			ofCovering: (coveredPx2) => (coveredPx2 > 0 ? costs.covering + coveredPx2 * costs.coveredPx2 : 0),
			ofSurroundings: (candidate, budget) => {
				const lines = this.#lines.filter((line) => line !== ownLine && polylineCrosses(line, candidate.box));
				const cost = this.#board.countCrossedBy(pointerOf(candidate)) * costs.pointerOverBox + lines.length * lineCost;
				return cost < budget && this.#coversText(tailBoxesOf(candidate)) ? cost + costs.covering : cost;
			},
		});
		const { box, target } = chosen;
		this.#board.take(box, ...tailBoxesOf(chosen));
		this.#texts.push(box);
		this.#lines.push([nearestIn(box, target), target]);
		return chosen;
	}

	#coversText(boxes: readonly Box[]): boolean {
		return boxes.some((box) => this.#texts.some((text) => overlapArea(box, text) > 0));
	}
}

/** For a text that has no room beside its arrow. A line then joins them. */
function awayFrom(board: StoryBoard, { points }: DrawnArrow, size: Size): readonly Candidate[] {
	const middle = boxAround(pointAlong(points, 0.5), { width: 0, height: 0 });
	return board.around(middle, size, 0).map((candidate) => ({ ...candidate, cost: candidate.cost * 2 + costs.away }));
}

const textSize = (lines: readonly string[], fontPx: number): Size => ({
	width: Math.max(...lines.map((line) => estimateWidth(line, fontPx))) + 2,
	height: lines.length * fontPx * labelLineEm,
});

/** Arrows that share one label: a fan-out, or three and more tries with the same message. */
function labelGroups(arrows: readonly DrawnArrow[]): readonly (readonly DrawnArrow[])[] {
	const labelled = arrows.filter(({ label }) => label !== "");
	return groupBy(labelled, ({ from, label, strand, kind }) => `${from} ${strand} ${kind} ${label}`).flatMap((alike) => {
		const steps = groupBy(alike, ({ step }) => step);
		return steps.length >= 3 ? steps.slice(0, 1) : steps;
	});
}

/** A word such as a node's name widens a narrow bubble, and is broken only if it exceeds the widest. */
function bubbleLines(text: string, widthEm: number): readonly string[] {
	const measure = measureIn(fonts.drawing.bold, 1);
	const wordEm = Math.min(widestWordPx(text, measure), Math.max(...bubbleWidthsEm));
	return wrapWords(text, Math.max(widthEm, wordEm), measure);
}

function placeBubble(board: StoryBoard, owner: StoryReason, node: Box, backdrop: StoryBackdrop): Bubble {
	const frameCost = (box: Box): number =>
		backdrop.frames.some((frame) => overlapArea(frame, box) > 0) ? costs.line : 0;
	const candidates = bubbleForms.flatMap(({ fontRatio, widthEm }, rank) => {
		const fontPx = Math.max(bubbleFontPxMin, backdrop.fontPx * fontRatio);
		const [headline, detail] = [bubbleLines(owner.headline, widthEm), bubbleLines(owner.detail, widthEm)];
		const lines = [...headline, ...detail];
		const widthsPx = lines.map((line, row) =>
			estimateWidth(line, fontPx, row < headline.length ? fonts.drawing.bold : fonts.drawing.regular),
		);
		const size = {
			width: Math.max(...widthsPx) + fontPx * bubbleEm.padding * 2,
			height: fontPx * (lines.length * bubbleEm.line + bubbleEm.padding * 1.4),
		};
		const form = { owner, lines, fontPx, headlineCount: headline.length };
		const paddingPx = fontPx * bubbleEm.padding;
		return board
			.around(inflate(node, 3), size, tailPx)
			.map((spot) => ({ ...spot, form, paddingPx, cost: spot.cost + rank * costs.form + frameCost(spot.box) }));
	});
	const { box, target, form, paddingPx } = board.take(candidates, costs.lineUnderBubble);
	return { ...form, box, target, tail: tailOf({ box, target }, paddingPx) };
}

function gapBetween(a: Box, b: Box): number {
	const point = nearestIn(a, centreOf(b));
	return distance(point, nearestIn(b, point));
}

/** A note or a timer that would stand at another node is left out. A name in a collapsed group has a pointer. */
function placeTag(board: StoryBoard, owner: Tag, { fontPx, nodes, groups }: StoryBackdrop): StoryText<Tag> | undefined {
	const node = nodes.get(owner.node);
	if (node === undefined) return undefined;
	const isInGroup = groups.some((group) => overlapArea(group, node) > 0);
	const others = [...nodes.values()].filter((other) => other !== node);
	const isAtNode = (box: Box): boolean =>
		gapBetween(box, node) <= tagGapPxMax &&
		others.every((other) => gapBetween(box, other) > gapBetween(box, node) + tagMarginPx);
	const dialPx = owner.timerRatio === null ? 0 : fontPx * dialWidthEm;
	const candidates = [[owner.label], wrapLabel(owner.label)].flatMap((lines, rank) => {
		const { width, height } = textSize(lines, fontPx);
		return board
			.around(node, { width: width + dialPx, height }, 0)
			.filter(({ box }) => isInGroup || (isAtNode(box) && board.isFree(box)))
			.map((spot) => ({ ...spot, lines, cost: spot.cost + rank * costs.form }));
	});
	return candidates.length === 0 ? undefined : { ...board.take(candidates, costs.line), owner };
}

export function layOutStory(backdrop: StoryBackdrop, parts: StoryParts): StoryLayout {
	const { fontPx, nodes } = backdrop;
	const arrows = placeArrows(backdrop, parts.arrows, routingOf(parts.arrows));
	const board = new StoryBoard(backdrop, arrows);
	const badgeSize = { width: fontPx * badgeEm, height: fontPx * badgeEm };
	const badges = arrows
		.filter(({ number }) => number !== null)
		.map((owner) => {
			const candidates = [...board.along(owner, badgeSize), ...awayFrom(board, owner, badgeSize)];
			return { ...board.take(candidates, costs.away / 2, owner.points), owner, lines: [String(owner.number)] };
		});
	const labels = labelGroups(arrows).map((group) => {
		const first = required(group[0], "the arrow of a label");
		const lines = wrapLabel(first.label);
		const size = textSize(lines, fontPx);
		const beside = group.flatMap((owner) =>
			[3, badgeSize.width / 2 + 2]
				.flatMap((gapPx) => board.along(owner, size, gapPx))
				.map((spot) => ({ ...spot, owner })),
		);
		const away = awayFrom(board, first, size).map((spot) => ({ ...spot, owner: first }));
		return { ...board.take([...beside, ...away], costs.line), lines };
	});
	const bubbles = parts.reasons.flatMap((reason) => {
		const node = backdrop.standInOf(reason.node) ?? nodes.get(reason.node);
		return node === undefined ? [] : [placeBubble(board, reason, node, backdrop)];
	});
	const tags = parts.tags.flatMap((owner) => placeTag(board, owner, backdrop) ?? []);
	return { arrows, badges, labels, bubbles, tags };
}
