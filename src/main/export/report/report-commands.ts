/** The report's table of all commands, faults and failed checks. */

import { capitalise } from "../../../shared/check/check-sentence.ts";
import { joinWithAnd } from "../../../shared/command/wording.ts";
import { nodeNounOf } from "../../../shared/plan/node-noun.ts";
import { pluralise, pluraliseUngrouped } from "../../../shared/plural.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";
import { sumColumn } from "../message-table.ts";
import { findViolations, type ReportData } from "./report-data.ts";
import { htmlElement, section, table, text, timeCell } from "./report-html.ts";
import { hasMessageEvents } from "./report-statistics.ts";

/** A summary of the run in a few sentences. */
function leadParagraph({ source, history, verdicts, messages }: ReportData): string {
	const lostCount = sumColumn(messages, "lost");
	const traffic = `${pluraliseUngrouped(source.plan.nodes.length, nodeNounOf(source.plan).one)} sent ${pluralise(sumColumn(messages, "sent"), "message")}; ${lostCount === 0 ? "none" : formatThousands(lostCount)} ${lostCount === 1 ? "was" : "were"} lost.`;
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
export function historySection(data: ReportData): string {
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
		table(
			head,
			rows,
			data.transcript.entries.length > 0
				? "There were no other commands, and no faults."
				: "There were no commands and no faults.",
		),
		omissionNote,
	);
}
