/** Paints a partition: a panel behind each group, and over the links the walls, the letters and the label. Pure. */
import { areaOf, boxAround, centreOf, inflate } from "../boxes.ts";
import { drawingLabels } from "../labels.ts";
import type { Point } from "../message-path.ts";
import type { DrawingPalette } from "../palette.ts";
import { hatchStrokes, type Surface } from "../surface.ts";
import { estimateWidth } from "./item-sizes.ts";
import type { Painter } from "./node-painter.ts";
import { type Boundary, letterRadiusPx, ungroupedCaptionPx, type Wall, wallBox } from "./partition-boundary.ts";
import { groupLetter } from "./partition-groups.ts";

const wallWidthPx = 9;
/** Panels extend this far beyond their zones, into the canvas's margin. The walls cover the overlap. */
const panelOverhangPx = 4;
const labelFontPx = 13;
const panelTints = ["accent", "message", "warning", "good"] as const;

export function paintWall(surface: Surface, wall: Wall, palette: DrawingPalette): void {
	const area = areaOf(wallBox(wall, wallWidthPx / 2), 0);
	surface.rect(area, { fill: palette.raised });
	surface.lines(hatchStrokes(area), { stroke: palette.bad, widthPx: 2.5 });
	surface.rect(area, { stroke: palette.bad, widthPx: 1.5 });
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

export function paintZones({ surface, palette }: Painter, { zones, ungrouped }: Boundary): void {
	for (const zone of zones) {
		const fill = palette[panelTints[zone.group % panelTints.length] ?? "accent"];
		surface.rect(areaOf(inflate(zone, panelOverhangPx), 9), { fill, fillOpacity: 0.07 });
	}
	if (ungrouped === undefined) return;
	const at = { x: ungrouped.left + 2, y: ungrouped.top + ungroupedCaptionPx - 3 };
	surface.text(drawingLabels.ungrouped, { ...at, sizePx: labelFontPx - 1, weight: 600, fill: palette.soft });
}

export function paintBoundary({ surface, palette }: Painter, { zones, walls, label }: Boundary): void {
	for (const wall of walls) paintWall(surface, wall, palette);
	for (const { group, letterAt } of zones)
		paintGroupLetter(surface, group, { ...letterAt, radius: letterRadiusPx }, palette);
	const { x, y } = centreOf(label);
	const size = { width: estimateWidth(drawingLabels.partition, labelFontPx) + 10, height: labelFontPx + 9 };
	surface.rect(areaOf(boxAround({ x, y }, size), 6), { fill: palette.raised, stroke: palette.bad, widthPx: 1.5 });
	const style = { sizePx: labelFontPx, weight: 600, anchor: "middle", fill: palette.bad } as const;
	surface.text(drawingLabels.partition, { ...style, x, y: y + 4.5 });
}
