/**
 * The report's A4 page. No script can fit it in the browser, so the heights of its texts are estimated here, and the
 * timeline gets the room that they leave. A wrong estimate costs a second page, and never cuts anything.
 */

import { pagePalette } from "../../../drawing/palette.ts";
import { stateTimelineSvg } from "../../../drawing/state-timeline/state-timeline-svg.ts";
import { wrapWords } from "../../../drawing/text/fit.ts";
import { fonts, type Measure, measureIn } from "../../../drawing/text/fonts.ts";
import type { Story } from "../../../shared/story/story.ts";
import { formatAccountTime, formatTimeRange } from "../../../shared/time-text.ts";
import { buildHeading, filteredNodes } from "../drawings.ts";
import { actionsSection } from "./report-actions.ts";
import { causeText, causeTimesUs, fixText } from "./report-cause.ts";
import { curvesSection } from "./report-curves.ts";
import type { ReportData } from "./report-data.ts";
import { damageLine, factsLine, resultLine, titleRow } from "./report-headline.ts";
import { htmlElement, section, text } from "./report-html.ts";
import { answersSection, notesSection } from "./report-notes.ts";
import { hasSentencesBeside, type StoryFigures, storyHtml, storyWordsHtml, type ToldFailure } from "./report-story.ts";
import { rerunSection } from "./report-verification.ts";
import { sheet } from "./sheet-style.ts";

interface Part {
	readonly html: string;
	readonly heightPx: number;
}

/** The share of a line that regular text is assumed to fill, because some words are bold. */
const lineFillRatio = 0.96;
/** As in `report-style.ts`. */
const codeFontRatio = 0.88;
const paragraphGapPx = 3;
/** An exported timeline is 700 units wide. */
const timelineScale = sheet.widthPx / 700;
const timelineHeightPx = { min: 230, max: 460 };

const heightOf = (parts: readonly Part[]): number => parts.reduce((sum, { heightPx }) => sum + heightPx, 0);

/** @param html whose text is in paragraphs */
function paragraphsHeightPx(
	html: string,
	{
		widthPx = sheet.widthPx,
		measure = measureIn(fonts.print.regular, sheet.fontPx),
		linePx = sheet.linePx,
	}: { readonly widthPx?: number; readonly measure?: Measure; readonly linePx?: number } = {},
): number {
	let heightPx = 0;
	for (const [paragraph] of html.matchAll(/<p\b.*?<\/p>/gs)) {
		const lines = paragraph
			.replace(/<[^>]*>/g, "")
			.replace(/&#?\w+;/g, "&")
			.split("\n");
		for (const line of lines)
			heightPx += Math.max(1, wrapWords(line, widthPx * lineFillRatio, measure).length) * linePx;
		heightPx += paragraphGapPx;
	}
	return heightPx;
}

function sectionPart(html: string, measures?: Parameters<typeof paragraphsHeightPx>[1]): Part {
	return { html, heightPx: html === "" ? 0 : sheet.headingPx + paragraphsHeightPx(html, measures) };
}

function headerPart(data: ReportData, told: ToldFailure | undefined): Part {
	const facts = factsLine(data) + damageLine(data);
	const result = resultLine(data, told?.check ?? null);
	const resultMeasures = { measure: measureIn(fonts.print.regular, sheet.resultFontPx), linePx: sheet.resultLinePx };
	return {
		html: htmlElement("header", [titleRow(data), facts, result].join("\n")),
		heightPx: sheet.titleLinePx + paragraphsHeightPx(facts) + paragraphsHeightPx(result, resultMeasures),
	};
}

function storyPart(story: Story, figures: StoryFigures): Part {
	const figure = figures.get(story);
	const words = storyWordsHtml(story, figure);
	const { width = 0, height = 0 } = figure?.size ?? {};
	const contentPx =
		figure !== undefined && hasSentencesBeside(figure)
			? Math.max(height, paragraphsHeightPx(words, { widthPx: sheet.widthPx - width - sheet.columnGapPx * 2 }))
			: height + paragraphsHeightPx(words);
	return {
		html: section(`${story.title}, at ${formatAccountTime(story.atUs)}`, storyHtml(story, figures)),
		heightPx: sheet.headingPx + contentPx,
	};
}

function causeAndFixPart({ source }: ReportData, { incident }: ToldFailure): Part {
	const widthPx = (sheet.widthPx - sheet.columnGapPx) / 2;
	const cause = sectionPart(section("Cause", htmlElement("p", text(causeText(incident, source.plan)))), { widthPx });
	const fix = sectionPart(section("Fix", htmlElement("p", text(fixText(incident)))), { widthPx });
	return {
		html: htmlElement("div", cause.html + fix.html, "columns"),
		heightPx: Math.max(cause.heightPx, fix.heightPx),
	};
}

function curvesPart(data: ReportData): Part {
	const { html, figuresPx } = curvesSection(data);
	return { html, heightPx: sectionPart(html).heightPx + figuresPx };
}

function timelineSection(data: ReportData, told: ToldFailure | undefined, roomPx: number): string {
	const { source, filter, states, pins, shownUs, atUs } = data;
	const svg = stateTimelineSvg({
		plan: source.plan,
		data: states,
		pins,
		heading: buildHeading(source, formatTimeRange(states)),
		palette: pagePalette,
		style: "report",
		heightPxMax: Math.min(timelineHeightPx.max, Math.max(timelineHeightPx.min, roomPx)) / timelineScale,
		...(filter.nodes && { nodes: filteredNodes(source, filter) }),
		...(shownUs < atUs && shownUs >= states.fromUs && shownUs <= states.toUs && { shownUs }),
		causesUs: told && causeTimesUs(told.incident),
		id: "states",
		isInline: true,
	});
	return section("What happened", htmlElement("figure", svg));
}

export function firstPage(data: ReportData, told: ToldFailure | undefined, figures: StoryFigures): string {
	const above = [headerPart(data, told), sectionPart(actionsSection(data))];
	const failure = [
		...(told?.story ? [storyPart(told.story, figures)] : []),
		...(told ? [causeAndFixPart(data, told)] : []),
	];
	const written = [curvesPart(data), sectionPart(notesSection(data)), sectionPart(answersSection(data))];
	const rerun = sectionPart(rerunSection(data), {
		measure: measureIn(fonts.mono.regular, sheet.fontPx * codeFontRatio),
	});
	const roomPx = sheet.heightPx - sheet.headingPx - heightOf([...above, ...failure, rerun]);
	// Notes that need a second page anyway come last, and take nothing from the timeline.
	const doNotesFit = roomPx - heightOf(written) >= timelineHeightPx.min;
	const timeline = { html: timelineSection(data, told, doNotesFit ? roomPx - heightOf(written) : roomPx) };
	const parts = [...above, timeline, ...failure, ...(doNotesFit ? [...written, rerun] : [rerun, ...written])];
	return htmlElement("article", parts.map(({ html }) => html).join("\n"), "sheet");
}
