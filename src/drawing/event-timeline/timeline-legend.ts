/** The timeline's legend: a sample and a label for each symbol that was drawn, for the window and for exports. Pure. */

import type { NodeNoun } from "../../shared/plan/node-noun.ts";
import { drawPin } from "../note-pin.ts";
import { timelineLabels } from "./timeline-labels.ts";
import type { TimelineScene } from "./timeline-scene.ts";
import {
	type ArrowShape,
	type ArrowSymbol,
	drawArrow,
	drawBand,
	drawDensityBars,
	drawDensityCrosses,
	drawMark,
	drawPartitionTint,
	type Pen,
	type TimelineSymbol,
} from "./timeline-symbols.ts";
import type { TimelineTimeBase } from "./timeline-types.ts";

export const sampleWidthPx = 30;
export const sampleHeightPx = 20;
const marginPx = 24;
const rowPx = 24;
const gapPx = 20;
const font = { sizePx: 12 } as const;

export interface LegendEntry {
	readonly symbol: TimelineSymbol;
	readonly label: string;
}

export function legendEntries(
	symbols: ReadonlySet<TimelineSymbol>,
	timeBase: TimelineTimeBase,
	nodeNoun: NodeNoun,
): readonly LegendEntry[] {
	const labels = {
		...timelineLabels.symbols,
		...timelineLabels.nodeSymbols(nodeNoun.one),
		selectedTime: timelineLabels.selectedTime[timeBase],
	};
	const ordered = Object.keys(labels) as readonly TimelineSymbol[];
	return ordered.filter((symbol) => symbols.has(symbol)).map((symbol) => ({ symbol, label: labels[symbol] }));
}

/** Draws a sample of a symbol from `x` to the right, centred on `y`. */
export function drawSample(pen: Pen, symbol: TimelineSymbol, x: number, y: number): void {
	const middle = x + sampleWidthPx / 2;
	const area = { x: x + 3, y: y - 6, width: sampleWidthPx - 6, height: 12 };
	switch (symbol) {
		case "sent":
		case "delivered":
		case "differs":
		case "local":
		case "localGroup":
		case "start":
		case "fault":
		case "repair":
			drawMark(pen, { symbol, x: middle, y, count: 3 }, "plain");
			return;
		case "outage":
		case "waiting":
		case "degraded":
			drawBand(pen, symbol, area);
			return;
		case "partition":
			drawPartitionTint(pen, area);
			return;
		case "density":
			drawDensityBars(pen, [middle - 8, y - 3, 8, 6, middle + 1, y - 6, 8, 12]);
			return;
		case "densityLoss":
			drawDensityCrosses(pen, [middle - 4, middle + 4], y);
			return;
		case "note":
			drawPin(pen, middle, y + 10, "1");
			return;
		case "selectedTime":
			pen.surface.lines([[middle, y - 9, middle, y + 9]], { stroke: pen.palette.select, widthPx: 2.5 });
			return;
		default:
			drawArrowSample(pen, symbol, x, y);
	}
}

function drawArrowSample(pen: Pen, symbol: ArrowSymbol | "duplicate" | "past" | "future", x: number, y: number): void {
	const right = x + sampleWidthPx - 1;
	const isInCone = symbol === "past" || symbol === "future";
	const whole: ArrowShape = {
		symbol: isInCone || symbol === "duplicate" ? "message" : symbol,
		fromX: x,
		fromY: y,
		toX: symbol === "lostToHidden" ? right - 5 : right,
		toY: y,
		isDuplicate: symbol === "duplicate",
		isEndClipped: false,
		pointer: null,
	};
	// These symbols differ in how they meet the receiver's lane, so their samples include one.
	const laneY = y + 5;
	const stop = { fromY: y - 9, toX: right - 8, toY: y - 5 };
	const pointer = { fromX: stop.toX, fromY: stop.toY, toX: stop.toX, toY: laneY + 4 };
	const hasPointer = symbol === "lostOnTheWay" || symbol === "inTransit";
	const hasLane = hasPointer || symbol === "lostAtReceiver";
	const lineY = hasPointer ? pointer.toY : laneY;
	if (hasLane) pen.surface.lines([[x, lineY, right, lineY]], { stroke: pen.palette.line, widthPx: 1.5 });
	const shape = hasLane ? { ...whole, ...stop, ...(hasPointer ? { pointer } : { toY: laneY }) } : whole;
	drawArrow(pen, shape, { highlight: isInCone ? symbol : "plain", isCrowded: false, crossRadiusPx: 3.5 });
}

/**
 * Draws the legend of an export below `topPx`, in as many rows as it needs.
 * @returns its lower edge
 */
export function drawTimelineLegend(
	pen: Pen,
	entries: readonly LegendEntry[],
	{ topPx, widthPx }: Pick<TimelineScene, "topPx" | "widthPx">,
): number {
	const { surface, palette } = pen;
	surface.lines([[20, topPx + 8, widthPx - 20, topPx + 8]], { stroke: palette.line, widthPx: 1 });
	let x = marginPx;
	let y = topPx + 26;
	for (const { symbol, label } of entries) {
		const entryWidthPx = sampleWidthPx + 5 + surface.widthOf(label, font);
		if (x + entryWidthPx > widthPx - marginPx) {
			x = marginPx;
			y += rowPx;
		}
		drawSample(pen, symbol, x, y);
		surface.text(label, { ...font, x: x + sampleWidthPx + 5, y: y + 4, fill: palette.soft });
		x += entryWidthPx + gapPx;
	}
	return y + 16;
}
