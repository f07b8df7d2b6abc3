/**
 * Paints one node and its label: shape by role, colour and icon by state, a load bar with the 80% line, and a queue badge. Smaller
 * nodes get less detail.
 */
import type { Box } from "../../shared/drawing/boxes.ts";
import { nodeIcons } from "../../shared/drawing/node-icons.ts";
import { loadLimitRatio, loadTone, type NodeShape, type NodeState, nodeTones } from "../../shared/drawing/node-state.ts";
import type { PlacedLabel } from "../../shared/drawing/topology/label-placement.ts";
import { loadBar, loadBarNodeRadiusPxMin } from "../../shared/drawing/topology/load-bar.ts";
import {
	type LabelLevel,
	type LabelLine,
	type LabelTypography,
	type NodeLabelData,
	nodeLabelLines,
	runGapRatio,
	skewText,
} from "../../shared/drawing/topology/node-labels.ts";
import { type SkewTag, skewTagCorners, skewTipPx } from "../../shared/drawing/topology/skew-tags.ts";
import type { InsideNumber } from "../../shared/drawing/topology/topology-layout.ts";
import type { ConeSide } from "../../shared/projection/causal-cone.ts";
import { measureTextWidth, monoFont, sansFont } from "../drawing/canvas.ts";
import { type Palette, withOpacity } from "../state/theme.ts";

export interface NodeViewModel extends NodeLabelData {
	readonly x: number;
	readonly y: number;
	/** In screen pixels. */
	readonly radiusPx: number;
	readonly shape: NodeShape;
	readonly utilisationRatio: number;
	readonly isSelected: boolean;
	/** Show the full label even if it overlaps others. */
	readonly isFocused: boolean;
	readonly isPicked: boolean;
	readonly isSuspected: boolean;
	readonly isInRegion: boolean;
	/** Side of the selected event's causal cone; "dim" if outside it, null if no event is selected. */
	readonly highlight: ConeSide | "dim" | null;
}

const iconPathCache = new Map<NodeState, Path2D>();

function getIconPath(state: NodeState): Path2D {
	const cached = iconPathCache.get(state);
	if (cached !== undefined) return cached;
	const path = new Path2D(nodeIcons[state]);
	iconPathCache.set(state, path);
	return path;
}

function traceOutline(
	context: CanvasRenderingContext2D,
	shape: NodeShape,
	{ x, y, radiusPx: r }: { readonly x: number; readonly y: number; readonly radiusPx: number },
): void {
	context.beginPath();
	switch (shape) {
		case "circle":
			context.arc(x, y, r, 0, Math.PI * 2);
			break;
		case "diamond":
			context.moveTo(x, y - r * 1.18);
			context.lineTo(x + r * 1.18, y);
			context.lineTo(x, y + r * 1.18);
			context.lineTo(x - r * 1.18, y);
			context.closePath();
			break;
		case "hexagon":
		case "octagon": {
			const sides = shape === "hexagon" ? 6 : 8;
			for (let i = 0; i < sides; i++) {
				const angle = ((i + 0.5) / sides) * Math.PI * 2;
				context.lineTo(x + Math.cos(angle) * r * 1.1, y + Math.sin(angle) * r * 1.1);
			}
			context.closePath();
			break;
		}
		case "cylinder":
			context.ellipse(x, y - r * 0.75, r, r * 0.3, 0, Math.PI, 0);
			context.lineTo(x + r, y + r * 0.75);
			context.ellipse(x, y + r * 0.75, r, r * 0.3, 0, 0, Math.PI);
			context.closePath();
			break;
		case "square":
			context.roundRect(x - r, y - r, r * 2, r * 2, r * 0.24);
	}
}

const loadBarSteps = 40;
const dimOpacity = 0.42;

