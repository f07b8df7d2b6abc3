/**
 * Draws faults on the timeline: node bands on their lanes, network bands in the strip above, partitions behind the
 * lanes of their nodes, and labels for momentary faults. Pure.
 */

import { faultEvents } from "../../shared/command/fault-events.ts";
import { type Band, type BandKind, isNodeBand } from "../bands.ts";
import { drawingLabels } from "../labels.ts";
import { type Area, type Surface, textWithBackground } from "../surface.ts";
import { groupLetter } from "../topology/partition/partition-groups.ts";
import { bandState, bandTitle } from "./band-labels.ts";
import { mergeBands, stripHeightPx, stripRowPx } from "./band-strip.ts";
import { timelineLabels } from "./timeline-labels.ts";
import type { Span, TimelineLayout } from "./timeline-layout.ts";
import { axisPx, type EventMark, isLaneVisible, nameColumnPx, type TimelineScene } from "./timeline-scene.ts";
import { type BandSymbol, bandColours, drawBand, drawPartitionTint, type TimelineSymbol } from "./timeline-symbols.ts";

const laneBandHeightPx = 22;
const labelSizePx = 11.5;
/** Lower lanes have no room for a label below their marks. */
const labelledLaneHeightPxMin = 44;
/** Leaves room for the mark at the start of a band. */
const labelIndentPx = 11;
/** How far bands extend beyond the visible area. */
const overdrawPx = 20;

const symbolsByKind: { readonly [kind in BandKind]: BandSymbol } = {
	down: "outage",
	partition: "outage",
	cut: "outage",
	paused: "waiting",
	clogged: "waiting",
	slow: "degraded",
	drift: "degraded",
	jump: "degraded",
	changed: "degraded",
};

function colourOf({ palette }: TimelineScene, { kind }: Band): string {
	return palette[bandColours[symbolsByKind[kind]]];
}

interface PlacedBand {
	readonly band: Band;
	/** Not clipped, unlike `area`. */
	readonly span: Span;
	readonly area: Area;
}

/** The node bands in view. */
function placeLaneBands(scene: TimelineScene, layout: TimelineLayout): readonly PlacedBand[] {
	const { lanes, headUs } = scene;
	const height = Math.min(laneBandHeightPx, lanes.laneHeightPx * 0.72);
	return scene.bands.filter(isNodeBand).flatMap((band) => {
		const y = lanes.yOf(band.node);
		if (y === undefined || !isLaneVisible(scene, y)) return [];
		const span = layout.spanOn(band.node, band, headUs);
		const area = clipSpan(scene, span, y - height / 2, height);
		return span === undefined || area === undefined ? [] : [{ band, span, area }];
	});
}

/** @returns the symbols that were drawn */
export function drawLaneBands(
	surface: Surface,
	scene: TimelineScene,
	layout: TimelineLayout,
): readonly TimelineSymbol[] {
	const pen = { surface, palette: scene.palette };
	const tinted = layout.isLogicalTime ? [] : partitionAreas(scene, layout);
	for (const area of tinted) drawPartitionTint(pen, area);
	const symbols = new Set<TimelineSymbol>(tinted.length > 0 ? ["partition"] : []);
	for (const { band, area } of placeLaneBands(scene, layout)) {
		drawBand(pen, symbolsByKind[band.kind], area);
		symbols.add(symbolsByKind[band.kind]);
	}
	return [...symbols];
}

/** A node that is in no group of a partition still reaches all others, so its lane stays clear. */
function partitionAreas(scene: TimelineScene, layout: TimelineLayout): readonly Area[] {
	const { lanes, bands, headUs } = scene;
	return bands.flatMap((band) =>
		band.groups.flat().flatMap((node) => {
			const y = lanes.yOf(node);
			if (y === undefined || !isLaneVisible(scene, y)) return [];
			return clipSpan(scene, layout.spanOn(node, band, headUs), y - lanes.laneHeightPx / 2, lanes.laneHeightPx) ?? [];
		}),
	);
}

/** Labels each node band where it covers none of the `marks`, or else at its start. */
export function drawLaneBandLabels(
	surface: Surface,
	scene: TimelineScene,
	layout: TimelineLayout,
	marks: readonly EventMark[],
): void {
	// In a narrow lane, a label would cover the events of neighbouring lanes.
	if (scene.lanes.laneHeightPx < labelSizePx * 1.3) return;
	// Labels of overlapping bands on one lane follow each other.
	const labelEndByNode = new Map<number, number>();
	for (const { band, span, area } of placeLaneBands(scene, layout)) {
		const text = bandState(band);
		const laneY = area.y + area.height / 2;
		const neededPx = surface.widthOf(text, { sizePx: labelSizePx, weight: 650 }) + 2 * labelIndentPx;
		if (area.width < neededPx) continue;
		const start = Math.max(span.from, labelEndByNode.get(band.node) ?? span.from, nameColumnPx - labelIndentPx / 2);
		const markXs = marks.filter(({ x, y }) => Math.abs(y - laneY) < 1 && x > start && x < span.to).map(({ x }) => x);
		const edges = [start, ...markXs.sort((a, b) => a - b), Math.min(span.to, scene.widthPx)];
		const from = edges.find((x, i) => (edges[i + 1] ?? x) - x >= neededPx) ?? start;
		const endPx = drawBandLabel(surface, scene, text, { from, to: span.to }, laneY + 4, colourOf(scene, band));
		if (endPx !== null) labelEndByNode.set(band.node, endPx);
	}
}

/**
 * Draws the labelled bands of network faults in the strip above the lanes.
 * @returns the symbols that were drawn
 */
