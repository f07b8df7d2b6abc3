/**
 * The HTML report that students hand in: one self-contained page without scripts or external resources. It has the
 * setup, commands, check results with evidence, notes, drawings, charts, statistics and instructions for verifying it.
 * All content is read from the session and escaped.
 */

import { createHash } from "node:crypto";
import { basename } from "node:path";
import type { Explanation } from "../../../application/batch/explanation.ts";
import { serialiseMetadataAscii } from "../../../application/session/export-metadata.ts";
import type { RecordedCheckResult } from "../../../application/session/session.ts";
import { toHex } from "../../../core/digest.ts";
import { explanationBlocks } from "../../../engine/why/explanation-text.ts";
import { checkDescription } from "../../../shared/check/check.ts";
import { capitalise } from "../../../shared/check/check-sentence.ts";
import { checkStatusLabels, readStoredFinding, readStoredResult } from "../../../shared/check/result.ts";
import { joinWithAnd } from "../../../shared/command/wording.ts";
import { findingText } from "../../../shared/overview/finding-text.ts";
import { isEndless } from "../../../shared/plan/free-play.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { pluralise, pluraliseUngrouped } from "../../../shared/plural.ts";
import { branchLabel, branchOriginLabel } from "../../../shared/projection/common-labels.ts";
import { joinShellWords } from "../../../shared/text/shell-words.ts";
import { formatAccountTime, formatShortDuration } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";
import { buildHeading, type DrawingOptions } from "../drawings.ts";
import { sumColumn } from "../message-table.ts";
import { buildMetadata, describeOmissions } from "../metadata.ts";
import { summariseCheck } from "../run-overview.ts";
import type { ExportFilter, ExportSource } from "../source.ts";
import { anomalyFigure } from "./report-anomaly.ts";
import { callHistoryFigure } from "./report-call-history.ts";
import { evidenceOf, findViolations, type PinnedNote, type ReportData, readReportData } from "./report-data.ts";
import { explanationSection } from "./report-explanation.ts";
import { chartsSection, drawingSections, storyFigures } from "./report-figures.ts";
import { checkSummaryLines, resultMarks, summaryTiles } from "./report-headline.ts";
import { htmlElement, section, table, text, timeCell } from "./report-html.ts";
import { overviewSection } from "./report-overview.ts";
import { hasMessageEvents, statisticsSection } from "./report-statistics.ts";
import { reportStyle } from "./report-style.ts";

const resultClasses = { passed: "good", failed: "bad", undecided: "undecided" } as const;

function runDetailsList({ source, branch, atUs, filter }: ReportData): string {
	const { plan, header } = source;
	const { session } = buildMetadata(source, filter, "html");
	const parameters = Object.entries(plan.parameters).map(([name, value]) => `${name} = ${String(value)}`);
	const details: readonly (readonly [string, string])[] = [
		["Lab", `${header.labId}, version ${header.labVersion}`],
		["Variant", plan.variant === "" ? "none" : plan.variant],
		["Parameters", parameters.length === 0 ? "none" : parameters.join(", ")],
		["Seed", String(header.seed)],
		...(session === undefined ? [] : [["Session", session] as const]),
		[
			"Run",
			`${formatShortDuration(branch.head.untilUs)} of simulation time, ${formatThousands(branch.head.eventCount)} events${branch.head.finished || isEndless(plan) ? "" : ", not finished"}`,
		],
		...(branch.parent < 0
			? []
			: [
					[
						"Branch",
						`${branchLabel(branch.branch)}, ${branchOriginLabel(branch.parent, formatAccountTime(branch.forkUs))}`,
					] as const,
				]),
		["Content", describeOmissions(source, filter).join("; ") || `everything up to ${formatAccountTime(atUs)}`],
		["Cluster", `${pluraliseUngrouped(plan.nodes.length, "node")}, ${pluraliseUngrouped(plan.links.length, "link")}`],
		...(header.createdMs === 0 ? [] : [["Recorded", new Date(header.createdMs).toISOString()] as const]),
		[
			"Versions",
			`engine ${header.engineVersion}, events ${header.eventSchemaVersion}, session format ${header.formatVersion}`,
		],
	];
	const digest = `<dt>Digest</dt><dd><code>${toHex(branch.head.digest)}</code></dd>`;
	return `<dl>${details.map(([name, value]) => `<dt>${text(name)}</dt><dd>${text(value)}</dd>`).join("")}${digest}</dl>`;
}