/** Cache key over the node's appearance: equal keys need no repaint. */
export function appearanceKey(node: NodeViewModel, level: LabelLevel): string {
	const { state, queueLength, suspicionCount, clockText, skewUs, utilisationRatio, isSelected, isFocused, isPicked, highlight } = node;
	const bar = node.radiusPx < loadBarNodeRadiusPxMin ? loadTone(utilisationRatio) : Math.round(Math.min(1, utilisationRatio) * loadBarSteps);
	const clock = level >= 3 || isFocused ? clockText : "";
	const skew = skewText(skewUs);
	return [state, queueLength, suspicionCount, clock, skew, bar, level, isSelected, isFocused, isPicked, highlight].join("|");
}

/** @param inside a number that replaces the icon of a running node */
export function paintNode(context: CanvasRenderingContext2D, node: NodeViewModel, palette: Palette, inside?: InsideNumber): void {
	const { x, y, radiusPx: r, state } = node;
	const colour = palette[nodeTones[state]];
	const isOffline = state === "down" || state === "booting";
	context.globalAlpha = node.highlight === "dim" && !node.isSelected ? dimOpacity : 1;
	if (node.isSelected || node.isPicked) paintSelectionHalo(context, node, palette);
	if (node.highlight !== null && node.highlight !== "dim") paintConeHalo(context, node, node.highlight, palette);
	traceOutline(context, node.shape, node);
	context.fillStyle = palette.raised;
	context.fill();
	context.fillStyle = withOpacity(colour, state === "up" ? 0.1 : isOffline ? 0.06 : 0.2);
	context.fill();
	context.strokeStyle = colour;
	context.lineWidth = Math.max(1.6, r * 0.085);
	context.setLineDash(isOffline ? [r * 0.28, r * 0.2] : []);
	context.stroke();
	context.setLineDash([]);
	const hasBar = r >= loadBarNodeRadiusPxMin && !isOffline;
	const middle = hasBar ? y - r * 0.2 : y;
	if (inside !== undefined && state === "up") {
		context.font = `700 ${inside.sizePx}px ${sansFont}`;
		context.textAlign = "center";
		context.fillStyle = palette.ink;
		context.fillText(inside.text, x, middle + inside.sizePx * 0.36);
	} else paintIcon(context, { state, colour, x, y: middle, sizePx: r * (hasBar ? 0.92 : 1.15) });
	if (hasBar) paintLoadBar(context, node, palette);
	else if (!isOffline && node.utilisationRatio > loadLimitRatio) paintOverload(context, node, palette);
	if (node.queueLength > 0 && r >= 8) paintQueue(context, node, palette);
	context.globalAlpha = 1;
}

function paintSelectionHalo(context: CanvasRenderingContext2D, node: NodeViewModel, palette: Palette): void {
	traceOutline(context, node.shape, { ...node, radiusPx: node.radiusPx + 5 });
	context.strokeStyle = palette.select;
	context.lineWidth = 4;
	context.setLineDash(node.isPicked && !node.isSelected ? [6, 5] : []);
	context.stroke();
	context.setLineDash([]);
}

/** Ring gap and width, scaled down so that small nodes' rings do not touch their neighbours. */
function coneRings(radiusPx: number): { readonly gap: number; readonly width: number } {
	return { gap: Math.max(3, Math.min(5, radiusPx * 0.24)), width: Math.max(2, Math.min(3, radiusPx * 0.15)) };
}

/** Dashed ring for causes, solid ring for effects. */
function paintConeHalo(context: CanvasRenderingContext2D, node: NodeViewModel, side: ConeSide, palette: Palette): void {
	const rings = coneRings(node.radiusPx);
	const strokeRing = (gapPx: number, colour: string, dash: readonly number[]): void => {
		traceOutline(context, node.shape, { ...node, radiusPx: node.radiusPx + gapPx });
		context.strokeStyle = colour;
		context.lineWidth = rings.width;
		context.setLineDash([...dash]);
		context.stroke();
		context.setLineDash([]);
	};
	const inner = rings.gap + (node.isSelected || node.isPicked ? 5 : 0);
	if (side !== "future") strokeRing(inner, palette.past, [rings.width * 1.3, rings.width * 1.3]);
	if (side !== "past") strokeRing(side === "both" ? inner + rings.gap : inner, palette.future, []);
}