export function drawStrip(surface: Surface, scene: TimelineScene, layout: TimelineLayout): readonly TimelineSymbol[] {
	const { strip, plan, widthPx, headUs, topPx, palette } = scene;
	if (strip.rowCount === 0) return [];
	const top = topPx + axisPx;
	surface.rect(
		{ x: nameColumnPx, y: top, width: widthPx - nameColumnPx, height: stripHeightPx(strip) },
		{ fill: palette.surface },
	);
	if (layout.isLogicalTime) {
		const style = { x: nameColumnPx + 6, y: top + 13, sizePx: labelSizePx, weight: 600, fill: palette.soft };
		const count = strip.overflow.length;
		const hasRoom = surface.widthOf(drawingLabels.faultsNotShown(count), style) < widthPx - nameColumnPx - 12;
		surface.text(hasRoom ? drawingLabels.faultsNotShown(count) : drawingLabels.faultsNotShownShort(count), style);
		return [];
	}
	const symbols = new Set<TimelineSymbol>();
	/** @param symbol null for the bar that counts the remaining bands */
	const drawStripBand = (
		span: Span | undefined,
		row: number,
		[text, shortText]: readonly [string, string],
		symbol: BandSymbol | null,
	): void => {
		const area = clipSpan(scene, span, top + 2 + row * stripRowPx, stripRowPx - 3, 3);
		if (span === undefined || area === undefined) return;
		const colour = palette[symbol === null ? "soft" : bandColours[symbol]];
		if (symbol !== null) symbols.add(symbol);
		surface.withTitle(text, () => {
			if (symbol === null) surface.rect(area, { stroke: colour, widthPx: 1, dash: [2, 2] });
			else drawBand({ surface, palette }, symbol, area);
			if (drawBandLabel(surface, scene, text, span, area.y + 11, colour) === null)
				drawBandLabel(surface, scene, shortText, span, area.y + 11, colour);
		});
	};
	for (const [band, row] of strip.rows)
		drawStripBand(
			layout.spanOn(-1, band, headUs),
			row,
			[bandTitle(band, plan), bandState(band)],
			symbolsByKind[band.kind],
		);
	for (const group of mergeBands(strip.overflow))
		drawStripBand(
			layout.spanOn(-1, { ...group, index: -1 }, headUs),
			strip.rowCount - 1,
			[drawingLabels.moreBands(group.count), String(group.count)],
			null,
		);
	return [...symbols];
}

/** Names what no band on the lane shows: faults without a duration, and the node's group in a partition. */
export function drawLabelsBelowLanes(surface: Surface, scene: TimelineScene, layout: TimelineLayout): void {
	const { faults, bands, lanes, palette, widthPx, headUs } = scene;
	if (lanes.laneHeightPx < labelledLaneHeightPxMin) return;
	const momentary = new Map<string, { node: number; text: string; from: number; to: number }>();
	for (const { kind, node, atUs } of faults) {
		const event = faultEvents.get(kind);
		if (event?.isMomentary !== true) continue;
		// Faults at one time share a label.
		const key = `${node} ${atUs}`;
		const text = [momentary.get(key)?.text ?? [], event.mark("").trim()].flat().join(", ");
		momentary.set(key, { node, text, from: layout.xAt(node, atUs) - 6, to: widthPx });
	}
	const groups = bands.flatMap((band) =>
		band.groups.flatMap((nodes, group) =>
			nodes.flatMap((node) => {
				const area = clipSpan(scene, layout.spanOn(node, band, headUs), 0, 0);
				if (area === undefined) return [];
				const from = Math.max(nameColumnPx, area.x) + 5;
				return [{ node, text: timelineLabels.partitionGroup(groupLetter(group)), from, to: area.x + area.width }];
			}),
		),
	);
	const labelEndByNode = new Map<number, number>();
	for (const { node, text, from, to } of [...momentary.values(), ...groups].sort((a, b) => a.from - b.from)) {
		const y = lanes.yOf(node);
		if (y === undefined || !isLaneVisible(scene, y)) continue;
		const style = { x: from, y: y + 22, sizePx: 11, weight: 600, fill: palette.bad };
		const endPx = from + surface.widthOf(text, style);
		if (from < (labelEndByNode.get(node) ?? nameColumnPx) || endPx > Math.min(to, widthPx)) continue;
		labelEndByNode.set(node, endPx + 6);
		textWithBackground(surface, text, style, palette.surface, 0.7);
	}
}

/** The rectangle of a span, clipped horizontally; undefined if nothing is visible. */
function clipSpan(
	{ widthPx }: TimelineScene,
	span: Span | undefined,
	y: number,
	height: number,
	widthMin = 0,
): Area | undefined {
	if (span === undefined) return undefined;
	const from = Math.max(span.from, nameColumnPx - overdrawPx);
	const to = Math.min(Math.max(span.to, span.from + widthMin), widthPx + overdrawPx);
	return to > from ? { x: from, y, width: to - from, height } : undefined;
}

/** @returns the right edge of the label in pixels, or null if it does not fit */
function drawBandLabel(
	surface: Surface,
	{ palette, widthPx }: TimelineScene,
	text: string,
	{ from, to }: Span,
	y: number,
	fill: string,
): number | null {
	const style = {
		x: from < nameColumnPx ? nameColumnPx + 6 : from + labelIndentPx,
		y,
		sizePx: labelSizePx,
		weight: 650,
		fill,
	};
	const endPx = style.x + surface.widthOf(text, style);
	if (Math.min(to, widthPx) < endPx + 4) return null;
	textWithBackground(surface, text, style, palette.surface);
	return endPx;
}
