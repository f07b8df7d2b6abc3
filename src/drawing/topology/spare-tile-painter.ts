/** Paints the tiles that switch spares on. Pure. */
import { areaOf, type Box, centreOf, enclose, inflate, sizeOf } from "../geometry/boxes.ts";
import { ringColourOf } from "./group-painter.ts";
import { labelSides, lineHeight, notePx } from "./item-sizes.ts";
import { dimOpacity, Line, type Painter, type Run, textRun } from "./node-painter.ts";
import { paintIcon } from "./node-symbol.ts";
import type { TopologyScene } from "./topology-scene.ts";
import type { PlacedItem } from "./wiring-layout/placement.ts";

const plusIcon = "M12 3v18M3 12h18";
const outline = { cornerPx: 8, heightPxMax: 44, widthPx: 1.3, dash: [4, 3] };
const ring = { gapPx: 3, widthPx: 3 };

/** Like the labels of its neighbours, the text stands beside the plus, or outside the outline. */
const isTextInside = ({ side }: PlacedItem): boolean => labelSides[side].y === 0;

export function tileBoxOf(item: PlacedItem): Box {
	if (!isTextInside(item)) return item.body;
	const halfPx = Math.min(outline.heightPxMax, sizeOf(item.body).height) / 2;
	return { ...enclose(item.body, item.label), top: item.y - halfPx, bottom: item.y + halfPx };
}

function plusRun({ surface, palette }: Painter, sizePx: number): Run {
	const style = { stroke: palette.soft, widthPx: 1.7 };
	return {
		widthPx: sizePx,
		paint: ({ x, y }) => paintIcon(surface, plusIcon, { x: x + sizePx / 2, y, sizePx }, style),
	};
}

function paintSpareTile(painter: Painter, item: PlacedItem, text: string): void {
	const { surface, palette, layout } = painter;
	const { cornerPx, widthPx, dash } = outline;
	const box = tileBoxOf(item);
	const { width } = sizeOf(box);
	surface.rect(areaOf(box, cornerPx), { stroke: palette.quiet, widthPx, dash });
	const words = textRun(painter, text, notePx(layout.style), "quiet");
	const inside = new Line(width, layout.style);
	inside.add(plusRun(painter, isTextInside(item) ? notePx(layout.style) : width / 2));
	if (isTextInside(item)) inside.add(words);
	inside.paint(box, centreOf(box).y, "below");
	if (isTextInside(item)) return;
	const { label, side } = item;
	const outside = new Line(sizeOf(label).width, layout.style);
	outside.add(words);
	const halfPx = lineHeight(layout.style) / 2;
	outside.paint(label, labelSides[side].y > 0 ? label.top + halfPx : label.bottom - halfPx, side);
}

export function paintSpareTiles(painter: Painter, scene: TopologyScene): void {
	const { surface, palette, layout } = painter;
	for (const item of layout.items) {
		const { tileText, isBead, vertices } = item;
		const look = scene.nodes[vertices[0]];
		if (tileText === undefined || isBead || look === undefined) continue;
		surface.faded(scene.isQuiet ? dimOpacity : 1, () => paintSpareTile(painter, item, tileText));
		const colour = ringColourOf(look);
		const area = areaOf(inflate(tileBoxOf(item), ring.gapPx), outline.cornerPx + ring.gapPx);
		if (colour !== undefined) surface.rect(area, { stroke: palette[colour], widthPx: ring.widthPx });
	}
}