/** @param isFinished whether the run has ended; results are provisional until then */
function checkCard(checkResult: RecordedCheckResult, plan: Plan, isFinished: boolean, position: number): string {
	const { id, expression, observed, reason } = checkResult;
	const description = checkDescription(id, plan.checks);
	const result = readStoredResult(checkResult, isFinished);
	const { status: checkStatus, description: heading } = summariseCheck(checkResult, plan, isFinished);
	const anomaly = anomalyFigure(checkResult, position);
	const finding = readStoredFinding(checkResult);
	const observedText =
		anomaly !== "" && finding?.code === "anomaly"
			? finding.headline
			: findingText({ expression: String(expression), observed: String(observed), finding }, plan);
	const observation =
		checkStatus === "undecided" && reason
			? `Not decided because: ${reason}`
			: observed === undefined
				? ""
				: `Observed: ${observedText}`;
	const evidence = evidenceOf(checkResult).map(({ index, atUs, text: content }) => {
		const timeHtml = typeof atUs === "number" ? `<span class="mono">${formatAccountTime(atUs)}</span> ` : "";
		return `<li>${timeHtml}${text(String(content ?? ""))}${typeof index === "number" ? ` <span class="shows">(event ${index})</span>` : ""}</li>`;
	});
	const head = `<h3><span class="mark">${resultMarks[result]} ${checkStatusLabels[checkStatus]}</span>${text(heading)}</h3>`;
	const list = evidence.length === 0 ? "" : `<ul>${evidence.join("")}</ul>`;
	const rule = [description === "" ? undefined : id, expression].filter((part) => part !== undefined).join(": ");
	const figures = callHistoryFigure(checkResult, position) + anomaly;
	return `<div class="check ${resultClasses[result]}">${head}${htmlElement("p", text(observation))}${list}${figures}<p><code>${text(rule)}</code></p></div>`;
}

function checkCards(
	{ source, branch: { head }, verdicts }: ReportData,
	{ hasFailed }: { readonly hasFailed: boolean },
): string[] {
	return verdicts.flatMap((checkResult, position) =>
		(readStoredResult(checkResult, head.finished) === "failed") === hasFailed
			? checkCard(checkResult, source.plan, head.finished, position)
			: [],
	);
}

function failuresSection(data: ReportData): string {
	const cards = checkCards(data, { hasFailed: true });
	return cards.length === 0 ? "" : section("What failed", ...cards);
}

function otherChecksSection(data: ReportData): string {
	if (data.verdicts.length === 0) return section("Checks", htmlElement("p", "No results.", "shows"));
	const cards = checkCards(data, { hasFailed: false });
	if (cards.length === 0) return "";
	return section(cards.length === data.verdicts.length ? "Checks" : "The other checks", ...cards);
}

const reasonsMax = 5;

/** A summary of the run in a few sentences. */
function leadParagraph({ source, history, verdicts, messages }: ReportData): string {
	const lostCount = sumColumn(messages, "lost");
	const traffic = `${pluraliseUngrouped(source.plan.nodes.length, "node")} sent ${pluralise(sumColumn(messages, "sent"), "message")}; ${lostCount === 0 ? "none" : formatThousands(lostCount)} ${lostCount === 1 ? "was" : "were"} lost.`;
	const { faults } = history;
	const faultSummary = faults.length === 0 ? "There were no faults." : `Faults: ${joinWithAnd(faults)}.`;
	const [violation] = findViolations(verdicts, source.plan);
	const failureSummary =
		violation === undefined
			? ""
			: ` The first failure was at ${formatAccountTime(violation.atUs)}: ${violation.summary}.`;
	return htmlElement(
		"p",
		text(`${hasMessageEvents({ source }) ? `${traffic} ` : ""}${faultSummary}${failureSummary}`),
		"lead",
	);
}

