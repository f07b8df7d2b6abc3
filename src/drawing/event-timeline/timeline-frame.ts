/**
 * Draws the frame of the timeline: lanes, lane names, the time axis, the divergence from a compared run, and note pins.
 * Pure.
 */

import { required } from "../../shared/errors.ts";
import { drawingLabels } from "../labels.ts";
import { drawPin } from "../note-pin.ts";
import { measureOn, type Surface, type TextStyle, textWithBackground } from "../surface.ts";
import { splitGraphemes, truncate } from "../text/fit.ts";
import { computeTicks } from "../time-scale.ts";
import { stripHeightPx } from "./band-strip.ts";
import { timelineLabels } from "./timeline-labels.ts";
import type { TimelineLayout } from "./timeline-layout.ts";
import { axisPx, isLaneVisible, nameColumnPx, type TimelineScene } from "./timeline-scene.ts";
import type { TimelineSymbol } from "./timeline-symbols.ts";

const nameSizePxMin = 10;
const nameTailChars = 4;
const tickGapPx = 96;
const timestampGapPx = 70;
/** Gap between the divergence line and its label. */
const divergenceGapPx = 8;

export function drawLanes(surface: Surface, scene: TimelineScene): void {
	const { lanes, palette, widthPx, selectedNode } = scene;
	lanes.nodes.forEach((node, row) => {
		const y = lanes.yOf(node) ?? 0;
		if (!isLaneVisible(scene, y)) return;
		const area = { x: 0, y: y - lanes.laneHeightPx / 2, width: widthPx, height: lanes.laneHeightPx };
		if (row % 2 === 1) surface.rect(area, { fill: palette.line, fillOpacity: 0.22 });
		if (node === selectedNode) surface.rect(area, { fill: palette.select, fillOpacity: 0.16 });
		surface.lines([[nameColumnPx, y, widthPx, y]], { stroke: palette.line, widthPx: 1.5 });
	});
}

/** @param occupiedRanges x ranges of other labels on the axis */
export function drawAxis(
	surface: Surface,
	scene: TimelineScene,
	layout: TimelineLayout,
	occupiedRanges: readonly { readonly from: number; readonly to: number }[],
): void {
	const { palette, widthPx, topPx, scale, timeBase } = scene;
	surface.rect({ x: 0, y: topPx, width: widthPx, height: axisPx }, { fill: palette.surface });
	const axisBottom = topPx + axisPx - 0.5;
	surface.lines([[0, axisBottom, widthPx, axisBottom]], { stroke: palette.line, widthPx: 1 });
	const title = drawingLabels.axes[timeBase];
	const titleFont = { sizePx: 11, weight: 600 };
	// A title that is wider than the column of names reaches into the axis, instead of leaving the picture.
	const titleEndPx = Math.max(nameColumnPx - 12, surface.widthOf(title, titleFont) + 2);
	surface.text(title, { ...titleFont, x: titleEndPx, y: topPx + 15.5, anchor: "end", fill: palette.soft });
	const drawTickLabel = (text: string, x: number): void => {
		const style = {
			x,
			y: topPx + 15.5,
			sizePx: 11.5,
			weight: 500,
			anchor: "middle" as const,
			isMono: true,
			fill: palette.soft,
		};
		const halfWidth = surface.widthOf(text, style) / 2;
		const isFree =
			x - halfWidth >= titleEndPx + 8 &&
			x + halfWidth <= widthPx - 2 &&
			!occupiedRanges.some(({ from, to }) => x + halfWidth + 4 > from && x - halfWidth - 4 < to);
		if (isFree) surface.text(text, style);
	};
	if (layout.stamps !== null) {
		const step = Math.max(1, Math.ceil(layout.stamps.length / Math.max(1, scale.widthPx / timestampGapPx)));
		for (let i = 0; i < layout.stamps.length; i += step) {
			const stamp = required(layout.stamps[i], "a timestamp");
			drawTickLabel(rankText(scene, stamp), layout.xOfRank(stamp));
		}
		return;
	}
	const ticks: number[][] = [];
	for (const { label: text, xPx } of computeTicks(scale, tickGapPx)) {
		const x = nameColumnPx + xPx;
		drawTickLabel(text, x);
		if (x >= nameColumnPx) ticks.push([x + 0.5, axisBottom - 4.5, x + 0.5, axisBottom]);
	}
	surface.lines(ticks, { stroke: palette.soft, widthPx: 1 });
}

