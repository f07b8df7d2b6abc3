/**
 * Paints the layer below the nodes: region frames, partition boundaries, links and their labels. A link's state is shown by dash
 * pattern and symbol as well as colour.
 */

import type { Point } from "../../shared/drawing/message-path.ts";
import { type LinkState, linkTones } from "../../shared/drawing/node-state.ts";
import type { Line } from "../../shared/drawing/topology/label-placement.ts";
import type { PlacedHeading } from "../../shared/drawing/topology/name-series.ts";
import { type GroupOutline, groupDashes, groupLetter } from "../../shared/drawing/topology/partition-shapes.ts";
import type { RegionBox } from "../../shared/drawing/topology/region-boxes.ts";
import { linkIconPosition } from "../../shared/drawing/topology/topology-layout.ts";
import type { ConeSide } from "../../shared/projection/causal-cone.ts";
import type { LinkView } from "../../shared/projection/snapshot.ts";
import { measureTextWidth, sansFont } from "../drawing/canvas.ts";
import { type Palette, withOpacity } from "../state/theme.ts";

export function paintRegion(context: CanvasRenderingContext2D, { left, top, right, bottom, name }: RegionBox, sizePx: number, palette: Palette): void {
	context.beginPath();
	context.roundRect(left, top, right - left, bottom - top, 12);
	context.fillStyle = withOpacity(palette.surface, 0.72);
	context.fill();
	context.strokeStyle = palette.line;
	context.lineWidth = 1.5;
	context.stroke();
	context.font = `700 ${sizePx}px ${sansFont}`;
	context.textAlign = "left";
	context.fillStyle = palette.soft;
	context.fillText(name, left + 11, top + sizePx + 5);
}

/** Paints the caption that explains the numbers in or next to nodes. */
export function paintHeading(context: CanvasRenderingContext2D, { text, sizePx, box }: PlacedHeading, palette: Palette): void {
	context.fillStyle = withOpacity(palette.paper, 0.9);
	context.beginPath();
	context.roundRect(box.left, box.top, box.right - box.left, box.bottom - box.top, 5);
	context.fill();
	context.font = `700 ${sizePx}px ${sansFont}`;
	context.textAlign = "center";
	context.fillStyle = palette.soft;
	context.fillText(text, (box.left + box.right) / 2, (box.top + box.bottom) / 2 + sizePx * 0.36);
}

export interface LinkViewModel {
	readonly line: Line;
	readonly view: LinkView | undefined;
	readonly state: LinkState;
	readonly isSelected: boolean;
	/** Null if no event is selected. */
	readonly highlight: ConeSide | "dim" | null;
	/** Thinner strokes, for graphs with many links. */
	readonly isThin: boolean;
}

const dashes: { readonly [state in LinkState]: readonly number[] } = { up: [], changed: [12, 4, 3, 4], oneWay: [9, 6], clogged: [2, 5], cut: [9, 6] };

function strokeLine(context: CanvasRenderingContext2D, { from, to }: Line, colour: string, width: number, dash: readonly number[] = []): void {
	context.strokeStyle = colour;
	context.lineWidth = width;
	context.setLineDash([...dash]);
	context.beginPath();
	context.moveTo(from.x, from.y);
	context.lineTo(to.x, to.y);
	context.stroke();
	context.setLineDash([]);
}

export function paintLink(context: CanvasRenderingContext2D, { line, state, isSelected, highlight, isThin }: LinkViewModel, palette: Palette): void {
	if (isSelected) strokeLine(context, line, withOpacity(palette.select, 0.6), 12);
	const isUp = state === "up";
	const colour = isUp ? (isThin ? withOpacity(palette.faint, 0.55) : palette.faint) : palette[linkTones[state]];
	if (highlight === "future" || highlight === "both") strokeLine(context, line, palette.future, 5);
	if (highlight === "past") strokeLine(context, line, palette.past, 5, [3, 5]);
	if (highlight === "both") strokeLine(context, line, palette.past, 5, [3, 9]);
	context.globalAlpha = highlight === "dim" ? 0.35 : 1;
	strokeLine(context, line, colour, isUp ? (isThin ? 1.2 : 2) : 3.2, dashes[state]);
	context.globalAlpha = 1;
}

/** Position of the link's state symbol, if it has one. */
export function linkIconCentre({ line, view, state }: LinkViewModel): Point | undefined {
	return linkIconPosition(line, state, view?.forward === "cut");
}

/** Paints the symbol on a cut or holding link. */
export function paintLinkIcon(context: CanvasRenderingContext2D, link: LinkViewModel, palette: Palette): void {
	const at = linkIconCentre(link);
	if (at === undefined) return;
	const {
		line: { from, to },
		state,
	} = link;
	context.save();
	context.translate(at.x, at.y);
	context.fillStyle = palette.paper;
	context.beginPath();
	context.arc(0, 0, 10.5, 0, Math.PI * 2);
	context.fill();
	if (state === "clogged") {
		context.rotate(Math.atan2(to.y - from.y, to.x - from.x));
		context.fillStyle = palette.warning;
		context.fillRect(-5, -7, 3.6, 14);
		context.fillRect(1.6, -7, 3.6, 14);
	} else {
		context.strokeStyle = palette.bad;
		context.lineWidth = 3.2;
		context.lineCap = "round";
		context.beginPath();
		context.moveTo(-6, -6);
		context.lineTo(6, 6);
		context.moveTo(6, -6);
		context.lineTo(-6, 6);
		context.stroke();
	}
	context.restore();
}

/** Paints a link's latency and loss label, always horizontal. */
export function paintLinkLabel(
	context: CanvasRenderingContext2D,
	{ x, y }: Point,
	{ text, sizePx, colour }: { readonly text: string; readonly sizePx: number; readonly colour: string },
	palette: Palette,
): void {
	context.font = `600 ${sizePx}px ${sansFont}`;
	const width = measureTextWidth(text, context.font) + 8;
	context.fillStyle = withOpacity(palette.paper, 0.92);
	context.beginPath();
	context.roundRect(x - width / 2, y - sizePx * 0.75, width, sizePx * 1.5, 4);
	context.fill();
	context.textAlign = "center";
	context.fillStyle = colour;
	context.fillText(text, x, y + sizePx * 0.36);
}

/** Paints the outline and letter of one partition group. */
export function paintBoundary(context: CanvasRenderingContext2D, { corners, groupIndex, letterPosition }: GroupOutline, palette: Palette): void {
	context.beginPath();
	for (const { x, y } of corners) context.lineTo(x, y);
	context.closePath();
	context.fillStyle = withOpacity(groupIndex === 0 ? palette.bad : palette.accent, 0.07);
	context.fill();
	context.strokeStyle = palette.bad;
	context.lineWidth = 3;
	context.lineJoin = "round";
	context.setLineDash([...groupDashes(groupIndex)]);
	context.stroke();
	context.setLineDash([]);
	context.fillStyle = palette.bad;
	context.beginPath();
	context.arc(letterPosition.x, Math.max(13, letterPosition.y), 12, 0, Math.PI * 2);
	context.fill();
	context.font = `700 14px ${sansFont}`;
	context.textAlign = "center";
	context.fillStyle = palette.raised;
	context.fillText(groupLetter(groupIndex), letterPosition.x, Math.max(13, letterPosition.y) + 5);
}
