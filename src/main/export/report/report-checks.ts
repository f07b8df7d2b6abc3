/** The report's cards of all checks, with their evidence. */

import { checkDescription } from "../../../shared/check/check.ts";
import { checkStatusLabels, readStoredFinding, readStoredResult } from "../../../shared/check/result.ts";
import { findingText } from "../../../shared/failure-text/finding-text.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { RecordedCheckResult } from "../../../shared/session/session.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import { summariseCheck } from "../run-overview.ts";
import { anomalyFigure } from "./report-anomaly.ts";
import { callHistoryFigure } from "./report-call-history.ts";
import { evidenceOf, type ReportData } from "./report-data.ts";
import { resultClasses, resultMarks } from "./report-headline.ts";
import { htmlElement, section, text } from "./report-html.ts";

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

export function failuresSection(data: ReportData): string {
	const cards = checkCards(data, { hasFailed: true });
	return cards.length === 0 ? "" : section("What failed", ...cards);
}

export function otherChecksSection(data: ReportData): string {
	if (data.verdicts.length === 0) return section("Checks", htmlElement("p", "No results.", "shows"));
	const cards = checkCards(data, { hasFailed: false });
	if (cards.length === 0) return "";
	return section(cards.length === data.verdicts.length ? "Checks" : "The other checks", ...cards);
}
