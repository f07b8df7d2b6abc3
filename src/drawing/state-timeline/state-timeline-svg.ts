/** A state timeline as SVG for print, with a heading and a description. Pure. */

import { importances } from "../../shared/narration/turning-point.ts";
import type { DrawingPalette } from "../palette.ts";
import { type Heading, svgDocument } from "../svg.ts";
import { SvgSurface } from "../svg-surface.ts";
import { truncate, wrapWords } from "../text/fit.ts";
import { fonts, measureIn } from "../text/fonts.ts";
import { clipData } from "./clip-data.ts";
import { marginPx, placeText, type Section } from "./marks.ts";
import { stateTimelineStrings as strings } from "./strings.ts";
import type { StateTimelineData } from "./timeline-data.ts";
import {
	layOutStateTimeline,
	plotMarginsPx,
	type StateTimelineInput,
	type StateTimelineLayout,
} from "./timeline-layout.ts";
import { paintMarks, paintStateTimeline } from "./timeline-painter.ts";
import { linePx, measurePrintText as measure } from "./timeline-style.ts";
import { describeTimeline } from "./timeline-text.ts";

export interface StateTimelineSvgInput
	extends Pick<StateTimelineInput, "plan" | "data" | "nodes" | "causesUs" | "pins"> {
	/** A report does not draw it. */
	readonly heading: Heading;
	readonly palette: DrawingPalette;
	readonly style?: "export" | "report";
	readonly heightPxMax?: number;
	/** A time to mark. */
	readonly shownUs?: number | null | undefined;
	readonly id?: string;
	readonly isInline?: boolean;
}

const widthPx = 700;
/** At a width of 180 mm: half of an A4 page within margins of 15 mm, and 85 mm. */
const heightsPxMax = { export: 518, report: 330 } as const;
const titlePx = 14;
const titleBaselinePx = 16;
const headingPx = 25;
const headingGapPx = 16;
const detailRowsMax = 3;
/** A longer end without a change is left out, as a share of the run. */
const quietRatioMax = 0.4;
/** The last state keeps this share of the time before it, so that it has room for its name. */
const tailRatio = 0.2;

const measureTitle = measureIn(fonts.print.bold, titlePx);

/** The details stand beside the title, or below it if they are too long. */
function layOutDetails({ title, details }: Heading): Section {
	const text = details.filter((detail) => detail !== "").join(" · ");
	const rightPx = widthPx - plotMarginsPx.right;
	if (measureTitle(title) + headingGapPx + measure(text) <= rightPx)
		return {
			marks: [placeText({ measure }, text, { x: rightPx, y: headingPx / 2, anchor: "end" })],
			bottomPx: headingPx,
		};
	const rows = wrapWords(text, rightPx, measure, detailRowsMax);
	const marks = rows.map((row, i) =>
		placeText({ measure }, row, { x: marginPx, y: headingPx + marginPx + i * linePx }),
	);
	return { marks, bottomPx: headingPx + rows.length * linePx };
}

function lastChangeUs({
	nodes,
	bands,
	points,
	problems,
	outages,
	failedChecks,
	work,
	toUs,
}: StateTimelineData): number {
	const series = work === null ? [] : [work.served, work.failed, work.voided?.counts ?? []];
	const stepCount = Math.max(0, ...series.map((counts) => counts.findLastIndex((count) => count > 0) + 1));
	return Math.max(
		work === null ? 0 : work.fromUs + stepCount * work.stepUs,
		work?.waits.at(-1)?.toUs ?? 0,
		problems.at(-1)?.toUs ?? 0,
		failedChecks.at(-1)?.atUs ?? 0,
		...nodes.map(({ changes }) => changes.at(-1)?.atUs ?? 0),
		...bands.map((band) => band.toUs ?? band.fromUs),
		...outages.map(({ endUs }) => endUs ?? toUs),
		...points.map(({ importance, lastUs }) => (importance > importances.minor ? lastUs : 0)),
	);
}

function withoutQuietEnd({ data, pins }: StateTimelineSvgInput): StateTimelineData {
	if (data.closeUp !== null || data.fromUs > 0 || data.toUs < data.headUs) return data;
	const lastUs = Math.max(lastChangeUs(data), pins?.at(-1)?.atUs ?? 0);
	const hasNews = data.work !== null || data.bands.length > 0;
	if (!hasNews || lastUs === 0 || data.toUs - lastUs <= data.toUs * quietRatioMax) return data;
	return { ...data, toUs: Math.ceil(lastUs * (1 + tailRatio)) };
}

const markedUs = ({ shownUs, data }: StateTimelineSvgInput): number | null =>
	shownUs != null && shownUs >= data.fromUs && shownUs <= data.toUs ? shownUs : null;

/** What `stateTimelineSvg` draws below its heading. */
function layOutForPrint(input: StateTimelineSvgInput): StateTimelineLayout {
	const { plan, nodes, causesUs, pins, heading, style = "export", heightPxMax = heightsPxMax[style] } = input;
	const shownUs = markedUs(input);
	const data = shownUs === null ? withoutQuietEnd(input) : input.data;
	const isAfterEnd = data.fromUs > data.headUs;
	const remarks = [
		...(isAfterEnd ? [strings.afterEnd(data.headUs)] : []),
		...(data === input.data ? [] : [strings.quietEnd(input.data.toUs)]),
		...(shownUs === null ? [] : [strings.selectedTime(shownUs)]),
	];
	const topPx = style === "export" ? layOutDetails(heading).bottomPx : 0;
	const simulated = isAfterEnd ? clipData(data, { fromUs: 0, toUs: data.headUs }) : data;
	return layOutStateTimeline({
		plan,
		data: simulated,
		range: data,
		nodes,
		pins,
		style,
		widthPx,
		heightPxMax,
		measure,
		topPx,
		remarks,
		causesUs,
	});
}

/** @returns a standalone document, or with `isInline` an element for an HTML page */
export function stateTimelineSvg(input: StateTimelineSvgInput): string {
	const { heading, style = "export", id = "timeline", isInline = false } = input;
	// In the light theme this is white, which needs no ink.
	const palette = { ...input.palette, surface: input.palette.raised };
	const layout = layOutForPrint(input);
	const surface = new SvgSurface(id, fonts.print);
	if (style === "export") {
		const title = truncate(heading.title, widthPx - 2 * marginPx, measureTitle);
		surface.text(title, { x: marginPx, y: titleBaselinePx, sizePx: titlePx, weight: 700, fill: palette.ink });
		paintMarks(surface, layOutDetails(heading).marks, palette);
	}
	paintStateTimeline(surface, layout, palette);
	const shownUs = markedUs(input);
	if (shownUs !== null) {
		const x = layout.axis.xOf(shownUs);
		const topPx = layout.lanes[0]?.box.top ?? layout.axisTopPx;
		surface.lines([[x, topPx - marginPx, x, layout.axisTopPx]], { stroke: palette.select, widthPx: 2 });
	}
	const description = [`${heading.details.join(", ")}.`, ...describeTimeline(layout), layout.note].join(" ").trim();
	const { heightPx } = layout;
	return svgDocument(
		{
			widthPx,
			heightPx,
			title: heading.title,
			description,
			background: palette.surface,
			id,
		},
		surface.take(),
		isInline,
	);
}