/** Formats a logical timestamp: `L12` in Lamport time, `Σ12` for the sum of a vector clock. */
export function rankText({ timeBase }: Pick<TimelineScene, "timeBase">, rank: number): string {
	return `${timeBase === "vector" ? "Σ" : "L"}${rank}`;
}

export function drawLaneNames(surface: Surface, scene: TimelineScene): void {
	const { lanes, plan, palette, selectedNode, strip, topPx, bottomPx } = scene;
	const top = topPx + axisPx + stripHeightPx(strip);
	surface.rect(
		{ x: 0, y: topPx + axisPx, width: nameColumnPx - 2, height: bottomPx - topPx - axisPx },
		{ fill: palette.surface },
	);
	const sizePx = Math.min(14, Math.max(11, lanes.laneHeightPx * 0.6));
	surface.clipped({ x: 0, y: top, width: nameColumnPx - 2, height: bottomPx - top }, () => {
		for (const node of lanes.nodes) {
			const y = lanes.yOf(node) ?? 0;
			if (!isLaneVisible(scene, y)) continue;
			const style = {
				x: nameColumnPx - 12,
				y: y + sizePx * 0.35,
				sizePx,
				weight: node === selectedNode ? 750 : 600,
				anchor: "end" as const,
				fill: palette.ink,
			};
			drawLaneName(surface, plan.nodes[node]?.name ?? `#${node}`, style);
		}
	});
	if (strip.rowCount === 0) return;
	surface.text(drawingLabels.network, {
		x: nameColumnPx - 12,
		y: topPx + axisPx + 13,
		sizePx: 11.5,
		weight: 600,
		anchor: "end",
		fill: palette.soft,
	});
}

/** A long name gets smaller, and then loses its middle, because names differ at the end: `participant-1`. */
function drawLaneName(surface: Surface, name: string, style: TextStyle): void {
	const roomPx = nameColumnPx - 22;
	const sizePx = Math.max(
		nameSizePxMin,
		Math.min(style.sizePx, Math.floor((style.sizePx * roomPx) / surface.widthOf(name, style))),
	);
	const fitted = { ...style, sizePx };
	const characters = splitGraphemes(name);
	const head = characters.slice(0, -nameTailChars).join("");
	const tail = characters.slice(-nameTailChars).join("");
	const isWhole = surface.widthOf(name, fitted) <= roomPx;
	const headRoomPx = roomPx - surface.widthOf(tail, fitted);
	surface.text(isWhole ? name : truncate(head, headRoomPx, measureOn(surface, fitted)) + tail, fitted);
}

/** Marks the first event that differs from the compared run. */
export function drawDivergence(surface: Surface, scene: TimelineScene, layout: TimelineLayout): void {
	const { divergence, palette, topPx, bottomPx, widthPx } = scene;
	if (divergence?.atUs === undefined || layout.isLogicalTime) return;
	const x = layout.xAt(-1, divergence.atUs);
	if (x < nameColumnPx || x > widthPx) return;
	surface.lines([[x, topPx + axisPx, x, bottomPx]], { stroke: palette.bad, widthPx: 2, dash: [9, 4, 2, 4] });
	const text = `◆ ${timelineLabels.symbols.differs}`;
	const style = { x: x + divergenceGapPx, y: bottomPx - 8, sizePx: 11.5, weight: 650, fill: palette.bad };
	const labelWidth = surface.widthOf(text, style) + divergenceGapPx;
	// Flip the label to the left of the line if it does not fit on the right, and keep it inside the diagram.
	const fitsRight = style.x + labelWidth <= widthPx;
	textWithBackground(
		surface,
		text,
		fitsRight ? style : { ...style, x: Math.max(x - divergenceGapPx, nameColumnPx + labelWidth), anchor: "end" },
		palette.surface,
	);
}

/** Draws a pin for each note: on the lane of its node or, without a node, in the strip. */
export function drawPins(surface: Surface, scene: TimelineScene, layout: TimelineLayout): readonly TimelineSymbol[] {
	const { pins, palette, lanes, topPx } = scene;
	const placed = layout.isLogicalTime ? [] : pins.filter(({ node }) => node < 0 || lanes.yOf(node) !== undefined);
	for (const { atUs, node, label } of placed)
		drawPin({ surface, palette }, layout.xAt(node, atUs), (lanes.yOf(node) ?? topPx + axisPx + 22) - 1, label);
	return placed.length > 0 ? ["note"] : [];
}
