/** Paints the arrows between tokens and nodes: copied to, waits for, follows, no longer calls. Pure. */
import type { Arrow } from "../../../shared/view/shelves.ts";
import { arrowhead, type HeadSize } from "../../geometry/arrowhead.ts";
import { type Box, contains } from "../../geometry/boxes.ts";
import {
	distance,
	interpolate,
	offsetFromLine,
	type Point,
	pointAlong,
	polylineLength,
	startOf,
} from "../../geometry/points.ts";
import type { DrawingColour } from "../../palette.ts";
import { toStroke } from "../../surface.ts";
import type { Painter } from "../node-painter.ts";
import type { DrawnArrow } from "./arrow-routes.ts";

export interface ArrowStyle {
	readonly colour: DrawingColour;
	readonly widthPx: number;
	readonly dash?: readonly number[];
}

export const arrowStyles: { readonly [kind in Arrow["kind"]]: ArrowStyle } = {
	transfer: { colour: "accent", widthPx: 2.6 },
	wait: { colour: "warning", widthPx: 2.4, dash: [7, 4] },
	stuck: { colour: "bad", widthPx: 3.4 },
	follow: { colour: "accent", widthPx: 2 },
	open: { colour: "warning", widthPx: 3 },
};
const headSize = (linePx: number): HeadSize => ({ lengthPx: 10, widthPx: 7 + 2 * linePx });
/** The lever's ratios are of the gap, and the gap's ratio is of the whole line. */
const openSwitch = { gapPxMax: 48, gapRatioMax: 0.5, reachRatio: 0.85, liftRatio: 0.55, contactRatio: 0.11 };

function partsOutside(points: readonly Point[], gaps: readonly Box[]): readonly (readonly Point[])[] {
	const parts: Point[][] = [[]];
	for (const point of points) {
		if (gaps.some((gap) => contains(gap, point))) parts.push([]);
		else parts.at(-1)?.push(point);
	}
	return parts.filter(({ length }) => length > 1);
}

/** A line with a gap between two contacts, and a raised lever on the caller's side. */
function paintOpenSwitch({ surface, palette }: Omit<Painter, "layout">, points: readonly Point[]): void {
	const lengthPx = polylineLength(points);
	const gapPx = Math.min(openSwitch.gapPxMax, lengthPx * openSwitch.gapRatioMax);
	const middle = pointAlong(points, 0.5);
	const untilGap = (line: readonly Point[], ratio: number): readonly Point[] => {
		const end = pointAlong(points, ratio);
		const passed = line.findIndex((point) => distance(point, startOf(line)) >= distance(end, startOf(line)));
		return [...line.slice(0, Math.max(1, passed)), end];
	};
	const halfRatio = gapPx / 2 / (lengthPx || 1);
	const wires = [untilGap(points, 0.5 - halfRatio), untilGap(points.toReversed(), 0.5 + halfRatio)];
	const [pivot = middle, contact = middle] = wires.map((wire) => wire.at(-1));
	const reach = interpolate(pivot, contact, openSwitch.reachRatio);
	const liftedBy = (ratio: number): Point => offsetFromLine(pivot, contact, reach, gapPx * ratio);
	const [upper, lower] = [liftedBy(openSwitch.liftRatio), liftedBy(-openSwitch.liftRatio)];
	const style = { stroke: palette[arrowStyles.open.colour], widthPx: arrowStyles.open.widthPx };
	// The link under it must not close the gap.
	surface.lines([toStroke([pivot, contact])], { ...style, stroke: palette.paper });
	surface.lines([...wires, [pivot, upper.y <= lower.y ? upper : lower]].map(toStroke), style);
	for (const { x, y } of [pivot, contact])
		surface.circle(x, y, gapPx * openSwitch.contactRatio, { ...style, fill: palette.raised });
}

export function paintRelationArrow(
	painter: Omit<Painter, "layout">,
	arrow: Pick<DrawnArrow, "kind" | "points" | "gaps">,
): void {
	if (arrow.kind === "open") paintOpenSwitch(painter, arrow.points);
	else paintStyledArrow(painter, arrow, arrowStyles[arrow.kind]);
}

export function paintStyledArrow(
	{ surface, palette }: Omit<Painter, "layout">,
	{ points, gaps = [] }: Pick<DrawnArrow, "points" | "gaps">,
	{ colour, ...line }: ArrowStyle,
): void {
	const { shaft, corners } = arrowhead(points, headSize(line.widthPx));
	surface.lines(partsOutside(shaft, gaps).map(toStroke), { ...line, stroke: palette[colour] });
	surface.lines([toStroke(corners)], { fill: palette[colour] }, true);
}
