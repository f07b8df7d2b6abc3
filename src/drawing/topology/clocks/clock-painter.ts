/** Paints the tags with the nodes' times, and marks the wrong clocks of nodes without a tag of their own. Pure. */
import { areaOf, centreOf, sizeOf } from "../../geometry/boxes.ts";
import { notePx } from "../item-sizes.ts";
import { type Painter, textRun } from "../node-painter.ts";
import { paintClock } from "../small-symbols.ts";
import type { PlacedVertex } from "../topology-layout.ts";
import { isGroupItem } from "../topology-model.ts";
import type { TopologyScene } from "../topology-scene.ts";
import { type ClockTag, tagEm } from "./clock-placement.ts";
import { hasWrongClock } from "./clock-reading.ts";

const wrongTintOpacity = 0.16;
const badge = { offsetRatio: 0.75, radiusRatio: 0.45, radiusPxMin: 4.5, radiusPxMax: 8 };

function paintTag(painter: Painter, { box, time, error, isWrong, hasIcon }: ClockTag): void {
	const { surface, palette, layout } = painter;
	const sizePx = notePx(layout.style);
	const area = areaOf(box, sizeOf(box).height / 2);
	const { y } = centreOf(box);
	const colour = isWrong ? "warning" : "ink";
	surface.rect(area, { fill: palette.raised, ...(!isWrong && { stroke: palette.faint, widthPx: 1 }) });
	if (isWrong)
		surface.rect(area, { fill: palette.select, fillOpacity: wrongTintOpacity, stroke: palette.warning, widthPx: 1.6 });
	const left = box.left + tagEm.padding * sizePx;
	if (hasIcon) paintClock(surface, { x: left + sizePx * 0.4, y, sizePx: sizePx * 0.9 }, palette[colour]);
	const timeRun = textRun(painter, time, sizePx, colour);
	const x = left + (hasIcon ? tagEm.icon * sizePx : 0);
	timeRun.paint({ x, y });
	if (error !== "") textRun(painter, error, sizePx, colour).paint({ x: x + timeRun.widthPx + tagEm.gap * sizePx, y });
}

function paintClockBadge({ surface, palette }: Painter, vertex: PlacedVertex): void {
	const radius = Math.min(badge.radiusPxMax, Math.max(badge.radiusPxMin, vertex.radius * badge.radiusRatio));
	const offsetPx = vertex.radius * badge.offsetRatio;
	const [x, y] = [vertex.x - offsetPx, vertex.y + offsetPx];
	surface.circle(x, y, radius, { fill: palette.warning, stroke: palette.surface, widthPx: 1 });
	paintClock(surface, { x, y, sizePx: radius * 1.6 }, palette.surface);
}

export function paintClocks(painter: Painter, tags: readonly ClockTag[], scene: TopologyScene): void {
	const { vertices, kind } = painter.layout;
	for (const tag of tags) paintTag(painter, tag);
	for (const [node, look] of scene.nodes.entries()) {
		const vertex = vertices[node];
		if (vertex === undefined || !hasWrongClock(look)) continue;
		const { item } = vertex;
		const hasOwnTag = !isGroupItem(item) && tags.some((tag) => tag.item === item);
		const hasGauge = item.card?.gauges.some(({ place }) => place.hidesSkew);
		// In lessons and stories, the offset in the label is enough.
		const isInLabel = look.clock === undefined && item.kind === "node" && !item.isBead && kind !== "racks";
		if (!hasOwnTag && !hasGauge && !isInLabel) paintClockBadge(painter, vertex);
	}
}