function paintIcon(
	context: CanvasRenderingContext2D,
	icon: { readonly state: NodeState; readonly colour: string; readonly x: number; readonly y: number; readonly sizePx: number },
): void {
	const scale = icon.sizePx / 24;
	context.save();
	context.translate(icon.x - icon.sizePx / 2, icon.y - icon.sizePx / 2);
	context.scale(scale, scale);
	context.strokeStyle = icon.colour;
	context.lineWidth = 2.9;
	context.lineCap = "round";
	context.lineJoin = "round";
	context.stroke(getIconPath(icon.state));
	context.restore();
}

function paintLoadBar(context: CanvasRenderingContext2D, node: NodeViewModel, palette: Palette): void {
	const { frame, filled, overload, limitLine } = loadBar(node, node.radiusPx, node.utilisationRatio);
	const fill = ({ left, top, right, bottom }: Box, colour: string): void => {
		context.fillStyle = colour;
		context.fillRect(left, top, right - left, bottom - top);
	};
	fill(frame, palette.surface);
	fill(filled, palette[loadTone(node.utilisationRatio)]);
	context.strokeStyle = overload === undefined ? palette.soft : palette.bad;
	context.lineWidth = overload === undefined ? 1 : 1.8;
	context.strokeRect(frame.left, frame.top, frame.right - frame.left, frame.bottom - frame.top);
	if (overload !== undefined) fill(overload, palette.bad);
	// Outline the limit line, so that it is visible on any fill.
	for (const [colour, width] of [
		[palette.raised, 4.6],
		[palette.ink, 2.4],
	] as const) {
		context.strokeStyle = colour;
		context.lineWidth = width;
		context.beginPath();
		context.moveTo(limitLine.x, limitLine.top);
		context.lineTo(limitLine.x, limitLine.bottom);
		context.stroke();
	}
}

/** Marks an overloaded node that is too small for a bar, by filling its lower part. */
function paintOverload(context: CanvasRenderingContext2D, node: NodeViewModel, palette: Palette): void {
	const { x, y, radiusPx: r } = node;
	context.save();
	traceOutline(context, node.shape, node);
	context.clip();
	context.fillStyle = palette.bad;
	context.fillRect(x - r * 1.2, y + r * 0.4, r * 2.4, r);
	context.fillStyle = palette.ink;
	context.fillRect(x - r * 1.2, y + r * 0.4 - 1.5, r * 2.4, 1.5);
	context.restore();
}

/** Paints a clock skew tag, for nodes whose label does not show the skew. */
export function paintSkewTag(context: CanvasRenderingContext2D, tag: SkewTag, palette: Palette, isDim: boolean): void {
	const { left, right, top, bottom } = tag.box;
	context.globalAlpha = isDim ? dimOpacity + 0.2 : 1;
	context.beginPath();
	for (const { x, y } of skewTagCorners(tag)) context.lineTo(x, y);
	context.closePath();
	context.fillStyle = palette.raised;
	context.fill();
	context.strokeStyle = palette.warning;
	context.lineWidth = 1.5;
	context.lineJoin = "round";
	context.stroke();
	context.font = `700 ${tag.sizePx}px ${sansFont}`;
	context.textAlign = "center";
	context.fillStyle = palette.warning;
	context.fillText(tag.text, (left + right) / 2 + (tag.isAhead ? -1 : 1) * (skewTipPx / 2), (top + bottom) / 2 + tag.sizePx * 0.36);
	context.globalAlpha = 1;
}

