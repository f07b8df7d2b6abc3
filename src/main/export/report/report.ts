/**
 * The HTML report that students hand in: one A4 page, and below it folded sections with the details. It has no scripts
 * or external resources. All content is read from the session and escaped.
 */

import { createHash } from "node:crypto";
import { explanationBlocks } from "../../../engine/why/explanation-text.ts";
import type { Explanation } from "../../../shared/batch/explanation.ts";
import { serialiseMetadataAscii } from "../../../shared/session/export-metadata.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import type { DrawingOptions } from "../drawings.ts";
import { buildMetadata } from "../metadata.ts";
import type { ExportFilter, ExportSource } from "../source.ts";
import { firstPage } from "./first-page.ts";
import { failuresSection, otherChecksSection } from "./report-checks.ts";
import { historySection } from "./report-commands.ts";
import { type ReportData, readReportData } from "./report-data.ts";
import { explanationSection } from "./report-explanation.ts";
import { chartsSection, clusterFigure, everyEventFigure } from "./report-figures.ts";
import { reportTitle } from "./report-headline.ts";
import { folded, htmlElement, section, text } from "./report-html.ts";
import { overviewSection } from "./report-overview.ts";
import { programsSection } from "./report-programs.ts";
import { statisticsSection } from "./report-statistics.ts";
import { readStoryFigures, selectFailure } from "./report-story.ts";
import { reportStyle } from "./report-style.ts";
import { transcriptSection } from "./report-transcript.ts";
import { runDetailsList, verificationSection } from "./report-verification.ts";
import { sheetStyle } from "./sheet-style.ts";

const style = reportStyle + sheetStyle;

/** Content Security Policy that allows only the inline style sheet. */
function contentSecurityPolicy(): string {
	return `default-src 'none'; style-src 'sha256-${createHash("sha256").update(style, "utf8").digest("base64")}'; base-uri 'none'; form-action 'none'`;
}

function documentHead({ source, filter, classifiedNotes: { by } }: ReportData): string {
	const { plan, header } = source;
	return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${text(contentSecurityPolicy())}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="generator" content="Quorate, engine ${header.engineVersion}">
<meta name="quorate" content="${text(serialiseMetadataAscii(buildMetadata(source, filter, "html")))}">
<title>${text(`${reportTitle(plan)}: a run of ${header.labId}${by === "" ? "" : ` by ${by}`}`)}</title>
<style>${style}</style>
</head>
`;
}

function* foldedSections(data: ReportData, options: DrawingOptions, explanationHtml: string): Generator<string> {
	const { kinds, search } = data.filter;
	const checks = [failuresSection(data), explanationHtml, otherChecksSection(data)];
	yield transcriptSection(data.transcript, data.source.plan);
	yield programsSection(data.programs);
	yield folded(explanationHtml === "" ? "All checks" : "All checks and causes", checks);
	yield folded("All turning points and commands", [overviewSection(data.runOverview), historySection(data)]);
	// The first page has no single events, so it cannot show those that were asked for.
	yield folded("Every event", [everyEventFigure(data)], { isOpen: kinds !== undefined || search?.isEmpty === false });
	yield folded(`The cluster at ${formatAccountTime(data.shownUs)}`, [clusterFigure(data, options)]);
	yield folded("Charts and statistics", [chartsSection(data), statisticsSection(data)]);
	yield folded("Settings, versions and how to verify", [
		section("The run", runDetailsList(data)),
		htmlElement("div", verificationSection(data), "together"),
	]);
}

export async function* reportPage(
	source: ExportSource,
	filter: ExportFilter,
	options: DrawingOptions,
	explanation: Explanation | null = null,
): AsyncGenerator<string> {
	const data = yield* readReportData(source, filter, options);
	const told = explanation === null ? undefined : selectFailure(explanation, data);
	const stories = explanation === null ? [] : explanationBlocks(explanation).flatMap((block) => block.stories);
	const figures = yield* readStoryFigures(data, told?.story ? [told.story, ...stories] : stories, options);
	const otherFigures = new Map([...figures].filter(([story]) => story !== told?.story));
	yield `${documentHead(data)}<body>\n<main>\n`;
	yield firstPage(data, told, figures);
	yield htmlElement("p", "A section below is printed only if it is open.", "hint");
	yield* foldedSections(data, options, explanation === null ? "" : explanationSection(explanation, otherFigures));
	yield `
</main>
<footer><p>Made by Quorate from a saved run. Times are simulation times.</p></footer>
</body>
</html>
`;
}
