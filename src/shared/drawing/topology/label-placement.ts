/** Greedy label placement for nodes and links. Avoids nodes and other labels, and crosses as few lines as possible. Pure. */
import { type Box, boxAround, lengthWithin, overlapArea, type Size } from "../boxes.ts";
import { distance, interpolate, type Point } from "../message-path.ts";

export const labelSides = ["below", "right", "left", "above"] as const;
export type LabelSide = (typeof labelSides)[number];

export interface VertexCircle extends Point {
	readonly radius: number;
}

export interface Line {
	readonly from: Point;
	readonly to: Point;
}

export interface PlacedLabel {
	readonly side: LabelSide;
	readonly box: Box;
	/** Area of overlap with nodes and other labels. */
	readonly overlap: number;
	/** Total length of the lines that cross the label. */
	readonly crossedLength: number;
}

/** Base cost of each side; a drawing reads best when most labels are on the same side. */
const sideCost: { readonly [side in LabelSide]: number } = { below: 0, right: 8, left: 60, above: 90 };
const gapPx = 5;
const gapRatio = 0.2;
/** Low, because a label that a line crosses is still legible. */
const lineWeight = 1.5;
const overlapWeight = 4;
const hiddenWeight = 3;
/** How much more line length may cross a label, relative to its width, if that aligns it with the labels of its kind. */
const alignedCrossedRatio = 2.5;

export function labelBox({ x, y, radius }: VertexCircle, side: LabelSide, { width, height }: Size): Box {
	const offset = radius * 1.1 + Math.min(gapPx, radius * gapRatio);
	switch (side) {
		case "below":
			return { left: x - width / 2, right: x + width / 2, top: y + offset - 1, bottom: y + offset - 1 + height };
		case "above":
			return { left: x - width / 2, right: x + width / 2, top: y - offset - height, bottom: y - offset };
		case "right":
			return { left: x + offset + 4, right: x + offset + 4 + width, top: y - height / 2, bottom: y + height / 2 };
		case "left":
			return { left: x - offset - 4 - width, right: x - offset - 4, top: y - height / 2, bottom: y + height / 2 };
	}
}

export interface LabelPlacementInput {
	readonly circles: readonly VertexCircle[];
	/** Label size for each vertex; undefined if it has no label. */
	readonly sizes: readonly (Size | undefined)[];
	readonly lines: readonly Line[];
	/** The allowed sides for each vertex. */
	readonly sidesOf?: (index: number) => readonly LabelSide[];
	/** Vertices of the same kind have their labels on the same side where possible. */
	readonly kinds?: readonly string[];
	/** Labels prefer to stay inside this box. */
	readonly viewport?: Box | undefined;
	/** Overlays, such as buttons, that labels avoid. */
	readonly overlays?: readonly Box[] | undefined;
}

/** Places all labels. The result's `placed` has one entry per vertex. */
export function placeLabels(input: LabelPlacementInput): LabelPlacer {
	const placer = new LabelPlacer(input);
	for (let index = 0; index < input.circles.length; index++) placer.place(index, input.sizes[index]);
	placer.align();
	return placer;
}

export class LabelPlacer {
	readonly placed: (PlacedLabel | undefined)[] = [];
	readonly #input: LabelPlacementInput;
	readonly #nodeBoxes: readonly Box[];

	constructor(input: LabelPlacementInput) {
		this.#input = input;
		this.#nodeBoxes = input.circles.map(({ x, y, radius }) => boxAround({ x, y }, { width: radius * 2.04, height: radius * 2.04 }));
	}

	/** Puts a label on its cheapest side. @param size undefined removes the label */
	place(index: number, size: Size | undefined, sides: readonly LabelSide[] = this.#input.sidesOf?.(index) ?? labelSides): void {
		let best: PlacedLabel | undefined;
		let bestCost = Number.POSITIVE_INFINITY;
		for (const side of size === undefined ? [] : sides) {
			const label = this.#labelAt(index, side, size as Size);
			const cost = sideCost[side] + label.overlap * overlapWeight + label.crossedLength * lineWeight + this.#hiddenArea(label.box) * hiddenWeight;
			if (cost < bestCost) [best, bestCost] = [label, cost];
		}
		this.placed[index] = best;
	}