interface Row {
	readonly atUs: number;
	readonly cells: string;
}

/** Commands, faults and failed checks, in time order. */
function historySection(data: ReportData): string {
	const { history, verdicts, atUs: endUs } = data;
	const historyRows = history.entries.map(({ atUs, command, origin, sentences }): Row => {
		const line = command === "" ? "" : `<code>${text(command)}</code>`;
		const paragraphs = sentences.map((sentence) => htmlElement("p", text(sentence)));
		return {
			atUs,
			cells: `<td class="story">${line}${paragraphs.join("")}</td><td>${text(origin || "simulation")}</td>`,
		};
	});
	const violationRows = findViolations(verdicts, data.source.plan)
		.filter(({ atUs }) => atUs <= endUs)
		.map(({ atUs, summary, text: evidence }): Row => {
			const mark = `<p><span class="mark">✗</span>${text(capitalise(summary))}: ${text(evidence)}</p>`;
			return { atUs, cells: `<td class="story bad">${mark}</td><td>check</td>` };
		});
	const rows = [...historyRows, ...violationRows]
		.sort((a, b) => a.atUs - b.atUs)
		.map(({ atUs, cells }) => `<tr>${timeCell(atUs)}${cells}</tr>`);
	const omissionNote =
		history.omittedCount === 0
			? ""
			: htmlElement("p", `${history.omittedCount} more lines are in the session.`, "shows");
	const head = [{ name: "Time" }, { name: "What happened" }, { name: "Source" }];
	return section(
		"Commands and faults",
		leadParagraph(data),
		table(head, rows, "There were no commands and no faults."),
		omissionNote,
	);
}

/** Describes the event that a note is pinned to. */
function describePinnedEvent({ event, eventIndex }: PinnedNote): string {
	if (event !== null)
		return htmlElement(
			"p",
			`<span class="mono">${formatAccountTime(event.atUs)}</span> ${text(event.text)} (event ${eventIndex})`,
			"shows",
		);
	return eventIndex < 0 ? "" : htmlElement("p", `about event ${eventIndex}`, "shows");
}

function notesSection({ notes: allNotes, classifiedNotes: { remarks } }: ReportData): string {
	if (remarks.length === 0) return "";
	const cards = remarks.map(
		(note) =>
			`<div class="note"><h3>Note ${allNotes.indexOf(note) + 1}</h3><p class="lines">${text(note.text)}</p>${describePinnedEvent(note)}</div>`,
	);
	return section("Notes", ...cards);
}

