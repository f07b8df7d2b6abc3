/** Draws the timeline's messages as arrows styled by outcome, and indirect links through hidden lanes. Pure. */
import { messageLabel, programMessageIndex } from "../../events/program-messages.ts";
import { doubleLineOffsetPx } from "../duplicate-icon.ts";
import { isCopy } from "../flights.ts";
import {
	arrowheadStroke,
	crossStrokes,
	type ShapeStyle,
	type Stroke,
	type Surface,
	textWithBackground,
} from "../surface.ts";
import { findIndirectLinks } from "./indirect-links.ts";
import { arrowHighlight, type Highlight, pastDash } from "./timeline-highlight.ts";
import type { TimelineLayout } from "./timeline-layout.ts";
import { nameColumnPx, type TimelineScene } from "./timeline-scene.ts";
import type { DiagramArrow } from "./timeline-types.ts";

const arrowsWithHeadsMax = 900;
const labelledArrowsMax = 80;
const namedArrowWidthPxMin = 24;
const nameHeightPx = 17;
/** Radius of the delivery mark. */
const markRadiusPx = 5;
/** Length of the arrow of a message that is still in flight. */
const stubLengthPx = 36;
/** Fraction of the way to the receiver's lane at which the arrow of a lost message ends. */
const lostArrowRatio = 0.6;
/** Arrows this close to the visible area are still drawn. */
const overdrawPx = 12;

interface ArrowEnds {
	readonly fromX: number;
	readonly fromY: number;
	readonly toX: number;
	readonly toY: number;
}

/** Hides in-flight messages while no events are loaded: their outcome may simply not be in the session file yet. */
function shouldDraw({ events }: TimelineScene, { fate }: DiagramArrow): boolean {
	return fate !== "underWay" || events.length > 0;
}

export function drawArrows(surface: Surface, scene: TimelineScene, layout: TimelineLayout): void {
	const { arrows } = scene;
	const hasHeads = arrows.length <= arrowsWithHeadsMax;
	const toLabel: ArrowDrawing[] = [];
	const highlighted: ArrowDrawing[] = [];
	for (const arrow of arrows) {
		const ends = shouldDraw(scene, arrow) ? computeEnds(scene, layout, arrow) : undefined;
		if (ends === undefined || !isVisible(scene, ends)) continue;
		const drawing = { arrow, ends, highlight: arrowHighlight(scene, arrow), hasHeads };
		// Highlighted arrows are drawn last, on top.
		if (drawing.highlight === "past" || drawing.highlight === "future") highlighted.push(drawing);
		else drawArrow(surface, scene, drawing);
		if (arrows.length <= labelledArrowsMax && drawing.highlight !== "dim" && arrow.fate !== "underWay")
			toLabel.push(drawing);
	}
	for (const drawing of highlighted) drawArrow(surface, scene, { ...drawing, hasHeads: true });
	drawNames(surface, scene, toLabel);
}

/** Whether any part of the arrow may be visible. */
function isVisible({ widthPx }: TimelineScene, { fromX, toX }: ArrowEnds): boolean {
	return Math.max(fromX, toX) >= nameColumnPx - overdrawPx && Math.min(fromX, toX) <= widthPx + overdrawPx;
}

