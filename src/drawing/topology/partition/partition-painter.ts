/** Paints a partition: a floor inside each wall, and over the links the walls, their letters and the label. Pure. */
import { areaOf, boxAround, centreOf } from "../../geometry/boxes.ts";
import { distance, nearestOnPolyline, type Point } from "../../geometry/points.ts";
import { closed, type Polygon } from "../../geometry/polygons.ts";
import { drawingLabels } from "../../labels.ts";
import type { DrawingPalette } from "../../palette.ts";
import { type Surface, toStroke } from "../../surface.ts";
import { estimateWidth } from "../../text/fonts.ts";
import type { Painter } from "../node-painter.ts";
import type { WallLine } from "./corridors.ts";
import { type Boundary, isInFold, letterRadiusPx } from "./partition-boundary.ts";
import { groupLetter } from "./partition-groups.ts";

const labelFontPx = 13;
const wallEdgePx = 1.2;
const wallStripes = [2.5, 4];

export function paintFloor(surface: Surface, outline: Polygon, palette: DrawingPalette): void {
	surface.lines([toStroke(outline)], { fill: palette.raised, fillOpacity: 0.85 });
}

export function paintWall(surface: Surface, { points, widthPx }: WallLine, palette: DrawingPalette): void {
	const strokes = [toStroke(points)];
	const inner = { widthPx: widthPx - wallEdgePx * 2 };
	surface.lines(strokes, { stroke: palette.bad, widthPx });
	surface.lines(strokes, { ...inner, stroke: palette.raised });
	surface.lines(strokes, { ...inner, stroke: palette.bad, dash: wallStripes });
}

export function paintGroupLetter(
	surface: Surface,
	group: number,
	{ x, y, radius }: Point & { readonly radius: number },
	palette: DrawingPalette,
): void {
	const letter = groupLetter(group);
	const size = { width: Math.max(radius * 2, estimateWidth(letter, labelFontPx) + 4), height: radius * 2 };
	surface.rect(areaOf(boxAround({ x, y }, size), 4), { fill: palette.ink });
	surface.text(letter, { x, y: y + 4.5, sizePx: labelFontPx, weight: 700, anchor: "middle", fill: palette.raised });
}

export function paintBoundary({ surface, palette, layout }: Painter, { enclosures, wallLines }: Boundary): void {
	for (const line of wallLines) paintWall(surface, line, palette);
	for (const { group, letterAt, outline } of enclosures.filter((wall) => !isInFold(wall, layout))) {
		if (letterAt === undefined) continue;
		const nearest = nearestOnPolyline(letterAt, closed(outline));
		if (distance(nearest, letterAt) > letterRadiusPx)
			surface.lines([toStroke([nearest, letterAt])], { stroke: palette.ink });
		paintGroupLetter(surface, group, { ...letterAt, radius: letterRadiusPx }, palette);
	}
}

/** For drawings that have no button in its place. Paints nothing without a partition. */
export function paintBoundaryLabel({ surface, palette, layout }: Painter): void {
	if (layout.boundary === undefined) return;
	const { label } = layout.boundary;
	const { x, y } = centreOf(label);
	surface.rect(areaOf(label, 7), { fill: palette.raised, stroke: palette.bad, widthPx: 1.5 });
	surface.text(drawingLabels.partition, { x, y: y + 5, sizePx: 15, weight: 600, anchor: "middle", fill: palette.bad });
}
