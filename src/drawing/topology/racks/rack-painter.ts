/** Paints the racks with their machines, the card of the file in use, and the arrows over them. Pure. */

import { required } from "../../../shared/errors.ts";
import type { CommandWay } from "../../../shared/view/computer.ts";
import { areaOf, type Box, centreOf, overlapArea, sizeOf } from "../../geometry/boxes.ts";
import { drawingLabels } from "../../labels.ts";
import { widestWordPx, wrapWords } from "../../text/fit.ts";
import { estimateWidth } from "../../text/fonts.ts";
import { clockTexts, hasWrongClock, readClocks } from "../clocks/clock-reading.ts";
import { type ArrowStyle, arrowStyles, paintStyledArrow } from "../flow-painter/arrow-painter.ts";
import { paintFrameBox, stateOfFrame } from "../flow-painter/frame-painter.ts";
import { paintToken } from "../flow-painter/shelf-painter.ts";
import type { Frame } from "../flow-view.ts";
import { notePx, shortenToFit } from "../item-sizes.ts";
import { anchorRatios, type Painter, textRun } from "../node-painter.ts";
import type { TopologyLayout } from "../topology-layout.ts";
import { hasOwnFault, type TopologyScene } from "../topology-scene.ts";
import { paintCells } from "./cell-painter.ts";
import { fillFileCard } from "./file-card.ts";
import { type RackArrow, rackArrows } from "./rack-arrows.ts";
import { countTasks } from "./rack-text.ts";
import type { Rack, RackView } from "./rack-view.ts";
import { paintPlacedText, paintRow } from "./row-painter.ts";
import { fillRows, type PlacedText } from "./row-scene.ts";

const labels = drawingLabels.racks;
const commandStyle: ArrowStyle = { colour: "message", widthPx: 2.4 };
const handoverStyle: ArrowStyle = { ...arrowStyles.transfer, widthPx: 2.2 };
const stylesOfArrows: { readonly [kind in RackArrow["kind"]]: ArrowStyle } = {
	command: commandStyle,
	result: { ...commandStyle, colour: "good" },
	shuffle: { colour: "good", widthPx: 2 },
	copy: { ...handoverStyle, widthPx: 1.8, dash: [3, 3] },
	takeover: handoverStyle,
	move: handoverStyle,
	backup: handoverStyle,
};
const cardCornerPx = 9;
const headingPx = 16;
const stepLinePx = 16;
const titleGapPx = 5;

export const styleOfArrow = ({ kind }: Pick<RackArrow, "kind">): ArrowStyle => stylesOfArrows[kind];

/** Such as "link cut", if no link from the rack's switch to another switch works. */
function uplinkFaultOf({ items, edges }: TopologyLayout, { group }: Frame, scene: TopologyScene): string | undefined {
	const own = items.findIndex(({ kind, region }) => kind === "switch" && region === group.region);
	const uplinks = edges.filter(({ a, b }) => (a === own || b === own) && items[a + b - own]?.kind === "switch");
	const states = uplinks.flatMap(({ links }) => links.map((link) => scene.links[link]?.state ?? "up"));
	const [state] = states;
	return state && states.every(hasOwnFault) ? drawingLabels.ownLink(drawingLabels.linkStates[state]) : undefined;
}

function noteOfRack(layout: TopologyLayout, frame: Frame, rack: Rack, scene: TopologyScene) {
	const state = stateOfFrame(frame, scene) ?? uplinkFaultOf(layout, frame, scene);
	if (state !== undefined) return { texts: [state], tone: "bad" } as const;
	if (layout.racks?.form !== "cells") return undefined;
	const machines = rack.nodes.flatMap((node) => scene.nodes[node] ?? []);
	const clocks = readClocks(machines);
	if (clocks?.isWrong) {
		const wrongCount = machines.filter(hasWrongClock).length;
		return { texts: [...clockTexts(clocks), drawingLabels.skewedClocks(wrongCount)], tone: "warning" } as const;
	}
	// The tasks of a job matter more than a right time.
	const isIdle = !scene.computer?.machines.some(({ tasks }) => tasks.length > 0);
	if (clocks !== undefined && isIdle) return { texts: clockTexts(clocks), tone: "soft" } as const;
	if (scene.computer === undefined) return undefined;
	const tasks = countTasks(rack, scene);
	return { texts: labels.tasks(tasks), tone: tasks.movedCount > 0 ? "accent" : "soft" } as const;
}

function paintHeading(painter: Painter, frame: Frame, rack: Rack, note: ReturnType<typeof noteOfRack>): void {
	const { style } = painter.layout;
	const { width } = sizeOf(rack.title);
	const title = textRun(painter, shortenToFit(frame.group.title, width / style.fontPx), style.fontPx, "ink");
	title.paint({ x: rack.title.left, y: centreOf(rack.title).y });
	const isBelow = rack.note.top > rack.title.top;
	const roomPx = isBelow ? width : width - title.widthPx - titleGapPx;
	const text = note?.texts.find((each) => estimateWidth(each, notePx(style)) <= roomPx);
	if (note === undefined || text === undefined) return;
	const run = textRun(painter, text, notePx(style), note.tone);
	const { y } = centreOf(rack.note);
	if (isBelow) run.paint({ x: rack.note.left, y });
	else run.paint({ x: rack.note.right - run.widthPx, y }, "end");
}