function computeEnds(
	{ lanes, headUs, events }: TimelineScene,
	layout: TimelineLayout,
	arrow: DiagramArrow,
): ArrowEnds | undefined {
	const { from, to, fate, sentIndex, sentUs, endIndex, endUs } = arrow;
	const fromY = lanes.yOf(from);
	const toY = lanes.yOf(to);
	if (fromY === undefined || toY === undefined || !layout.hasPosition({ index: sentIndex })) return undefined;
	const fromX = layout.isLogicalTime
		? layout.xOfEvent({ index: sentIndex, node: from, atUs: sentUs })
		: layout.xAt(from, sentUs);
	if (fate === "delivered") {
		if (!layout.hasPosition({ index: endIndex })) return undefined;
		const toX = layout.xOfEvent({ index: endIndex, node: to, atUs: endUs });
		return { fromX, fromY, ...shortenTip({ fromX, fromY, toX, toY }) };
	}
	if (fate === "lost") {
		// A loss is a network event without a logical timestamp, so it is drawn just after the send.
		const toX = layout.isLogicalTime
			? layout.xOfRank((layout.rankOf(sentIndex) ?? 0) + 1)
			: layout.xAt(from, Math.max(sentUs, endUs));
		return { fromX, fromY, toX, toY: fromY + (toY - fromY) * lostArrowRatio };
	}
	// The progress of an in-flight message is unknown, so draw a stub. It ends at the last loaded event, because the file
	// lags behind a live run.
	const nowX = layout.isLogicalTime
		? Number.POSITIVE_INFINITY
		: layout.xAt(from, Math.max(sentUs, Math.min(headUs, events.at(-1)?.atUs ?? headUs)));
	const risePx = Math.min(Math.abs(toY - fromY) / 2, stubLengthPx);
	return {
		fromX,
		fromY,
		toX: Math.max(fromX, Math.min(fromX + stubLengthPx, nowX)),
		toY: fromY + (toY < fromY ? -risePx : risePx),
	};
}

/** Shortens the arrow so that its tip touches the edge of the delivery mark. */
function shortenTip({ fromX, fromY, toX, toY }: ArrowEnds): Pick<ArrowEnds, "toX" | "toY"> {
	const dx = toX - fromX;
	const dy = toY - fromY;
	const length = Math.sqrt(dx * dx + dy * dy);
	const ratio = length < 4 * markRadiusPx ? 1 : 1 - markRadiusPx / length;
	return { toX: fromX + dx * ratio, toY: fromY + dy * ratio };
}

interface ArrowDrawing {
	readonly arrow: DiagramArrow;
	readonly ends: ArrowEnds;
	readonly highlight: Highlight;
	readonly hasHeads: boolean;
}

function arrowStyle({ palette }: TimelineScene, { arrow: { fate }, highlight, hasHeads }: ArrowDrawing): ShapeStyle {
	const isLost = fate === "lost";
	const baseColour = isLost ? palette.bad : palette.message;
	const dash = isLost ? [5, 4] : fate === "underWay" ? [2, 3] : undefined;
	switch (highlight) {
		case "past":
			return { stroke: palette.past, widthPx: 3, dash: pastDash };
		case "future":
			return { stroke: palette.future, widthPx: 3, ...(dash === undefined ? {} : { dash }) };
		default:
			return {
				stroke: baseColour,
				strokeOpacity: highlight === "dim" ? 0.14 : hasHeads ? 0.78 : 0.4,
				widthPx: 1.5,
				...(dash === undefined ? {} : { dash }),
			};
	}
}

function drawArrow(surface: Surface, scene: TimelineScene, drawing: ArrowDrawing): void {
	const { fromX, fromY, toX, toY } = drawing.ends;
	const style = arrowStyle(scene, drawing);
	const { fate } = drawing.arrow;
	const { dash, ...solid } = style;
	const head = fate === "delivered" && drawing.hasHeads ? arrowheadStroke(fromX, fromY, toX, toY) : undefined;
	const lines = isCopy(drawing.arrow) ? doubleLine(drawing.ends) : [[fromX, fromY, toX, toY]];
	// The arrowhead is solid even if the line is dashed.
	if (head === undefined || dash !== undefined) surface.lines(lines, style);
	else surface.lines([...lines, head], style);
	if (head !== undefined && dash !== undefined) surface.lines([head], solid);
	if (fate === "lost")
		surface.lines(crossStrokes(toX, toY, drawing.highlight === "dim" ? 2.5 : 5), {
			...solid,
			widthPx: drawing.highlight === "dim" ? 1.4 : 2.3,
		});
}

