/** Paints the arrows between tokens and nodes: copied to, waits for, follows. Pure. */
import type { Arrow } from "../../../../shared/view/shelves.ts";
import { type Box, contains } from "../../boxes.ts";
import { distance, offsetFromLine, type Point } from "../../message-path.ts";
import type { DrawingColour } from "../../palette.ts";
import { trimStart } from "../link-routes.ts";
import { toStroke } from "../link-symbols.ts";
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
};
const head = { lengthPx: 10, halfWidthPx: 3.5 };

function partsOutside(points: readonly Point[], gaps: readonly Box[]): readonly (readonly Point[])[] {
	const parts: Point[][] = [[]];
	for (const point of points) {
		if (gaps.some((gap) => contains(gap, point))) parts.push([]);
		else parts.at(-1)?.push(point);
	}
	return parts.filter(({ length }) => length > 1);
}

export function paintArrow(
	painter: Omit<Painter, "layout">,
	arrow: Pick<DrawnArrow, "kind" | "points" | "gaps">,
): void {
	paintStyledArrow(painter, arrow, arrowStyles[arrow.kind]);
}

export function paintStyledArrow(
	{ surface, palette }: Omit<Painter, "layout">,
	{ points, gaps = [] }: Pick<DrawnArrow, "points" | "gaps">,
	{ colour, ...line }: ArrowStyle,
): void {
	const tip = points.at(-1) as Point;
	const shaft = trimStart(points.toReversed(), (point) => distance(point, tip) < head.lengthPx).toReversed();
	const base = shaft.at(-1) as Point;
	const cornerAt = (side: number): Point => offsetFromLine(base, tip, base, side * (head.halfWidthPx + line.widthPx));
	surface.lines(partsOutside(shaft, gaps).map(toStroke), { ...line, stroke: palette[colour] });
	surface.lines([toStroke([cornerAt(1), tip, cornerAt(-1)])], { fill: palette[colour] }, true);
}