/** Paints the queue length as a corner badge, legible even when labels are not. */
function paintQueue(context: CanvasRenderingContext2D, { x, y, radiusPx: r, queueLength }: NodeViewModel, palette: Palette): void {
	const sizePx = Math.max(10, Math.min(13, r * 0.44));
	const font = `700 ${sizePx}px ${sansFont}`;
	const text = queueLength > 999 ? "999+" : String(queueLength);
	const width = Math.max(sizePx * 1.35, measureTextWidth(text, font) + sizePx * 0.7);
	const [right, middle] = [x + r + sizePx * 0.6, y - r];
	context.fillStyle = palette.warning;
	context.strokeStyle = palette.paper;
	context.lineWidth = 1.5;
	context.beginPath();
	context.roundRect(right - width, middle - sizePx * 0.68, width, sizePx * 1.36, sizePx * 0.68);
	context.fill();
	context.stroke();
	context.font = font;
	context.textAlign = "center";
	context.fillStyle = palette.paper;
	context.fillText(text, right - width / 2, middle + sizePx * 0.36);
}

/** How far the halos extend beyond the node; the label is offset by this. */
function haloPx({ isSelected, isPicked, highlight, radiusPx }: NodeViewModel): number {
	const selectionPx = isSelected || isPicked ? 6 : 0;
	const { gap } = coneRings(radiusPx);
	return selectionPx + (highlight === null || highlight === "dim" ? 0 : highlight === "both" ? gap * 2 + 1 : gap + 1);
}

function labelFont({ face }: LabelLine, typography: LabelTypography): string {
	if (face === "name") return `650 ${typography.name}px ${sansFont}`;
	return face === "word" ? `650 ${typography.word}px ${sansFont}` : `500 ${typography.digits}px ${monoFont}`;
}

/** Paints a node's label, with a backdrop if links or other labels cross it. */
export function paintNodeLabel(
	context: CanvasRenderingContext2D,
	node: NodeViewModel,
	{ side, box, overlap, crossedLength }: PlacedLabel,
	{ type, level, hasSpare }: { readonly type: LabelTypography; readonly level: LabelLevel; readonly hasSpare: boolean },
	palette: Palette,
): void {
	const lines = nodeLabelLines(node, node.isFocused ? 3 : level, node.isFocused || hasSpare).map((line) => {
		const font = labelFont(line, type);
		const gap = type[line.face] * runGapRatio;
		const widths = line.runs.map(({ text }) => measureTextWidth(text, font));
		return { ...line, font, gap, widths, width: widths.reduce((sum, width) => sum + width, 0) + gap * (line.runs.length - 1) };
	});
	const width = Math.max(...lines.map((line) => line.width));
	const height = lines.length * type.lineHeight;
	const centre = (box.left + box.right) / 2;
	const offsetPx = haloPx(node);
	const left = side === "right" ? box.left + offsetPx : side === "left" ? box.right - width - offsetPx : centre - width / 2;
	const top = side === "below" ? box.top + offsetPx : side === "above" ? box.bottom - height - offsetPx : (box.top + box.bottom - height) / 2;
	context.globalAlpha = node.highlight === "dim" && !node.isSelected ? dimOpacity + 0.2 : 1;
	if (crossedLength > 0 || overlap > 0) {
		context.fillStyle = withOpacity(node.isInRegion ? palette.surface : palette.paper, 0.85);
		context.beginPath();
		context.roundRect(left - 4, top - 1, width + 8, height + 2, 5);
		context.fill();
	}
	context.textAlign = "left";
	lines.forEach(({ runs, font, gap, widths, width: lineWidth }, row) => {
		let x = side === "right" ? left : side === "left" ? left + width - lineWidth : centre - lineWidth / 2;
		context.font = font;
		runs.forEach(({ text, tone }, i) => {
			context.fillStyle = palette[tone];
			context.fillText(text, x, top + type.lineHeight * (row + 0.78));
			x += (widths[i] ?? 0) + gap;
		});
	});
	context.globalAlpha = 1;
}
