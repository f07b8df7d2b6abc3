/** Paints the machines of a large cluster as cells, with a bar for each busy core. Pure. */

import type { CoreTask, MachineContent } from "../../../shared/view/computer.ts";
import type { Token } from "../../../shared/view/shelves.ts";
import { areaOf, type Box, centreOf, inflate, sizeOf } from "../../geometry/boxes.ts";
import { nodeIcons } from "../../node-icons.ts";
import { type NodeState, nodeTones } from "../../node-state.ts";
import type { DrawingColour } from "../../palette.ts";
import { crossStrokes } from "../../surface.ts";
import { estimateWidth } from "../../text/fonts.ts";
import { ringColourOf } from "../group-painter.ts";
import { notePx } from "../item-sizes.ts";
import { isTroubled, type Painter, textRun } from "../node-painter.ts";
import { paintAlertBadge, paintIcon } from "../node-symbol.ts";
import type { NodeLook, TopologyScene } from "../topology-scene.ts";
import type { MachinePlace } from "./rack-view.ts";
import { taskColours } from "./row-painter.ts";

export type CopyMark = "held" | "new" | "unreachable";

export interface CellLook {
	readonly state: NodeState;
	readonly coreCount: number;
	readonly tasks: readonly Pick<CoreTask, "core" | "state">[];
	readonly copy?: CopyMark | undefined;
}

const cornerPx = 3;
const opacities = { fill: 0.08, troubledFill: 0.2, outline: 0.5, runningCore: 0.62, dimmed: 0.3 };
const core = { insetPx: 2, gapPx: 1, gappedPitchPxMin: 4 };
/** A higher cell has its machine's name above its cores. */
const namedHeightPxMin = 28;
const namePx = 17;
const copyOutlines: { readonly [mark in CopyMark]: { colour: DrawingColour; dash?: readonly number[] } } = {
	held: { colour: "good" },
	new: { colour: "accent", dash: [3, 2] },
	unreachable: { colour: "quiet", dash: [1.5, 2] },
};

export function copyMarkOf(copies: readonly Token[]): CopyMark | undefined {
	const has = (...states: readonly Token["state"][]): boolean => copies.some(({ state }) => states.includes(state));
	if (has("new", "pending")) return "new";
	if (has("held", "done", "active")) return "held";
	return has("unreachable") ? "unreachable" : undefined;
}

function paintCores({ surface, palette }: Omit<Painter, "layout">, box: Box, { coreCount, tasks }: CellLook): void {
	const { x, y, width, height } = areaOf(inflate(box, -core.insetPx), 0);
	const pitchPx = width / coreCount;
	const widthPx = pitchPx - (pitchPx >= core.gappedPitchPxMin ? core.gapPx : 0);
	for (const { core: index, state } of tasks) {
		if (state === "lost") continue;
		const fillOpacity = state === "running" ? opacities.runningCore : 1;
		surface.bars([x + index * pitchPx, y, widthPx, height], { fill: palette[taskColours[state]], fillOpacity });
	}
}

/** @param content the part of the cell for its cores, or for the sign of its state */
export function paintCell(painter: Omit<Painter, "layout">, box: Box, look: CellLook, content = box): void {
	const { surface, palette } = painter;
	const { state, copy } = look;
	const colour = palette[nodeTones[state]];
	const isPlain = state === "up" || state === "off";
	surface.rect(areaOf(box, cornerPx), {
		...(state !== "off" && { fill: colour, fillOpacity: isPlain ? opacities.fill : opacities.troubledFill }),
		...(state === "off" && { dash: [2, 2] }),
		stroke: colour,
		strokeOpacity: opacities.outline,
		widthPx: 1,
	});
	const { x, y } = centreOf(content);
	const sidePx = Math.min(sizeOf(content).width, sizeOf(content).height);
	if (state === "down") surface.lines(crossStrokes(x, y, sidePx * 0.27), { stroke: colour, widthPx: 1.4 });
	else paintCores(painter, content, look);
	if (state !== "up" && state !== "down")
		paintIcon(surface, nodeIcons[state], { x, y, sizePx: sidePx }, { stroke: colour, widthPx: 1.2 });
	if (copy === undefined) return;
	const { colour: stroke, ...line } = copyOutlines[copy];
	surface.rect(areaOf(inflate(box, 0.5), cornerPx), { ...line, stroke: palette[stroke], widthPx: 2.4 });
}

function paintMachine(painter: Painter, place: MachinePlace, look: NodeLook, content?: MachineContent): void {
	const { surface, palette, layout } = painter;
	const { box, coreCount } = place;
	const { width, height } = sizeOf(box);
	const sizePx = notePx(layout.style);
	const isNamed = height >= namedHeightPxMin && estimateWidth(look.name, sizePx) <= width - core.insetPx * 2;
	const cell = { state: look.state, coreCount, tasks: content?.tasks ?? [], copy: copyMarkOf(content?.copies ?? []) };
	paintCell(painter, box, cell, isNamed ? { ...box, top: box.top + namePx - core.insetPx } : box);
	if (isNamed)
		textRun(painter, look.name, sizePx, "ink").paint({ x: box.left + core.insetPx + 1, y: box.top + namePx / 2 });
	if (isTroubled(look)) paintAlertBadge(surface, { x: box.right - 2, y: box.bottom - 2, radius: 5 }, palette);
}

export function paintCells(painter: Painter, places: Iterable<MachinePlace>, scene: TopologyScene): void {
	const { surface, palette } = painter;
	const contents = new Map(scene.computer?.machines.map((machine) => [machine.node, machine]));
	const rings: { readonly box: Box; readonly colour: DrawingColour }[] = [];
	for (const place of places) {
		const look = scene.nodes[place.node];
		if (look === undefined) continue;
		surface.faded(look.isDimmed && !look.isSelected ? opacities.dimmed : 1, () =>
			paintMachine(painter, place, look, contents.get(place.node)),
		);
		const colour = ringColourOf(look);
		if (colour !== undefined) rings.push({ box: place.box, colour });
	}
	for (const { box, colour } of rings)
		surface.rect(areaOf(inflate(box, 1), cornerPx), { stroke: palette[colour], widthPx: 3 });
}