/** Two parallel lines, which mark a duplicate. */
function doubleLine({ fromX, fromY, toX, toY }: ArrowEnds): readonly Stroke[] {
	const dx = toX - fromX;
	const dy = toY - fromY;
	const length = Math.max(1, Math.sqrt(dx * dx + dy * dy));
	const offsetX = (-dy / length) * doubleLineOffsetPx;
	const offsetY = (dx / length) * doubleLineOffsetPx;
	return [1, -1].map((side) => [
		fromX + side * offsetX,
		fromY + side * offsetY,
		toX + side * offsetX,
		toY + side * offsetY,
	]);
}

/** The position of the name along the arrow (0..1): near the middle, but not on a lane. */
function namePositionRatio({ fromY, toY }: ArrowEnds, laneHeightPx: number): number {
	const laneCount = Math.round(Math.abs(toY - fromY) / laneHeightPx);
	return laneCount > 0 && laneCount % 2 === 0 ? 0.5 + 0.5 / laneCount : 0.5;
}

/** Labels arrows with their message names, skipping labels that would overlap. */
function drawNames(
	surface: Surface,
	{ plan, palette, widthPx, lanes: { laneHeightPx } }: TimelineScene,
	drawings: readonly ArrowDrawing[],
): void {
	// There is no room for names between narrow lanes.
	if (laneHeightPx < (programMessageIndex(plan) < 0 ? 2 : 1.5) * nameHeightPx) return;
	const placedLabels: { readonly x: number; readonly y: number; readonly halfWidth: number }[] = [];
	for (const { arrow, ends } of drawings) {
		const ratio = namePositionRatio(ends, laneHeightPx);
		const x = ends.fromX + (ends.toX - ends.fromX) * ratio;
		const y = ends.fromY + (ends.toY - ends.fromY) * ratio;
		const style = { x, y: y + 3, sizePx: 11, weight: 550, anchor: "middle" as const, fill: palette.soft };
		const text = messageLabel(arrow, plan) ?? "";
		const halfWidth = surface.widthOf(text, style) / 2 + 4;
		// Students need the types of their own messages, even on steep arrows.
		const isTooSteep = arrow.type === undefined && Math.abs(ends.toX - ends.fromX) < namedArrowWidthPxMin;
		if (isTooSteep || x - halfWidth < nameColumnPx || x + halfWidth > widthPx) continue;
		if (
			placedLabels.some(
				(other) => Math.abs(other.x - x) < other.halfWidth + halfWidth && Math.abs(other.y - y) < nameHeightPx,
			)
		)
			continue;
		placedLabels.push({ x, y, halfWidth });
		textWithBackground(surface, text, style, palette.surface, 0.88);
	}
}

/** Draws causal paths through hidden lanes as dashed arrows. */
export function drawIndirectLinks(
	surface: Surface,
	{ arrows, lanes, plan, palette }: TimelineScene,
	layout: TimelineLayout,
): void {
	if (lanes.nodes.length === plan.nodes.length) return;
	const style: ShapeStyle = { stroke: palette.quiet, strokeOpacity: 0.85, widthPx: 1.4 };
	for (const { first, last } of findIndirectLinks(arrows, (node) => lanes.yOf(node) !== undefined)) {
		const fromY = lanes.yOf(first.from);
		const toY = lanes.yOf(last.to);
		const isPlaced = layout.hasPosition({ index: first.sentIndex }) && layout.hasPosition({ index: last.endIndex });
		if (fromY === undefined || toY === undefined || !isPlaced) continue;
		const fromX = layout.xOfEvent({ node: first.from, atUs: first.sentUs, index: first.sentIndex });
		const toX = layout.xOfEvent({ node: last.to, atUs: last.endUs, index: last.endIndex });
		surface.lines([[fromX, fromY, toX, toY]], { ...style, dash: [7, 5] });
		const head = arrowheadStroke(fromX, fromY, toX, toY);
		if (head !== undefined) surface.lines([head], style);
	}
}