function paintRackCards(painter: Painter, view: RackView, scene: TopologyScene): void {
	for (const [index, rack] of view.racks.entries()) {
		const frame = required(painter.layout.frames[index], "the frame of a rack");
		paintFrameBox(painter, frame, scene);
		paintHeading(painter, frame, rack, noteOfRack(painter.layout, frame, rack, scene));
	}
}

/** The first wording that fits on one line or on two. */
function wrapStep(number: number, wordings: readonly string[], widthEm: number): readonly string[] {
	const measure = (line: string): number => estimateWidth(line, 1);
	const fitting = wordings
		.map((wording) => `${number}. ${wording}`)
		.filter((text) => widestWordPx(text, measure) <= widthEm)
		.map((text) => wrapWords(text, widthEm, measure))
		.find((lines) => lines.length <= 2 && lines[0] !== `${number}.`);
	return fitting ?? [`${number}.`];
}

function placeSteps({ header }: RackView, way: CommandWay, sizePx: number): readonly PlacedText[] {
	const { first, second, third, shuffle } = way;
	const place = (lines: readonly string[], room: Box, anchor: keyof typeof anchorRatios): readonly PlacedText[] =>
		lines.map((text, index) => {
			const bottom = room.bottom - (lines.length - 1 - index) * stepLinePx;
			const left = room.left + (sizeOf(room).width - estimateWidth(text, sizePx)) * anchorRatios[anchor];
			const box = { left, right: left + estimateWidth(text, sizePx), top: bottom - stepLinePx, bottom };
			return { text, tone: "message", box, anchor };
		});
	const widthEmOf = (room: Box): number => sizeOf(room).width / sizePx;
	const { firstStep, secondStep, thirdStep } = header;
	const upper = place(wrapStep(1, first, widthEmOf(firstStep)), firstStep, "middle");
	if (second === undefined) return upper;
	const fitLine = (number: number, texts: readonly string[], room: Box): string =>
		texts.map((text) => `${number}. ${text}`).find((text) => estimateWidth(text, 1) <= widthEmOf(room)) ?? `${number}.`;
	if (shuffle !== undefined) {
		const both = [fitLine(2, second.texts, secondStep), fitLine(3, shuffle.texts, secondStep)];
		const placed = place(both, secondStep, "start");
		return [...upper, ...placed.map((text, line): PlacedText => (line === 0 ? text : { ...text, tone: "good" }))];
	}
	const lines = wrapStep(2, second.texts, widthEmOf(secondStep));
	// A label stands beside the start of its arrow.
	const lower = place(lines, secondStep, second.subject === "tasks" ? "start" : "end");
	if (third === undefined) return [...upper, ...lower];
	const returning = place([fitLine(3, third.texts, thirdStep)], thirdStep, "middle");
	return [...upper, ...lower, ...returning.map((text) => ({ ...text, tone: "good" as const }))];
}

function paintFileCard(painter: Painter, box: Box, scene: TopologyScene): void {
	const { surface, palette, layout } = painter;
	const filled = fillFileCard(layout, scene);
	if (filled === undefined) return;
	surface.rect(areaOf(box, cardCornerPx), { fill: palette.surface, stroke: palette.line, widthPx: 1.5 });
	for (const text of filled.texts) paintPlacedText(painter, text);
	for (const each of filled.tokens) paintToken(painter, each, scene);
}

/** Call before the links and walls are painted, whose marks lie on the machines and over the arrows. */
export function paintRacks(painter: Painter, view: RackView, scene: TopologyScene): void {
	paintRackCards(painter, view, scene);
	const { layout } = painter;
	const { computer } = scene;
	const rows = fillRows(layout, scene);
	for (const row of rows) paintRow(painter, row, scene);
	if (view.form === "cells") paintCells(painter, view.machines.values(), scene);
	if (computer === undefined) return;
	const { heading, fileCard } = view.header;
	// In a full drawing, the label of a partition finds no other room.
	if (layout.boundary === undefined || overlapArea(layout.boundary.label, heading) === 0)
		textRun(painter, labels.heading, headingPx, "ink").paint({ x: heading.left + 2, y: centreOf(heading).y });
	paintFileCard(painter, fileCard, scene);
	for (const arrow of rackArrows(view, rows, scene)) paintStyledArrow(painter, arrow, styleOfArrow(arrow));
	const sizePx = notePx(layout.style);
	for (const text of computer.command === undefined ? [] : placeSteps(view, computer.command, sizePx))
		paintPlacedText(painter, text);
}
