/** Paints the small cluster with the symbols of the full drawing. Pure. */

import { areaOf, centreOf, inflate } from "../../geometry/boxes.ts";
import { pointAlong } from "../../geometry/points.ts";
import { toStroke } from "../../surface.ts";
import { paintFrameBox } from "../flow-painter/frame-painter.ts";
import { paintTile } from "../group-painter.ts";
import { legibleFontPxMin } from "../item-sizes.ts";
import { createLine, worstState } from "../link-lines.ts";
import { paintLinkArrowhead, paintLinkMark, paintStrand, strandColour } from "../link-symbols.ts";
import { type Painter, paintNodeBody } from "../node-painter.ts";
import { paintNodeSymbol } from "../node-symbol.ts";
import { groupLetter } from "../partition/partition-groups.ts";
import { paintQueueBadge } from "../small-symbols.ts";
import { hasOwnFault, type TopologyScene } from "../topology-scene.ts";
import type { SmallLayout } from "./small-layout.ts";
import type { SmallLine } from "./small-lines.ts";
import { type Spot, symbolRadiusMin } from "./small-pieces.ts";

type Brush = Omit<Painter, "layout">;

export interface SmallPicture {
	readonly layout: SmallLayout;
	readonly scene: TopologyScene;
	readonly lines: readonly SmallLine[];
}

const lineWidthPx = 1.3;
const markRadiusPx = 7;
/** More marks would cover the nodes. */
const marksMax = 12;
const arrowRatio = 0.75;
const nameBackdropOpacity = 0.8;

function paintLine({ surface, palette }: Brush, { points, look }: SmallLine): void {
	if (look.isSelected) surface.lines([toStroke(points)], { stroke: palette.select, strokeOpacity: 0.8, widthPx: 7 });
	for (const strand of createLine("stub", points, [look]).strands) {
		paintStrand(surface, strand.points, { state: strand.state, widthPx: lineWidthPx, opacity: 1 }, palette);
		if (strand.isOneWay) paintLinkArrowhead(surface, strand.points, arrowRatio, strandColour(strand.state, palette));
	}
}

function paintSpot(brush: Brush, spot: Spot, { layout, scene }: SmallPicture): void {
	const { surface, palette } = brush;
	const look = scene.nodes[spot.vertex];
	if (spot.label !== undefined) {
		const { x, y } = centreOf(spot.label.box);
		const sizePx = layout.fontPx;
		const emphasis = look?.isSelected ? { fill: palette.ink, weight: 600 } : { fill: palette.soft, weight: 400 };
		if (layout.frames.every(({ nodes }) => !nodes.includes(spot.vertex)))
			surface.rect(areaOf(inflate(spot.label.box, -1), 3), { fill: palette.surface, fillOpacity: nameBackdropOpacity });
		surface.text(spot.label.text, { x, y: y + sizePx * 0.35, sizePx, anchor: "middle", ...emphasis });
	}
	if (look === undefined) paintNodeSymbol(surface, spot, palette);
	else if (spot.radius >= symbolRadiusMin) paintNodeBody(brush, spot, look);
	else paintTile(brush, spot, look);
}

/** There is no room for walls, so the sides of a partition get their letters. Tiles outside the largest get a border. */
function paintSides({ surface, palette }: Brush, { layout, scene }: SmallPicture): void {
	const sides = scene.partition ?? [];
	const sideOf = new Map(sides.flatMap((nodes, side) => nodes.map((node) => [node, side] as const)));
	const largestSize = Math.max(...sides.map(({ length }) => length));
	const largest = sides.findIndex(({ length }) => length === largestSize);
	const paintLetter = (side: number, x: number, y: number): void =>
		paintQueueBadge(surface, groupLetter(side), { x, y, sizePx: legibleFontPxMin }, palette);
	const lettered = new Set<number>();
	for (const { nodes, box } of layout.frames) {
		const [side, ...others] = new Set(nodes.map((node) => sideOf.get(node)));
		if (side === undefined || others.length > 0) continue;
		paintLetter(side, box.right - 4, box.top + 2);
		for (const node of nodes) lettered.add(node);
	}
	for (const { vertex, x, y, radius, box } of layout.spots) {
		const side = lettered.has(vertex) ? undefined : sideOf.get(vertex);
		if (side === undefined) continue;
		if (radius >= symbolRadiusMin) paintLetter(side, x - radius, y - radius * 0.7);
		else if (side !== largest) surface.rect(areaOf(box, 1), { stroke: palette.warning, widthPx: 1.5 });
	}
}

export function paintSmallCluster(brush: Brush, picture: SmallPicture): void {
	const { surface, palette } = brush;
	const { layout, scene, lines } = picture;
	const isPlain = ({ look }: SmallLine): boolean => look.state === "up" && !look.isSelected;
	for (const line of lines.filter(isPlain)) paintLine(brush, line);
	for (const frame of layout.frames) {
		const { text, box } = frame.title;
		const sizePx = layout.fontPx;
		paintFrameBox(brush, frame, scene);
		surface.text(text, { x: box.left, y: centreOf(box).y + sizePx * 0.35, sizePx, weight: 600, fill: palette.ink });
	}
	for (const line of lines) if (!isPlain(line)) paintLine(brush, line);
	for (const spot of layout.spots) paintSpot(brush, spot, picture);
	paintSides(brush, picture);
	// After all tiles, because the ring reaches over the neighbours.
	for (const { vertex, radius, box } of layout.spots)
		if (radius < symbolRadiusMin && scene.nodes[vertex]?.isSelected)
			surface.rect(areaOf(inflate(box, 1), 2), { stroke: palette.select, widthPx: 2.5 });
	const faulty = lines.filter(({ look }) => hasOwnFault(look.state));
	for (const { points, look } of faulty.length > marksMax ? [] : faulty) {
		const at = { ...pointAlong(points, 0.5), sizePx: markRadiusPx };
		paintLinkMark(surface, worstState(createLine("stub", points, [look])), at, palette);
	}
}
