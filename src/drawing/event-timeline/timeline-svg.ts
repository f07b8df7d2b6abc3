/**
 * Renders the timeline of every event as SVG, with a title, a description and a legend. The diagram itself is drawn by
 * the same code as in the window (`timeline/timeline-drawing.ts`). Pure.
 */

import { nodeNounOf } from "../../shared/plan/node-noun.ts";
import { formatShortDuration } from "../../shared/time-text.ts";
import { drawingLabels } from "../labels.ts";
import type { Section, Sheet } from "../state-timeline/marks.ts";
import { choosePoints } from "../state-timeline/point-choice.ts";
import {
	badgeRowPx,
	layOutPointList,
	type NumberedPoint,
	numberPoints,
	placeBadges,
} from "../state-timeline/point-marks.ts";
import { linearAxis } from "../state-timeline/time-axis.ts";
import { paintMarks } from "../state-timeline/timeline-painter.ts";
import { measurePrintText } from "../state-timeline/timeline-style.ts";
import { layOutWork } from "../state-timeline/work-rows.ts";
import { measureOn } from "../surface.ts";
import { headingPx, headingSvg, svgDocument } from "../svg.ts";
import { SvgSurface } from "../svg-surface.ts";
import { wrapWords } from "../text/fit.ts";
import { fonts } from "../text/fonts.ts";
import { type BandStrip, layOutStrip, logicalTimeStrip, stripHeightPx } from "./band-strip.ts";
import { layOutLanes } from "./lanes.ts";
import { cutSentence } from "./timeline-cut.ts";
import { drawTimeline } from "./timeline-drawing.ts";
import { timelineLabels } from "./timeline-labels.ts";
import { TimelineLayout } from "./timeline-layout.ts";
import { drawTimelineLegend, legendEntries } from "./timeline-legend.ts";
import { axisPx, isLogicalTimeBase, nameColumnPx, type TimelineScene } from "./timeline-scene.ts";
import type { TimelineSvgInput } from "./timeline-types.ts";

const laneHeightPxMax = 52;
/** Lanes get lower, down to their minimum, so that a large cluster stays within this height. */
const lanesHeightPxMax = 1_040;
const lanesHeightPxMin = 240;
/** The default width. */
export const timelineWidthPx = 1_600;
const widthPxMin = 640;
/** A shorter end without events is drawn, as a share of the range. */
const quietRatioMin = 0.3;
const footnote = { marginPx: 24, sizePx: 12, baselinePx: 10, rowPx: 16, bottomGapPx: 6 };
const pointsMax = 8;
const workRowPx = 17;
const listGapPx = 10;
const rightMarginPx = 24;
/** Keeps the marks at the start of the range whole. */
const leftMarginPx = 10;
/** Further concurrent network faults are shown as a count. */
const stripRowsMax = 8;

function laneHeightFor(laneCount: number): number {
	return Math.min(laneHeightPxMax, lanesHeightPxMax / Math.max(1, laneCount));
}

function buildStrip({ timeBase, bands }: TimelineSvgInput): BandStrip {
	return isLogicalTimeBase(timeBase) ? logicalTimeStrip(bands) : layOutStrip(bands, stripRowsMax);
}

/** The time of the last event, if a long time without events follows that the picture leaves out. */
function quietFromUs(input: TimelineSvgInput): number | null {
	const { fromUs, toUs, events, arrows, bands, pins = [], account } = input;
	if (input.isOpenEnded !== true || input.timeBase !== "true" || input.density !== null || input.shownUs !== null)
		return null;
	const timesUs = [
		...[...events, ...pins].map(({ atUs }) => atUs),
		...arrows.map(({ endUs }) => endUs),
		...bands.map((band) => band.toUs ?? band.fromUs),
		...(account?.points ?? []).map(({ lastUs }) => lastUs),
		...(account?.outages ?? []).map((outage) => outage.endUs ?? outage.fromUs),
	];
	const lastUs = timesUs.reduce((latestUs, atUs) => Math.max(latestUs, atUs), fromUs);
	return lastUs > fromUs && toUs - lastUs > (toUs - fromUs) * quietRatioMin ? lastUs : null;
}

export interface ExportedScene extends TimelineScene {
	readonly points: readonly NumberedPoint[];
}

/** What `timelineSvg` draws. */
export function buildTimelineScene(input: TimelineSvgInput): ExportedScene {
	const { nodes, fromUs, divergesAt = null, selected = null, cone = null, account } = input;
	const pins = (input.pins ?? []).filter(({ atUs }) => atUs >= fromUs && atUs <= input.toUs);
	const widthPx = Math.max(widthPxMin, input.widthPx ?? timelineWidthPx);
	const axisWidthPx = widthPx - nameColumnPx - rightMarginPx;
	const spanUs = Math.max(1, (quietFromUs(input) ?? input.toUs) - fromUs);
	const leftMarginUs = (spanUs * leftMarginPx) / (axisWidthPx - leftMarginPx);
	const scale = { fromUs: fromUs - leftMarginUs, toUs: fromUs + spanUs, widthPx: axisWidthPx };
	const chosen =
		input.timeBase === "true" && account !== undefined
			? choosePoints({ ...account, outages: [], bands: [] }, { countMax: pointsMax, isCloseUp: true })
			: [];
	// The numbers belong to the notes, if there are any.
	const points = numberPoints(chosen, pins.length > 0);
	const axisTopPx = headingPx + (points.length > 0 ? badgeRowPx : 0);
	const strip = buildStrip(input);
	const topPx = axisTopPx + axisPx + stripHeightPx(strip);
	const lanes = layOutLanes(
		{ order: nodes, hidden: new Set() },
		{ heightPx: topPx + Math.max(lanesHeightPxMin, nodes.length * laneHeightFor(nodes.length)), topPx },
	);
	return {
		...input,
		scale,
		points,
		lanes,
		strip,
		pins,
		selected,
		selectedNode: null,
		cone,
		matched: null,
		divergence: divergesAt === null ? null : { index: divergesAt },
		topPx: axisTopPx,
		widthPx,
		bottomPx: lanes.heightPx + 6,
	};
}

