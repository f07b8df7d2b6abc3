/**
 * Paints a node with its rings and its label: the name, then as much of state, clock skew, caption, load and queue as
 * fits. Pure.
 */

import type { Tone } from "../../shared/view/view.ts";
import type { Box } from "../geometry/boxes.ts";
import type { Point } from "../geometry/points.ts";
import { drawingLabels } from "../labels.ts";
import { loadLimitRatio, nodeTones } from "../node-state.ts";
import type { DrawingColour, DrawingPalette } from "../palette.ts";
import type { Surface } from "../surface.ts";
import { splitGraphemes } from "../text/fit.ts";
import { estimateWidth } from "../text/fonts.ts";
import { asPiece } from "./graph-part.ts";
import {
	displayName,
	type LabelSide,
	labelSides,
	lineHeight,
	loadWidthEm,
	notePx,
	type TopologyStyle,
} from "./item-sizes.ts";
import { badgeAt, type NodeSymbol, paintAlertBadge, paintBadge, paintNodeSymbol, paintOutline } from "./node-symbol.ts";
import { paintClock, paintLoadBar, paintQueueBadge } from "./small-symbols.ts";
import type { PlacedVertex, TopologyLayout } from "./topology-layout.ts";
import type { Emphasis, NodeLook } from "./topology-scene.ts";

export interface Painter {
	readonly surface: Surface;
	readonly palette: DrawingPalette;
	readonly layout: TopologyLayout;
}

export const anchorRatios = { start: 0, middle: 0.5, end: 1 } as const;
type Anchor = keyof typeof anchorRatios;

/** A part of a label's line. */
export interface Run {
	readonly widthPx: number;
	/**
	 * @param at the left end, at the middle of the line
	 * @param anchor the part of a text that stays in place if its width differs from the estimate
	 */
	paint(at: Point, anchor?: Anchor): void;
}

export const dimOpacity = 0.42;
const runGapEm = 0.4;

export function textRun({ surface, palette }: Painter, text: string, sizePx: number, tone: DrawingColour): Run {
	const style = { sizePx, weight: tone === "soft" ? 400 : 600, fill: palette[tone] };
	const widthPx = estimateWidth(text, sizePx);
	return {
		widthPx,
		paint: ({ x, y }, anchor = "start") =>
			surface.text(text, { ...style, anchor, x: x + widthPx * anchorRatios[anchor], y: y + sizePx * 0.35 }),
	};
}

/** The name of a node or a frame, or the label of a link. */
export function nameRun(painter: Painter, text: string, sizePx: number, tone: DrawingColour): Run {
	const { widthPx, paint } = textRun(painter, text, sizePx, tone);
	return { widthPx, paint: (at, anchor) => asPiece(painter.surface, "name", () => paint(at, anchor)) };
}

/** For a wrong clock that has no tag. */
function skewRun(painter: Painter, skew: string, sizePx: number): Run {
	const text = textRun(painter, skew, sizePx, "warning");
	const paint = ({ x, y }: Point): void => {
		paintClock(painter.surface, { x: x + sizePx * 0.45, y, sizePx: sizePx * 0.9 }, painter.palette.warning);
		text.paint({ x: x + sizePx * 1.05, y });
	};
	return { widthPx: text.widthPx + sizePx * 1.05, paint };
}

/** A bar, with the percentage if there is room; undefined if there is no room for the bar. */
export function loadRun(painter: Painter, ratio: number, sizePx: number, roomPx: number): Run | undefined {
	const widthPx = Math.min(roomPx, sizePx * loadWidthEm);
	if (widthPx < sizePx * 1.7) return undefined;
	const hasText = widthPx >= sizePx * 5;
	const width = hasText ? widthPx - sizePx * 3 : Math.min(widthPx, sizePx * 3.5);
	const height = sizePx * 0.62;
	const text = textRun(painter, `${Math.round(ratio * 100)}%`, sizePx, ratio > loadLimitRatio ? "bad" : "soft");
	const paint = ({ x, y }: Point): void => {
		paintLoadBar(painter.surface, { x, y: y - height / 2, width, height }, ratio, painter.palette);
		if (hasText) text.paint({ x: x + width + sizePx * 0.35, y });
	};
	// Two digits are usual, and a constant width keeps the bar still.
	return { widthPx: hasText ? widthPx - sizePx * 0.4 : width, paint };
}

/** Collects runs while they fit into a width. */
export class Line {
	readonly runs: Run[] = [];
	readonly #widthPx: number;
	readonly #gapPx: number;

	constructor(widthPx: number, style: TopologyStyle) {
		this.#widthPx = widthPx;
		this.#gapPx = notePx(style) * runGapEm;
	}

