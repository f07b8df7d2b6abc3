/**
 * Paints a scene in a layout, on any surface: regions, partition, links, nodes and groups. Messages are the caller's.
 * Pure.
 */
import { areaOf, centreOf } from "../boxes.ts";
import { paintGroup, paintGroupFrame } from "./group-painter.ts";
import { displayName, notePx } from "./item-sizes.ts";
import { paintLinks } from "./link-painter.ts";
import { type Painter, paintNode } from "./node-painter.ts";
import { paintNodeSymbol } from "./node-symbol.ts";
import { groupDashes, groupLetter, groupOutlines } from "./partition-shapes.ts";
import type { PlacedItem } from "./placement.ts";
import type { TopologyScene } from "./topology-scene.ts";

const letterRadiusPx = 10;

function paintPartition({ surface, palette, layout }: Painter, groups: NonNullable<TopologyScene["partition"]>): void {
	const outlines = groupOutlines(groups, layout.vertices);
	for (const { groupIndex, corners } of outlines) {
		const style = {
			fill: groupIndex === 0 ? palette.bad : palette.accent,
			fillOpacity: 0.07,
			stroke: palette.bad,
			widthPx: 2.5,
			dash: groupDashes(groupIndex),
		};
		surface.lines([corners.flatMap(({ x, y }) => [x, y])], style, true);
	}
	const clamp = (px: number, lengthPx: number): number =>
		Math.min(lengthPx - letterRadiusPx, Math.max(letterRadiusPx, px));
	for (const { groupIndex, letterPosition } of outlines) {
		if (letterPosition === undefined) continue;
		const x = clamp(letterPosition.x, layout.size.width);
		const y = clamp(letterPosition.y, layout.size.height);
		surface.circle(x, y, letterRadiusPx, { fill: palette.bad });
		surface.text(groupLetter(groupIndex), {
			x,
			y: y + 4.5,
			sizePx: 13,
			weight: 700,
			anchor: "middle",
			fill: palette.raised,
		});
	}
}

/** A region's switch bears the region's name. */
function paintSwitch({ surface, palette, layout }: Painter, { x, y, body, label, name, role }: PlacedItem): void {
	paintNodeSymbol(surface, { x, y, radius: body.right - x, role }, palette);
	const centre = centreOf(label);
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

export function paintTopology(painter: Painter, scene: TopologyScene): void {
	const { surface, palette, layout } = painter;
	for (const region of layout.regions)
		surface.rect(areaOf(region, 9), { fill: palette.surface, stroke: palette.line, widthPx: 1.5 });
	for (const item of layout.items) if (item.vertices.length > 1) paintGroupFrame(painter, item, scene);
	if (scene.partition !== null) paintPartition(painter, scene.partition);
	paintLinks(painter, scene);
	for (const item of layout.items) {
		const vertex = layout.vertices[item.vertices[0]];
		const look = scene.nodes[item.vertices[0]];
		if (item.kind === "switch") paintSwitch(painter, item);
		else if (item.kind !== "node") paintGroup(painter, item, scene);
		else if (vertex !== undefined && look !== undefined) paintNode(painter, vertex, look);
	}
}