/** Renders a guide question. Inline code is the only Markdown that is supported. */
function questionHtml(question: string | undefined): string {
	return question === undefined
		? ""
		: htmlElement("p", text(question).replace(/`([^`]+)`/g, "<code>$1</code>"), "asked");
}

function answersSection({ notes: allNotes, questions, classifiedNotes }: ReportData): string {
	if (classifiedNotes.answers.length === 0) return "";
	const cards = classifiedNotes.answers.map(({ question, text: content, note }) => {
		const head = `<h3>Question ${question}${note === null ? "" : ` <span class="shows">(note ${allNotes.indexOf(note) + 1})</span>`}</h3>`;
		const answer =
			note === null
				? htmlElement("p", "No answer.", "shows")
				: `<p class="lines">${text(content)}</p>${describePinnedEvent(note)}`;
		return `<div class="note${note === null ? " missing" : ""}">${head}${questionHtml(questions[question - 1])}${answer}</div>`;
	});
	return section("Answers", ...cards);
}

/** Without an author, the printed page has a blank line for the name. */
function byLine({ classifiedNotes: { by } }: ReportData): string {
	return by === ""
		? htmlElement("p", "Name", "blank")
		: `<p class="by">Handed in by <strong><bdi>${text(by)}</bdi></strong></p>`;
}

function verificationSection({ source, branch, rerunCommandLine }: ReportData): string {
	const file = joinShellWords([source.path === undefined ? "SESSION.quorate" : basename(source.path)]);
	const branchNumber = branch.branch;
	return section(
		"How to verify this report",
		htmlElement(
			"p",
			"This report was made from a session file. With that file, Quorate can repeat the run and compare every event:",
		),
		`<pre>${text(`quorate verify ${file}\nquorate info ${file}`)}</pre>`,
		htmlElement(
			"p",
			`The first command repeats the run. The second one shows the digest, which must be the same as in this report: ${toHex(branch.head.digest).slice(0, 12)}… for ${branchLabel(branchNumber)}. In the window, open the file and select “Verify”.`,
		),
		...(rerunCommandLine === null
			? [htmlElement("p", "This run cannot be repeated without the session file.", "shows")]
			: [
					htmlElement("p", "Without the file, this command gives the same run with the same digest:"),
					`<pre>${text(rerunCommandLine)}</pre>`,
				]),
	);
}

/** Shown first, because damage makes the rest of the report incomplete. */
function damageLine({ source }: ReportData): string {
	const damage = source.damage ?? null;
	if (damage === null) return "";
	const reasons = damage.reasons.slice(0, reasonsMax).join("; ");
	return htmlElement(
		"p",
		text(`⚠ The session file is damaged (${reasons}). This report uses only the undamaged part, without notes.`),
		"damage",
	);
}

/** Content Security Policy that allows only the inline style sheet. */
function contentSecurityPolicy(): string {
	return `default-src 'none'; style-src 'sha256-${createHash("sha256").update(reportStyle, "utf8").digest("base64")}'; base-uri 'none'; form-action 'none'`;
}

export async function* reportPage(
	source: ExportSource,
	filter: ExportFilter,
	options: DrawingOptions,
	explanation: Explanation | null = null,
): AsyncGenerator<string> {
	const data = yield* readReportData(source, filter, options);
	const { plan, header } = source;
	const { by } = data.classifiedNotes;
	const title = plan.title.trim() === "" ? "A run" : plan.title;
	const { details } = buildHeading(source, formatShortDuration(data.branch.head.untilUs));
	yield `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${text(contentSecurityPolicy())}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="generator" content="Quorate, engine ${header.engineVersion}">
<meta name="quorate" content="${text(serialiseMetadataAscii(buildMetadata(source, filter, "html")))}">
<title>${text(`${title}: a run of ${header.labId}${by === "" ? "" : ` by ${by}`}`)}</title>
<style>${reportStyle}</style>
</head>
<body>
<header>
<h1>${text(title)}</h1>
<p class="facts">${text(details.join("  ·  "))}</p>
${byLine(data)}
${damageLine(data)}${checkSummaryLines(data.verdicts, data.branch.head.finished, isEndless(plan))}
${summaryTiles(data)}
</header>
<main>
`;
	yield failuresSection(data);
	if (explanation !== null) {
		const stories = explanationBlocks(explanation).flatMap((block) => block.stories);
		yield explanationSection(explanation, yield* storyFigures(data, stories, options));
	}
	yield overviewSection(data.runOverview);
	yield answersSection(data);
	yield otherChecksSection(data);
	yield notesSection(data);
	yield historySection(data);
	yield drawingSections(data, options);
	yield chartsSection(data);
	yield statisticsSection(data);
	yield section("The run", runDetailsList(data));
	yield htmlElement("div", verificationSection(data), "together");
	yield `
</main>
<footer><p>Made by Quorate from a saved run. Times are simulation times.</p></footer>
</body>
</html>
`;
}
