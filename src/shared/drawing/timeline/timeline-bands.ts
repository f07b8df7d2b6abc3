/**
 * Draws faults on the timeline: node bands on their lanes, network bands in the strip above, partitions behind all
 * lanes, and flags for momentary faults. Pure.
 */

import { faultEvents } from "../../command/fault-events.ts";
import { type Band, isNodeBand, isOutage } from "../bands.ts";
import { drawingLabels } from "../labels.ts";
import { type Area, hatchStrokes, type Surface, textWithBackground } from "../surface.ts";
import { bandState, bandTitle } from "./band-labels.ts";
import { mergeBands, stripHeightPx, stripRowPx } from "./band-strip.ts";
import type { Span, TimelineLayout } from "./timeline-layout.ts";
import { axisPx, isLaneVisible, nameColumnPx, type TimelineScene } from "./timeline-scene.ts";

const laneBandHeightPx = 22;
const labelSizePx = 11.5;
/** Free width that a flag needs to show its label. */
const flagLabelWidthPx = 190;
/** How far bands extend beyond the visible area. */
const overdrawPx = 20;

function colourOf({ palette }: TimelineScene, { kind }: Band): string {
	if (kind === "down" || kind === "partition" || kind === "cut") return palette.bad;
	return kind === "paused" ? palette.quiet : palette.warning;
}

/** Draws node bands on their lanes, and partitions behind all lanes. */
export function drawLaneBands(surface: Surface, scene: TimelineScene, layout: TimelineLayout): void {
	const { lanes, headUs, topPx, bottomPx } = scene;
	const labelled: { readonly band: Band; readonly span: Span; readonly y: number }[] = [];
	for (const band of scene.bands) {
		const colour = colourOf(scene, band);
		if (band.kind === "partition" && !layout.isLogicalTime) {
			const area = clipSpan(scene, layout.spanOn(-1, band, headUs), topPx + axisPx, bottomPx - topPx - axisPx);
			if (area !== undefined) surface.rect(area, { fill: colour, fillOpacity: 0.09 });
		}
		const y = isNodeBand(band) ? lanes.yOf(band.node) : undefined;
		if (y === undefined || !isLaneVisible(scene, y)) continue;
		const height = Math.min(laneBandHeightPx, lanes.laneHeightPx * 0.72);
		const span = layout.spanOn(band.node, band, headUs);
		const area = clipSpan(scene, span, y - height / 2, height);
		if (span === undefined || area === undefined) continue;
		drawBandRect(surface, area, colour, isOutage(band));
		// In a narrow lane, the label would cover the events of neighbouring lanes.
		if (lanes.laneHeightPx >= labelSizePx * 1.3) labelled.push({ band, span, y });
	}
	// Labels of overlapping bands on one lane follow each other.
	const labelEndByNode = new Map<number, number>();
	for (const { band, span, y } of labelled) {
		const from = Math.max(span.from, labelEndByNode.get(band.node) ?? span.from);
		const endPx = drawBandLabel(surface, scene, bandState(band), { from, to: span.to }, y + 4, colourOf(scene, band));
		if (endPx !== null) labelEndByNode.set(band.node, endPx);
	}
}

/** Draws the labelled bands of network faults in the strip above the lanes. */
export function drawStrip(surface: Surface, scene: TimelineScene, layout: TimelineLayout): void {
	const { strip, plan, widthPx, headUs, topPx, palette } = scene;
	if (strip.rowCount === 0) return;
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
		return;
	}
	const drawStripBand = (
		span: Span | undefined,
		row: number,
		[text, shortText]: readonly [string, string],
		colour: string,
		isHatched: boolean,
	): void => {
		const area = clipSpan(scene, span, top + 2 + row * stripRowPx, stripRowPx - 3, 3);
		if (span === undefined || area === undefined) return;
		surface.withTitle(text, () => {
			drawBandRect(surface, area, colour, isHatched);
			if (drawBandLabel(surface, scene, text, span, area.y + 11, colour) === null)
				drawBandLabel(surface, scene, shortText, span, area.y + 11, colour);
		});
	};
	for (const [band, row] of strip.rows)
		drawStripBand(
			layout.spanOn(-1, band, headUs),
			row,
			[bandTitle(band, plan), bandState(band)],
			colourOf(scene, band),
			isOutage(band),
		);
	for (const group of mergeBands(strip.overflow))
		drawStripBand(
			layout.spanOn(-1, { ...group, index: -1 }, headUs),
			strip.rowCount - 1,
			[drawingLabels.moreBands(group.count), String(group.count)],
			palette.soft,
			false,
		);
}

/** Draws a vertical flag for each momentary fault. */
export function drawFlags(surface: Surface, scene: TimelineScene, layout: TimelineLayout): void {
	const { faults, strip, topPx, bottomPx, palette } = scene;
	const top = topPx + axisPx + stripHeightPx(strip);
	const flags = faults.filter(({ kind }) => faultEvents.get(kind)?.isMomentary);
	const xs = flags.map(({ atUs }) => layout.xAt(-1, atUs));
	flags.forEach(({ text = "" }, i) => {
		const x = xs[i] as number;
		const nextFlagX = xs[i + 1] ?? Number.POSITIVE_INFINITY;
		if (x < nameColumnPx - 4 || x > scene.widthPx + 4) return;
		surface.bars([x - 1, top, 2, bottomPx - top, x - 4, top, 8, 6], { fill: palette.warning });
		if (text !== "" && nextFlagX - x > flagLabelWidthPx)
			drawBandLabel(surface, scene, text, { from: x, to: nextFlagX }, top + 14, palette.warning);
	});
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

/** Outages are hatched; degradations are only outlined. */
function drawBandRect(surface: Surface, area: Area, colour: string, isHatched: boolean): void {
	surface.rect(area, { fill: colour, fillOpacity: 0.12, stroke: colour, widthPx: 1.3 });
	if (isHatched) surface.lines(hatchStrokes(area), { stroke: colour, strokeOpacity: 0.5, widthPx: 1.3 });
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
	// Leave room for the fault's marker at the start of the band.
	const style = { x: from < nameColumnPx ? nameColumnPx + 6 : from + 11, y, sizePx: labelSizePx, weight: 650, fill };
	const endPx = style.x + surface.widthOf(text, style);
	if (Math.min(to, widthPx) < endPx + 4) return null;
	textWithBackground(surface, text, style, palette.surface);
	return endPx;
}
