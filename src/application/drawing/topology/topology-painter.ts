/**
 * Paints a scene in a layout, on any surface: regions, partition, links, nodes and groups. Messages are the caller's.
 * Pure.
 */
import { areaOf, centreOf } from "../boxes.ts";
import { paintBeads } from "./bead-painter.ts";
import { paintGroup, paintGroupFrame } from "./group-painter.ts";
import { displayName, notePx } from "./item-sizes.ts";
import { paintLinks } from "./link-painter.ts";
import { dimOpacity, type Painter, paintNode } from "./node-painter.ts";
import { paintNodeSymbol } from "./node-symbol.ts";
import { paintBoundary, paintFloor } from "./partition-painter.ts";
import type { PlacedItem } from "./placement.ts";
import type { TopologyScene } from "./topology-scene.ts";

/** A region's switch bears the region's name. */
function paintSwitch({ surface, palette, layout }: Painter, item: PlacedItem): void {
	const { x, y, body, label, name, role } = item;
	const isNameInside = label.right === label.left;
	const radius = (body.bottom - y) * (isNameInside ? 0.4 : 1);
	if (isNameInside) surface.rect(areaOf(body, 10), { fill: palette.raised, stroke: palette.faint, widthPx: 2 });
	paintNodeSymbol(surface, { x, y: isNameInside ? y - radius : y, radius, role }, palette);
	const centre = isNameInside ? { x, y: y + radius * 1.2 } : centreOf(label);
	const sizePx = notePx(layout.style);
	surface.text(displayName(name), {
		x: centre.x,
		y: centre.y + sizePx * 0.35,
		sizePx,
		weight: 600,
		anchor: "middle",
		fill: palette.soft,
	});
}

/** @param painter its layout must be the one for the scene's partition */
export function paintTopology(painter: Painter, scene: TopologyScene): void {
	const { surface, palette, layout } = painter;
	for (const region of layout.regions)
		surface.rect(areaOf(region, 9), { fill: palette.surface, stroke: palette.line, widthPx: 1.5 });
	for (const { x, y, radius } of scene.isQuiet ? [] : layout.discs)
		surface.circle(x, y, radius, { fill: palette.surface, stroke: palette.line, widthPx: 1.5 });
	for (const outline of layout.boundary?.corridors.flatMap(({ outlines }) => outlines) ?? [])
		paintFloor(surface, outline, palette);
	for (const { outline } of layout.boundary?.enclosures ?? []) paintFloor(surface, outline, palette);
	for (const item of layout.items) if (item.vertices.length > 1) paintGroupFrame(painter, item, scene);
	paintLinks(painter, scene);
	if (layout.boundary !== undefined) paintBoundary(painter, layout.boundary);
	for (const item of layout.items) {
		const vertex = layout.vertices[item.vertices[0]];
		const look = scene.nodes[item.vertices[0]];
		if (item.kind === "switch") surface.faded(scene.isQuiet ? dimOpacity : 1, () => paintSwitch(painter, item));
		else if (item.kind !== "node") paintGroup(painter, item, scene);
		else if (vertex === undefined || look === undefined || item.isBead) continue;
		else if (scene.isQuiet && look.isDimmed)
			surface.faded(dimOpacity, () => paintNode(painter, vertex, { ...look, isDimmed: false }));
		else paintNode(painter, vertex, look);
	}
	paintBeads(painter, scene);
}
