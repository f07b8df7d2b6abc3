/**
 * The symbols of the timeline. Each has one meaning and differs from the others in shape, not only in colour. The
 * diagram and its legend both draw them with the functions here. Pure.
 */
import { doubleLineOffsetPx } from "../duplicate-icon.ts";
import { arrowhead } from "../geometry/arrowhead.ts";
import { distance, offsetFromLine, type Point } from "../geometry/points.ts";
import { type DrawingColour, type DrawingPalette, withOpacity } from "../palette.ts";
import {
	type Area,
	crossStrokes,
	diamond,
	hatchStrokes,
	type ShapeStyle,
	type Stroke,
	type Surface,
	smallHead,
	toStroke,
	triangle,
} from "../surface.ts";
import { type Highlight, highlightColour, pastDash } from "./timeline-highlight.ts";

/** Events on a lane. A `differs` mark replaces `sent` and `delivered` after the divergence from a compared run. */
export type MarkSymbol = "sent" | "delivered" | "differs" | "local" | "localGroup" | "start" | "fault" | "repair";
export type ArrowSymbol = "message" | "inTransit" | "lostOnTheWay" | "lostAtReceiver" | "lostToHidden" | "indirect";
export type BandSymbol = "outage" | "waiting" | "degraded";
export type TimelineSymbol =
	| MarkSymbol
	| ArrowSymbol
	| BandSymbol
	| "duplicate"
	| "partition"
	| "density"
	| "densityLoss"
	| "note"
	| "selectedTime"
	| "past"
	| "future";

export interface Pen {
	readonly surface: Surface;
	readonly palette: DrawingPalette;
}

export interface MarkShape {
	readonly symbol: MarkSymbol;
	readonly x: number;
	readonly y: number;
	/** Number of events in a `localGroup`. */
	readonly count: number;
}

const markColours: { readonly [name in MarkSymbol]: DrawingColour } = {
	sent: "message",
	delivered: "message",
	differs: "message",
	local: "soft",
	localGroup: "soft",
	start: "good",
	fault: "bad",
	repair: "good",
};

/** Radius of the mark for `count` local events. */
export function localRadiusPx(count: number): number {
	if (count === 1) return 2.5;
	return count < 10 ? 7 : count < 100 ? 9 : 11.5;
}

export function drawMark({ surface, palette }: Pen, { symbol, x, y, count }: MarkShape, highlight: Highlight): void {
	const { colour, opacity } = highlightColour(highlight, palette[markColours[symbol]], palette);
	const filled = { fill: colour, fillOpacity: opacity };
	const hollow = { fill: palette.surface, stroke: colour, strokeOpacity: opacity };
	const radiusPx = highlight === "self" ? 5 : 4;
	switch (symbol) {
		case "sent":
			surface.circle(x, y, radiusPx, filled);
			return;
		case "delivered":
			surface.circle(x, y, radiusPx, { ...hollow, widthPx: 2 });
			return;
		case "differs":
			diamond(surface, x, y, radiusPx * 1.45, filled);
			return;
		case "local":
			surface.rect({ x: x - 2.5, y: y - 2.5, width: 5, height: 5 }, filled);
			return;
		case "localGroup":
			surface.circle(x, y, localRadiusPx(count), { ...hollow, widthPx: 1.5 });
			surface.text(count > 99 ? "99+" : String(count), {
				x,
				y: y + 3.9,
				sizePx: 11,
				weight: 650,
				anchor: "middle",
				fill: opacity < 1 ? withOpacity(colour, opacity * 2) : colour,
			});
			return;
		case "start":
			surface.lines([[x + 4, y - 7, x - 1, y - 7, x - 1, y + 7, x + 4, y + 7]], {
				stroke: colour,
				strokeOpacity: opacity,
				widthPx: 2.5,
			});
			return;
		case "fault":
		case "repair":
			// A fault points down, as on the time bar.
			// The outline separates a fault and a repair at the same time, as in the restart of a running node.
			triangle(surface, x, y, { ...filled, stroke: palette.surface, widthPx: 1 }, symbol === "fault" ? -1 : 1);
	}
}

export interface Line {
	readonly fromX: number;
	readonly fromY: number;
	readonly toX: number;
	readonly toY: number;
}

export interface ArrowShape extends Line {
	readonly symbol: ArrowSymbol;
	readonly isDuplicate: boolean;
	/** The line leaves the diagram, so it has no arrowhead or cross. */
	readonly isEndClipped: boolean;
	/** From the end of a message that has not arrived to its receiver's lane; null for other messages. */
	readonly pointer: Line | null;
}

const pointerHead = { lengthPx: 3, widthPx: 6 };
const lostDash = [5, 4];
const arrowLooks: { readonly [name in ArrowSymbol]: { colour: DrawingColour; dash?: readonly number[] } } = {
	message: { colour: "message" },
	inTransit: { colour: "message", dash: [2, 3] },
	lostOnTheWay: { colour: "bad", dash: lostDash },
	lostAtReceiver: { colour: "bad", dash: lostDash },
	lostToHidden: { colour: "bad", dash: lostDash },
	indirect: { colour: "quiet", dash: [7, 5] },
};

