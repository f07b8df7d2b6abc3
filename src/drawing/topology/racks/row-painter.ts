/** Paints the row of a machine: its symbol, its name, its cores as pills, and its copies. Pure. */

import { required } from "../../../shared/errors.ts";
import type { CoreTask, TaskState } from "../../../shared/view/computer.ts";
import { areaOf, type Box, centreOf, inflate, sizeOf } from "../../geometry/boxes.ts";
import { nodeTones } from "../../node-state.ts";
import type { DrawingColour } from "../../palette.ts";
import { type Stroke, toStroke } from "../../surface.ts";
import { estimateWidth } from "../../text/fonts.ts";
import { paintToken } from "../flow-painter/shelf-painter.ts";
import { displayName, notePx } from "../item-sizes.ts";
import { dimOpacity, type Painter, paintNode, textRun } from "../node-painter.ts";
import type { TopologyScene } from "../topology-scene.ts";
import { circlePoints } from "../wiring-layout/rings.ts";
import type { PlacedText, Row } from "./row-scene.ts";

export const taskColours: { readonly [state in TaskState]: DrawingColour } = {
	running: "message",
	takeover: "accent",
	move: "accent",
	backup: "accent",
	lost: "bad",
};
const progressOpacity = 0.3;
/** Lighter than progress, so that it does not look finished. */
const busyOpacity = 0.16;
const idleOpacity = 0.45;
const tint = { opacity: 0.13, overhangPx: 3, insetPx: 1, cornerPx: 7 };

const pillArea = (box: Box) => areaOf(box, Math.min(sizeOf(box).width, sizeOf(box).height) / 2);

const pillDirections = circlePoints(24);

/** The left part of a pill. A clip would need an id that is unique among all drawings and legends of a page. */
function progressOutline(box: Box, percent: number): Stroke {
	const { width, cornerRadiusPx = 0 } = pillArea(box);
	const inner = inflate(box, -cornerRadiusPx);
	const endX = box.left + (width * percent) / 100;
	const points = pillDirections.map(({ x, y }) => {
		const centre = { x: x < 0 ? inner.left : inner.right, y: y < 0 ? inner.top : inner.bottom };
		return { x: centre.x + x * cornerRadiusPx, y: centre.y + y * cornerRadiusPx };
	});
	// Within the left cap, the points beyond the end would stick out of the pill.
	const kept = endX < inner.left ? points.filter(({ x }) => x <= endX) : points;
	return toStroke(kept.map(({ x, y }) => ({ x: Math.min(x, endX), y })));
}

/** @param look undefined for an idle core */
export function paintPill(
	{ surface, palette }: Omit<Painter, "layout">,
	box: Box,
	look: (Pick<CoreTask, "percent" | "state"> & { readonly colour?: DrawingColour }) | undefined,
): void {
	const area = pillArea(box);
	if (look === undefined) {
		surface.rect(area, { stroke: palette.faint, strokeOpacity: idleOpacity, widthPx: 1.2 });
		return;
	}
	const colour = palette[look.colour ?? taskColours[look.state]];
	surface.rect(area, { fill: palette.raised });
	if (look.percent === null) surface.rect(area, { fill: colour, fillOpacity: busyOpacity });
	else if (look.percent > 0)
		surface.lines([progressOutline(box, look.percent)], { fill: colour, fillOpacity: progressOpacity }, true);
	surface.rect(area, { stroke: colour, widthPx: 1.6, ...(look.state === "lost" && { dash: [3, 2] }) });
}

export function paintPlacedText(painter: Painter, { text, tone, box, anchor }: PlacedText): void {
	textRun(painter, text, notePx(painter.layout.style), tone).paint({ x: box.left, y: centreOf(box).y }, anchor);
}

function paintCores(painter: Painter, { pills, look }: Row): void {
	const sizePx = notePx(painter.layout.style);
	for (const { box, task } of pills) {
		const isSlowed = look.state === "slow" && task?.state === "running";
		paintPill(painter, box, task && { ...task, ...(isSlowed && { colour: "warning" }) });
		const text = task?.texts.find((each) => estimateWidth(each, sizePx) <= box.right - box.left);
		if (text === undefined) continue;
		const run = textRun(painter, text, sizePx, task?.state === "lost" ? "bad" : "ink");
		const { x, y } = centreOf(box);
		run.paint({ x: x - run.widthPx / 2, y }, "middle");
	}
}

function paintRowTint({ surface, palette }: Painter, { place: { box }, look: { state } }: Row): void {
	if (state !== "down" && state !== "slow" && state !== "paused") return;
	const band = { ...inflate(box, -tint.insetPx), left: box.left - tint.overhangPx, right: box.right + tint.overhangPx };
	const fill = palette[state === "slow" ? "select" : nodeTones[state]];
	surface.rect(areaOf(band, tint.cornerPx), { fill, fillOpacity: tint.opacity });
}

export function paintRow(painter: Painter, row: Row, scene: TopologyScene): void {
	const { surface, layout } = painter;
	const { place, look, copies, texts } = row;
	const isFaded = scene.isQuiet === true && look.isDimmed === true;
	surface.faded(isFaded ? dimOpacity : 1, () => {
		paintRowTint(painter, row);
		const vertex = required(layout.vertices[place.node], "a vertex");
		paintNode(painter, vertex, isFaded ? { ...look, isDimmed: false } : look, () => true);
		const name = textRun(painter, displayName(look.name), layout.style.fontPx, "ink");
		name.paint({ x: place.name.left, y: centreOf(place.name).y });
		paintCores(painter, row);
		for (const token of copies) paintToken(painter, token, scene);
		for (const text of texts) paintPlacedText(painter, text);
	});
}