function describeOmissions(input: TimelineSvgInput, { points }: ExportedScene): string {
	const { account, bandsOmitted = 0, timeBase, toUs } = input;
	const sentences: string[] = [];
	const quietUs = quietFromUs(input);
	if (quietUs !== null)
		sentences.push(timelineLabels.quietEnd(formatShortDuration(quietUs), formatShortDuration(toUs)));
	const unlabelledCount = (account?.points.length ?? 0) - points.length;
	if (unlabelledCount > 0)
		sentences.push(
			timeBase === "true" ? timelineLabels.unlabelledPoints(unlabelledCount) : timelineLabels.pointsNeedSimulationTime,
		);
	if (bandsOmitted > 0) sentences.push(timelineLabels.omittedBands(bandsOmitted));
	return sentences.join(" ");
}

function describeTimeline(
	{ heading, events, arrows, density, plan, nodes }: TimelineSvgInput,
	cutDescription: string,
): string {
	const lostCount = arrows.filter(({ fate }) => fate === "lost").length;
	const contents =
		density === null
			? `${events.length} events, ${arrows.length} messages, ${lostCount} ${drawingLabels.lost}`
			: timelineLabels.symbols.density;
	const summary = `${heading.details.join(", ")}. ${nodes.map((node) => plan.nodes[node]?.name ?? `#${node}`).join(", ")}. ${contents}.`;
	return cutDescription === "" ? summary : `${summary} ${cutDescription}`;
}

/** The numbered turning points and the rows of work, as the timeline of states has them. */
function layOutAccount(input: TimelineSvgInput, { scale, points, widthPx, topPx, bottomPx }: ExportedScene): Section {
	const { plan, account, fromUs, headUs } = input;
	if (account === undefined || input.timeBase !== "true") return { marks: [], bottomPx };
	const axis = linearAxis(scale, { leftPx: nameColumnPx, rightPx: nameColumnPx + scale.widthPx });
	const sheet: Sheet = { plan, axis, widthPx, measure: measurePrintText };
	const data = { ...account, fromUs, toUs: scale.toUs, headUs };
	const work = layOutWork(sheet, data, {
		topPx: bottomPx,
		rowPx: workRowPx,
		hasTotals: true,
		checkRowsMax: data.failedChecks.length,
	});
	const { leaders, badges } = placeBadges(sheet, points, { topPx: headingPx, bottomPx, targetOf: () => topPx });
	const list = layOutPointList(sheet, points, data, work.bottomPx + listGapPx);
	return { marks: [leaders, ...badges, ...work.marks, ...list.marks], bottomPx: list.bottomPx };
}

/** @returns its lower edge */
function drawFootnote(surface: SvgSurface, text: string, { widthPx, palette }: ExportedScene, topPx: number): number {
	const { marginPx, sizePx, baselinePx, rowPx, bottomGapPx } = footnote;
	const rows = wrapWords(text, widthPx - 2 * marginPx, measureOn(surface, { sizePx }));
	for (const [i, row] of rows.entries())
		surface.text(row, { x: marginPx, y: topPx + baselinePx + i * rowPx, sizePx, fill: palette.soft });
	return rows.length === 0 ? topPx : topPx + rows.length * rowPx + bottomGapPx;
}

/** @returns a standalone document, or with `isInline` an element for an HTML page */
export function timelineSvg(input: TimelineSvgInput): string {
	const { palette, heading, isInline, id = "timeline" } = input;
	const scene = buildTimelineScene(input);
	const layout = new TimelineLayout(scene);
	const surface = new SvgSurface(id, fonts.print);
	const { symbols } = drawTimeline(surface, scene, layout);
	const account = layOutAccount(input, scene);
	paintMarks(surface, account.marks, palette);
	const entries = legendEntries(symbols, scene.timeBase, nodeNounOf(input.plan));
	const legendBottomPx = drawTimelineLegend({ surface, palette }, entries, {
		topPx: account.bottomPx,
		widthPx: scene.widthPx,
	});
	const heightPx = drawFootnote(surface, describeOmissions(input, scene), scene, legendBottomPx);
	return svgDocument(
		{
			widthPx: scene.widthPx,
			heightPx,
			title: heading.title,
			description: describeTimeline(input, cutSentence(scene, layout)),
			background: palette.surface,
			id,
		},
		`${headingSvg(heading, palette, scene.widthPx)}\n${surface.take()}`,
		isInline,
	);
}