export function isLossSymbol(symbol: ArrowSymbol): boolean {
	return symbol === "lostOnTheWay" || symbol === "lostAtReceiver" || symbol === "lostToHidden";
}

export interface ArrowEmphasis {
	readonly highlight: Highlight;
	/** Among many arrows, each is fainter and has no head. */
	readonly isCrowded: boolean;
	readonly crossRadiusPx: number;
}

function arrowStyle(palette: DrawingPalette, symbol: ArrowSymbol, { highlight, isCrowded }: ArrowEmphasis): ShapeStyle {
	const { colour, dash } = arrowLooks[symbol];
	const dashed = dash === undefined ? {} : { dash };
	if (highlight === "past") return { stroke: palette.past, widthPx: 3, dash: pastDash };
	if (highlight === "future") return { stroke: palette.future, widthPx: 3, ...dashed };
	const strokeOpacity = highlight === "dim" ? 0.14 : isCrowded ? 0.4 : 0.78;
	return { stroke: palette[colour], strokeOpacity, widthPx: isCrowded ? 1 : 1.5, ...dashed };
}

export function drawArrow({ surface, palette }: Pen, shape: ArrowShape, emphasis: ArrowEmphasis): void {
	const { symbol, fromX, fromY, toX, toY, pointer } = shape;
	const style = arrowStyle(palette, symbol, emphasis);
	const { dash, ...solid } = style;
	const from = { x: fromX, y: fromY };
	const to = { x: toX, y: toY };
	const lines = shape.isDuplicate ? doubleLine(from, to) : [[fromX, fromY, toX, toY]];
	const hasHead = (symbol === "message" || symbol === "indirect") && !shape.isEndClipped && !emphasis.isCrowded;
	const head =
		hasHead && distance(from, to) >= smallHead.linePxMin
			? toStroke(arrowhead([from, to], smallHead).corners)
			: undefined;
	// The arrowhead is solid even if the line is dashed.
	surface.lines(head === undefined || dash !== undefined ? lines : [...lines, head], style);
	if (head !== undefined && dash !== undefined) surface.lines([head], solid);
	if (pointer !== null) surface.lines(pointerStrokes(pointer), { ...solid, widthPx: 1 });
	if (!isLossSymbol(symbol) || shape.isEndClipped) return;
	const isDim = emphasis.highlight === "dim";
	const crossStyle = { ...solid, strokeOpacity: isDim ? 0.14 : 1, widthPx: emphasis.crossRadiusPx < 4 ? 1.7 : 2.3 };
	surface.lines(crossStrokes(toX, toY, emphasis.crossRadiusPx), crossStyle);
}

/** A thin vertical line with a small head. It stops short, because two opposite heads on a lane would form a cross. */
function pointerStrokes({ fromY, toX: x, toY }: Line): readonly Stroke[] {
	const tipY = toY - Math.sign(toY - fromY) * pointerHead.lengthPx;
	const points = [fromY, tipY].map((y) => ({ x, y }));
	return [points, arrowhead(points, pointerHead).corners].map(toStroke);
}

/** Two parallel lines, which mark a duplicate. */
function doubleLine(from: Point, to: Point): readonly Stroke[] {
	return [1, -1].map((side) =>
		toStroke([from, to].map((end) => offsetFromLine(from, to, end, side * doubleLineOffsetPx))),
	);
}

export const bandColours: { readonly [name in BandSymbol]: DrawingColour } = {
	outage: "bad",
	waiting: "quiet",
	degraded: "warning",
};
const stripeGapPx = 6;

/** An outage is hatched, waiting has upright stripes, and a degradation only an outline. */
export function drawBand({ surface, palette }: Pen, symbol: BandSymbol, area: Area): void {
	const colour = palette[bandColours[symbol]];
	surface.rect(area, { fill: colour, fillOpacity: 0.12, stroke: colour, widthPx: 1.3 });
	if (symbol === "degraded") return;
	const pattern = symbol === "outage" ? hatchStrokes(area) : stripeStrokes(area);
	surface.lines(pattern, { stroke: colour, strokeOpacity: 0.4, widthPx: 1.3 });
}

function stripeStrokes({ x, y, width, height }: Area): readonly Stroke[] {
	const strokes: Stroke[] = [];
	for (let stripeX = Math.ceil(x / stripeGapPx) * stripeGapPx; stripeX < x + width; stripeX += stripeGapPx)
		strokes.push([stripeX, y, stripeX, y + height]);
	return strokes;
}

export function drawPartitionTint({ surface, palette }: Pen, area: Area): void {
	surface.rect(area, { fill: palette.bad, fillOpacity: 0.09 });
}

/** @param areas flat, as for `Surface.bars` */
export function drawDensityBars({ surface, palette }: Pen, areas: Stroke): void {
	surface.bars(areas, { fill: palette.message, fillOpacity: 0.7 });
}

export function drawDensityCrosses({ surface, palette }: Pen, xs: readonly number[], y: number): void {
	const crosses = xs.flatMap((x) => crossStrokes(x, y, 2.5));
	surface.lines(crosses, { stroke: palette.bad, widthPx: 1.6 });
}