	get roomPx(): number {
		return this.runs.reduce((room, { widthPx }) => room - widthPx - this.#gapPx, this.#widthPx);
	}

	/** Adds the first alternative that fits. @returns false if none does */
	add(...alternatives: readonly (Run | undefined)[]): boolean {
		const run = alternatives.find(
			(alternative) => alternative !== undefined && alternative.widthPx <= this.roomPx + 0.01,
		);
		if (run !== undefined) this.runs.push(run);
		return run !== undefined;
	}

	/** Aligns the line towards the symbol. */
	paint(box: Box, y: number, side: LabelSide): void {
		const anchor = labelSides[side].x === 0 ? "middle" : labelSides[side].x > 0 ? "start" : "end";
		let x = box.left + (this.roomPx + this.#gapPx) * anchorRatios[anchor];
		for (const run of this.runs) {
			run.paint({ x, y }, anchor);
			x += run.widthPx + this.#gapPx;
		}
	}
}

/** From the longest: all fields, fewer fields, the first clause, and then its beginning. */
function abbreviations(text: string, allowsStump = true): readonly string[] {
	const fields = text.split(" · ");
	const first = splitGraphemes(fields[0] ?? "");
	const clause = /^[a-z ]+(?=, )/.exec(text)?.[0] ?? text;
	const beginnings = [20, 18, 16, ...(allowsStump ? [12, 9, 7, 5] : [])].map(
		(length) => `${first.slice(0, length).join("")}…`,
	);
	return [...fields.map((_, omitted) => fields.slice(0, fields.length - omitted).join(" · ")), clause, ...beginnings];
}

/** The lines of a label under its name. */
class Notes {
	readonly lines: readonly Line[];
	readonly #painter: Painter;

	constructor(painter: Painter, { left, right }: Box, length: number) {
		const { style } = painter.layout;
		this.lines = Array.from({ length }, () => new Line(right - left, style));
		this.#painter = painter;
	}

	/** Adds a run to the first line that has room for it. */
	add(runFor: (roomPx: number) => Run | undefined): boolean {
		return this.lines.some((line) => line.add(runFor(line.roomPx)));
	}

	/** Adds the first alternative that fits on one line, or on two. */
	addText(alternatives: readonly string[], tone: Tone | "soft"): boolean {
		const run = (text: string): Run => textRun(this.#painter, text, notePx(this.#painter.layout.style), tone);
		const [upper, lower] = this.lines;
		return alternatives.some((text) => {
			if (this.add(() => run(text))) return true;
			if (upper === undefined || lower === undefined || lower.runs.length > 0) return false;
			const breaks = [...text.matchAll(/ /g)].map(({ index }): readonly [Run, Run] => [
				run(text.slice(0, index)),
				run(text.slice(index + 1)),
			]);
			const widthOf = (halves: readonly Run[]): number => Math.max(...halves.map(({ widthPx }) => widthPx));
			const fitting = breaks.filter(([start]) => start.widthPx <= upper.roomPx);
			const [head, tail] = fitting.sort((a, b) => widthOf(a) - widthOf(b))[0] ?? [];
			return lower.add(tail) && upper.add(head);
		});
	}
}

/** From the longest. */
function suspicionTexts({ suspicionCount, suspectedBy, isConsideredDead }: NodeLook): readonly string[] {
	if (suspicionCount === 0) return [];
	const texts = [suspectedBy ?? suspicionCount, suspicionCount].map((who) =>
		drawingLabels.suspectedBy(who, isConsideredDead),
	);
	return isConsideredDead ? [...texts, drawingLabels.nodeStates.consideredDead, drawingLabels.quotedDead] : texts;
}

interface LabelLines {
	readonly first: Line;
	/** Those that are not empty. */
	readonly notes: readonly Line[];
	readonly showsQueue: boolean;
}

export function fillLabel(painter: Painter, { label, side, item }: PlacedVertex, look: NodeLook): LabelLines {
	const { style } = painter.layout;
	const { state, skew, caption, loadRatio, queueLength } = look;
	const sizePx = notePx(style);
	const first = new Line(label.right - label.left, style);
	const notes = new Notes(
		painter,
		label,
		item.card?.noteCount ?? Math.round((label.bottom - label.top) / lineHeight(style)) - 1,
	);
	const name = nameRun(painter, displayName(look.name), style.fontPx, "ink");
	const loadOffsetPx = side === "right" ? item.loadOffsetPx : undefined;
	first.add(loadOffsetPx === undefined ? name : { ...name, widthPx: loadOffsetPx });
	const suspicions = suspicionTexts(look);
	const isDoubted = state === "suspected" || state === "consideredDead";
	const stateWord = look.leaderTitle ?? drawingLabels.nodeStates[state];
	// The skew comes first, because the badge also shows the state.
	if (skew !== "" && !notes.add(() => skewRun(painter, skew, sizePx))) notes.addText([skew], "warning");
	const isStumpUseful = item.card === undefined || caption?.tone === "bad" || caption?.tone === "warning";
	// Beside a skew, too little of a shortened caption would be left.
	const variantsOf = (text: string): readonly string[] => (skew === "" ? abbreviations(text, isStumpUseful) : [text]);
	if (state !== "down") for (const fault of look.faults ?? []) notes.addText([fault], "bad");
	if (isDoubted) notes.addText([...suspicions, stateWord], "warning");
	else if (caption !== undefined) notes.addText(variantsOf(caption.text), caption.tone);
	else if (state !== "up") notes.addText([stateWord], nodeTones[state]);
	if (loadRatio !== null && loadOffsetPx !== undefined) first.add(loadRun(painter, loadRatio, sizePx, first.roomPx));
	else if (loadRatio !== null) notes.add((roomPx) => loadRun(painter, loadRatio, sizePx, roomPx));
	const showsQueue = queueLength > 0 && notes.addText([drawingLabels.queue(queueLength)], "warning");
	if (!isDoubted) notes.addText(suspicions, "soft");
	if (look.programState) notes.addText(abbreviations(look.programState), "soft");
	if (look.hasRestarted && item.card !== undefined) notes.addText([drawingLabels.restarted], "warning");
	return { first, notes: notes.lines.filter(({ runs }) => runs.length > 0), showsQueue };
}

/** @returns whether the label shows the queue */
function paintLabel(painter: Painter, vertex: PlacedVertex, look: NodeLook): boolean {
	const { style } = painter.layout;
	const { label, side } = vertex;
	const { first, notes, showsQueue } = fillLabel(painter, vertex, look);
	// Fewer lines stay next to the symbol.
	const lines = [first, ...notes];
	const sparePx = label.bottom - label.top - lines.length * lineHeight(style);
	const top = label.top + (sparePx * (1 - labelSides[side].y)) / 2;
	for (const [index, line] of lines.entries()) line.paint(label, top + lineHeight(style) * (index + 0.5), side);
	return showsQueue;
}

const sharedRingRatio = 0.6;

/**
 * A solid ring for the selection and a dashed one for a mark; outside them, a dotted ring for causes and a solid one
 * for effects. These two share the width of one ring, so that they stay clear of the node's name.
 */
export function paintRings(
	{ surface, palette }: Omit<Painter, "layout">,
	symbol: NodeSymbol,
	{ isSelected, isMarked, cone }: Emphasis,
): void {
	const widthPx = Math.min(4.5, 1.5 + symbol.radius * 0.11);
	let { radius } = symbol;
	const coneWidthPx = cone === "both" ? widthPx * sharedRingRatio : widthPx;
	const paintRing = (stroke: string, ringWidthPx: number, dash?: readonly number[]): void => {
		radius += ringWidthPx + 1;
		paintOutline(surface, { ...symbol, radius }, { stroke, widthPx: ringWidthPx, ...(dash && { dash }) });
	};
	if (isSelected || isMarked) paintRing(palette.select, widthPx, isSelected ? undefined : [widthPx * 2.5, widthPx]);
	if (cone !== undefined && cone !== "future") paintRing(palette.past, coneWidthPx, [widthPx, widthPx]);
	if (cone !== undefined && cone !== "past") paintRing(palette.future, coneWidthPx);
}

/** A node that is paused or down may be suspected as well. */
export const hasSuspicionBadge = ({ state, suspicionCount }: NodeLook): boolean =>
	suspicionCount > 0 && (state === "paused" || state === "down" || state === "booting");

export const isTroubled = ({ isFailing, faults }: NodeLook): boolean => isFailing === true || faults !== undefined;

export const suspicionStateOf = ({ isConsideredDead }: NodeLook): NodeLook["state"] =>
	isConsideredDead ? "consideredDead" : "suspected";

/** The symbol with its rings and badges. */
export function paintNodeBody(
	painter: Omit<Painter, "layout">,
	{ x, y, radius, isCrowd }: Omit<NodeSymbol, "role">,
	look: NodeLook,
): void {
	const { surface, palette } = painter;
	const { role, isUnserved, isFailing } = look;
	const symbol = {
		x,
		y,
		radius,
		role,
		state: look.hidesState ? undefined : look.state,
		isUnserved,
		isFailing,
		isCrowd,
	};
	asPiece(surface, "ring", () => paintRings(painter, symbol, look));
	const isDimmed = look.isDimmed === true && !look.isSelected;
	if (isDimmed) asPiece(surface, "body", () => paintOutline(surface, symbol, { fill: palette.paper }));
	surface.faded(isDimmed ? dimOpacity : 1, () => paintNodeSymbol(surface, symbol, palette));
	if (hasSuspicionBadge(look)) paintBadge(surface, { ...symbol, state: suspicionStateOf(look) }, "left", palette);
	if (isTroubled(look)) paintAlertBadge(surface, badgeAt(symbol, "lowerRight"), palette);
}

/** @param paintText replaces the label; returns whether it shows the queue */
export function paintNode(painter: Painter, vertex: PlacedVertex, look: NodeLook, paintText = paintLabel): void {
	const { surface, palette } = painter;
	const { x, y, radius } = vertex;
	paintNodeBody(painter, { x, y, radius, isCrowd: vertex.item.card?.isCrowd }, look);
	if (!paintText(painter, vertex, look) && look.queueLength > 0)
		paintQueueBadge(
			surface,
			look.queueLength > 999 ? "999+" : String(look.queueLength),
			{ x, y: y + radius - 4, sizePx: Math.max(10, radius * 0.42) },
			palette,
		);
}
