/** Paints the frames of groups, and the switches that a drawn link reveals. Pure. */

import { areaOf, type Box, centreOf, isWithin, overlapArea, polylineCrosses, sizeOf } from "../../geometry/boxes.ts";
import { drawingLabels } from "../../labels.ts";
import type { Frame } from "../flow-view.ts";
import { asPart, asPiece } from "../graph-part.ts";
import { paintGroupIcon } from "../group-painter.ts";
import { displayName, type LabelSide, labelBox, labelSides, lineHeight, notePx } from "../item-sizes.ts";
import { boundaryBoxes } from "../link-annotations.ts";
import { drawnSwitches, linkLines } from "../link-lines.ts";
import { dimOpacity, Line, nameRun, type Painter, textRun } from "../node-painter.ts";
import { paintNodeSymbol } from "../node-symbol.ts";
import { isGroupDown, type TopologyScene } from "../topology-scene.ts";
import { occupiedBoxes } from "../wiring-layout/placement.ts";
import { drawnFlows } from "./flow-scene.ts";

const cornerRadiusPx = 11;
const downTintOpacity = 0.08;

/** Whether the group is one side of a partition that names every node. */
function isCutOff({ group }: Frame, { partition, nodes }: TopologyScene): boolean {
	const [first] = group.nodes;
	const side = first === undefined ? undefined : partition?.find((members) => members.includes(first));
	const isExact = side?.length === group.nodes.length && group.nodes.every((node) => side.includes(node));
	return isExact && partition?.flat().length === nodes.length && side.length * 2 <= nodes.length;
}

/** The word for a fault of the whole group. */
export function stateOfFrame(frame: Frame, scene: TopologyScene): string | undefined {
	if (isGroupDown(frame.nodes, scene)) return drawingLabels.nodeStates.down;
	return isCutOff(frame, scene) ? drawingLabels.cutOff : undefined;
}

export function paintFrameBox(
	{ surface, palette }: Omit<Painter, "layout">,
	frame: Pick<Frame, "nodes" | "box">,
	scene: TopologyScene,
): void {
	const isDown = isGroupDown(frame.nodes, scene);
	const area = areaOf(frame.box, cornerRadiusPx);
	surface.rect(area, { fill: palette.surface, ...(!isDown && { stroke: palette.line, widthPx: 1.5 }) });
	if (isDown)
		surface.rect(area, {
			fill: palette.bad,
			fillOpacity: downTintOpacity,
			stroke: palette.bad,
			widthPx: 2,
			dash: [7, 5],
		});
}

export function paintFrame(painter: Painter, frame: Frame, scene: TopologyScene): void {
	const { surface, layout } = painter;
	const { group, nodes, heading } = frame;
	const isDimmed = scene.isQuiet === true && nodes.every((node) => scene.nodes[node]?.isDimmed);
	const line = new Line(heading.right - heading.left, layout.style);
	line.add(nameRun(painter, displayName(group.title), layout.style.fontPx, "ink"));
	const state = stateOfFrame(frame, scene);
	if (state !== undefined) line.add(textRun(painter, state, notePx(layout.style), "bad"));
	surface.faded(isDimmed ? dimOpacity : 1, () => {
		asPiece(surface, "body", () => paintFrameBox(painter, frame, scene));
		const { y } = centreOf(heading);
		line.paint(heading, y, "right");
		const sizePx = notePx(layout.style);
		if (group.isFolded) paintGroupIcon(painter, "grid", { x: heading.right - sizePx / 2, y, sizePx });
	});
}

/** A switch on a region's frame needs no name. @returns the room of the switches and their names */
export function paintRevealedSwitches(painter: Painter, scene: TopologyScene, others: readonly Box[]): readonly Box[] {
	const { surface, palette, layout } = painter;
	const switches = drawnSwitches(layout, scene);
	if (switches.length === 0) return [];
	const lines = [...linkLines(layout, scene), ...drawnFlows(layout, scene)];
	const taken = [...occupiedBoxes(layout), ...boundaryBoxes(layout), ...others];
	return switches.flatMap((item) => {
		const { x, y, role, name, body } = item;
		const part = { kind: "node", vertex: item.vertices[0] } as const;
		asPart(surface, part, () => paintNodeSymbol(surface, { x, y, role, radius: body.right - x }, palette));
		if (layout.frames.some(({ box }) => overlapArea(box, body) > 0)) return [body];
		const run = nameRun(painter, displayName(name), notePx(layout.style), "soft");
		const sizes = { body: sizeOf(body), label: { width: run.widthPx, height: lineHeight(layout.style) } };
		const free = (Object.keys(labelSides) as LabelSide[])
			.map((side) => labelBox({ x, y, side }, sizes))
			.filter((box) => isWithin(box, layout.size) && taken.every((other) => overlapArea(box, other) === 0));
		const box = free.find((spot) => !lines.some(({ points }) => polylineCrosses(points, spot))) ?? free[0];
		if (box === undefined) return [body];
		taken.push(box);
		asPart(surface, part, () => run.paint({ x: box.left, y: centreOf(box).y }, "middle"));
		return [body, box];
	});
}