	/** Moves each label to the most common side of its kind, unless that is worse. */
	align(): void {
		const { kinds = [], sizes } = this.#input;
		const sideCounts = new Map<string, Map<LabelSide, number>>();
		kinds.forEach((kind, index) => {
			const side = this.placed[index]?.side;
			if (side === undefined) return;
			const sides = sideCounts.get(kind) ?? new Map<LabelSide, number>();
			sideCounts.set(kind, sides.set(side, (sides.get(side) ?? 0) + 1));
		});
		kinds.forEach((kind, index) => {
			const [current, size] = [this.placed[index], sizes[index]];
			const [commonSide] = [...(sideCounts.get(kind) ?? [])].sort(([, a], [, b]) => b - a)[0] ?? [];
			if (current === undefined || size === undefined || commonSide === undefined || commonSide === current.side) return;
			const aligned = this.#labelAt(index, commonSide, size);
			if (
				aligned.overlap <= current.overlap &&
				this.#hiddenArea(aligned.box) <= this.#hiddenArea(current.box) &&
				aligned.crossedLength <= current.crossedLength + size.width * alignedCrossedRatio
			)
				this.placed[index] = aligned;
		});
	}

	/** The overlap that a label would have at its current side with another size. */
	overlapWithSize(index: number, size: Size): number {
		const side = this.placed[index]?.side;
		return side === undefined ? 0 : this.#labelAt(index, side, size).overlap;
	}

	/** The area of `box` that is outside the viewport or under overlays. */
	#hiddenArea(box: Box): number {
		const { viewport, overlays = [] } = this.#input;
		const outside = viewport === undefined ? 0 : (box.right - box.left) * (box.bottom - box.top) - overlapArea(viewport, box);
		return overlays.reduce((sum, overlay) => sum + overlapArea(overlay, box), outside);
	}

	#labelAt(index: number, side: LabelSide, size: Size): PlacedLabel {
		const box = labelBox(this.#input.circles[index] as VertexCircle, side, size);
		let overlap = 0;
		for (const nodeBox of this.#nodeBoxes) overlap += overlapArea(nodeBox, box);
		this.placed.forEach((other, i) => {
			if (other !== undefined && i !== index) overlap += overlapArea(other.box, box);
		});
		let crossedLength = 0;
		for (const { from, to } of this.#input.lines) crossedLength += lengthWithin(from, to, box);
		return { side, box, overlap, crossedLength };
	}
}

/** Candidate positions along a line, from the middle outwards. */
const candidateRatios = [0.5, 0.42, 0.58, 0.34, 0.66, 0.27, 0.73, 0.2, 0.8];

/**
 * Places each link label on its own line, as near the middle as possible, where it overlaps nothing and no other line crosses it.
 * @returns the centre of each label; undefined if there is no room
 */
export function placeOnLines(
	lines: readonly (Line | undefined)[],
	sizes: readonly (Size | undefined)[],
	obstacles: readonly Box[],
): readonly (Point | undefined)[] {
	const boxes = [...obstacles];
	return lines.map((line, index) => {
		const size = sizes[index];
		if (line === undefined || size === undefined || !isLongEnough(line, size)) return undefined;
		for (const ratio of candidateRatios) {
			const centre = interpolate(line.from, line.to, ratio);
			const box = boxAround(centre, size);
			if (boxes.some((other) => overlapArea(other, box) > 0)) continue;
			// A second line through the label would make it ambiguous.
			if (lines.some((other, i) => i !== index && other !== undefined && lengthWithin(other.from, other.to, box) > 0)) continue;
			boxes.push(box);
			return centre;
		}
		return undefined;
	});
}

/** Minimum length of the line that must remain visible around its label. */
const visibleLinePxMin = 24;

function isLongEnough({ from, to }: Line, size: Size): boolean {
	const middle = interpolate(from, to, 0.5);
	return distance(from, to) - lengthWithin(from, to, boxAround(middle, size)) >= visibleLinePxMin;
}
