/** Finds the place where a label is most clearly that of its own arrows. It never covers another text. Pure. */
import type { Board } from "../../geometry/board.ts";
import { type Box, boxAround, segmentCrosses } from "../../geometry/boxes.ts";
import type { Point } from "../../geometry/points.ts";
import { truncate, widestWordPx, wrapWords } from "../../text/fit.ts";
import type { MeasureText } from "../timeline-style.ts";
import type { ArrowLine } from "./arrow-lines.ts";

export const labelRowPx = 12;

export interface LabelPlace {
	readonly box: Box;
	readonly rows: readonly string[];
	/** Lower is clearer. */
	readonly cost: number;
}

export interface Surroundings {
	readonly lines: readonly ArrowLine[];
	readonly board: Board;
	readonly bounds: Box;
	readonly measure: MeasureText;
}

const costs = {
	coversOther: 100,
	nearOther: 25,
	coversOwn: 22,
	afterTip: 60,
	extraRow: 10,
	truncated: 400,
	perPxFromSender: 0.15,
};
const paddingPx = 2;
/** Between close lanes, a label stands beside the tip of its arrow. */
const tipClearancePx = 7;
const nearPx = 8;
const searchStepPx = 3;
/** The preferred distance from the sender's lane. */
const senderDistancePx = 14;
/** A wrapped label has about this part of its full width. */
const wrapRatio = 0.65;
/** A wider label seems to belong to several arrows. */
const widePx = 130;
const truncatedPx = 60;
/** Left of the line, right of it, and on it. */
const sides = [-1, 1, 0];

type Shape = Omit<LabelPlace, "box">;

function shapesOf(text: string, measure: MeasureText): readonly Shape[] {
	const widthPx = measure(text);
	const breakAt = text.lastIndexOf(", ") + 1;
	const clauses = [text.slice(0, breakAt), text.slice(breakAt + 1)];
	const rowWidthPx = Math.max(widthPx * wrapRatio, widestWordPx(text, measure));
	const rows = breakAt > 0 ? clauses : wrapWords(text, rowWidthPx, measure);
	const shapes: Shape[] = [{ rows: [text], cost: Math.max(0, widthPx - widePx) }];
	if (rows.length > 1) shapes.push({ rows, cost: costs.extraRow * (rows.length - 1) });
	if (widthPx > truncatedPx) shapes.push({ rows: [truncate(text, truncatedPx, measure)], cost: costs.truncated });
	return shapes;
}

function isFree(box: Box, { bounds, board }: Surroundings): boolean {
	if (box.left < bounds.left || box.right > bounds.right) return false;
	return box.top >= bounds.top && box.bottom <= bounds.bottom && board.isFree(box);
}

function crossingCost(box: Box, own: readonly ArrowLine[], { lines }: Surroundings): number {
	const near = { left: box.left - nearPx, top: box.top, right: box.right + nearPx, bottom: box.bottom };
	let cost = 0;
	for (const line of lines) {
		if (!segmentCrosses(line.from, line.to, near)) continue;
		const isCovered = segmentCrosses(line.from, line.to, box);
		if (!own.includes(line)) cost += isCovered ? costs.coversOther : costs.nearOther;
		else if (isCovered) cost += costs.coversOwn;
	}
	return cost;
}

/** @param own the lines that share the label */
export function placeLabel(text: string, own: readonly ArrowLine[], around: Surroundings): LabelPlace | undefined {
	let best: LabelPlace | undefined;
	const isBetter = (cost: number): boolean => best === undefined || cost < best.cost;
	const tryAlong = ({ from, to }: ArrowLine, { rows, cost: shapeCost }: Shape): void => {
		const width = Math.max(...rows.map((row) => around.measure(row))) + 2 * paddingPx;
		const height = rows.length * labelRowPx;
		const tryAt = (centre: Point, baseCost: number): void => {
			const box = boxAround(centre, { width, height });
			if (!isBetter(baseCost) || !isFree(box, around)) return;
			const cost = baseCost + crossingCost(box, own, around);
			if (isBetter(cost)) best = { box, rows, cost };
		};
		const risePx = Math.max(1, Math.abs(to.y - from.y));
		const slope = (to.x - from.x) / risePx;
		// A line that rises less than the label is high has no place beside it.
		const leanPx = (slope * Math.min(height, risePx)) / 2;
		const besidePx = width / 2 + Math.max(tipClearancePx, leanPx + paddingPx);
		for (let alongPx = height / 2 + 1; alongPx <= risePx + labelRowPx / 2; alongPx += searchStepPx) {
			const baseCost = shapeCost + Math.abs(alongPx - senderDistancePx) * costs.perPxFromSender;
			const x = from.x + slope * Math.min(alongPx, risePx);
			const y = from.y + Math.sign(to.y - from.y) * alongPx;
			for (const side of sides) tryAt({ x: x + side * besidePx, y }, baseCost);
			if (Math.abs(y - to.y) < height) tryAt({ x: to.x + tipClearancePx + width / 2, y }, baseCost + costs.afterTip);
		}
	};
	for (const shape of shapesOf(text, around.measure)) for (const line of own) tryAlong(line, shape);
	return best;
}
