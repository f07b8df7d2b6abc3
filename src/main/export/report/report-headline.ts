/** The top of the report: the run, its author and its result. */

import { drawingLabels } from "../../../drawing/labels.ts";
import { runModeLabels } from "../../../drawing/svg.ts";
import { serviceProfiles } from "../../../os/registry.ts";
import { capitalise } from "../../../shared/check/check-sentence.ts";
import { type CheckResult, readStoredResult } from "../../../shared/check/result.ts";
import { nullOnError } from "../../../shared/errors.ts";
import { oneLine } from "../../../shared/events/preview.ts";
import { failureText, readFailedResult } from "../../../shared/failure-text/failure-text.ts";
import { outagePeriodText } from "../../../shared/health/outage-list.ts";
import { describeLab } from "../../../shared/lab/compile.ts";
import { isEndless } from "../../../shared/plan/free-play.ts";
import { isOneComputer } from "../../../shared/plan/node-noun.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { pluraliseUngrouped } from "../../../shared/plural.ts";
import { branchLabel } from "../../../shared/projection/common-labels.ts";
import type { RecordedCheckResult } from "../../../shared/session/session.ts";
import { formatAccountTime, formatShortDuration } from "../../../shared/time-text.ts";
import { describeOmissions } from "../metadata.ts";
import type { ExportSource } from "../source.ts";
import { findViolations, type ReportData } from "./report-data.ts";
import { htmlElement, text } from "./report-html.ts";

export const resultMarks = { passed: "✓", failed: "✗", undecided: "?" } as const;
export const resultClasses = { passed: "good", failed: "bad", undecided: "undecided" } as const;

const damageReasonsMax = 5;
const partCharsMax = 200;

export const reportTitle = ({ title }: Plan): string => (title.trim() === "" ? "A run" : title);

/** Without an author, the printed page has a blank line for the name. */
export function titleRow({ source, classifiedNotes: { by } }: ReportData): string {
	const name = by === "" ? htmlElement("p", "Name", "blank") : htmlElement("p", htmlElement("bdi", text(by)), "by");
	return htmlElement("div", htmlElement("h1", text(reportTitle(source.plan))) + name, "apart");
}

function variantName({ plan: { variant }, labText }: ExportSource): string {
	// The lab is invalid if the file is forged, or from another Quorate version.
	const lab = variant === "" || labText === undefined ? null : nullOnError(() => describeLab(labText));
	const title = lab?.variants.find(({ id }) => id === variant)?.title;
	return title ? `“${title}”` : variant;
}

export function factsLine({ source, branch, filter }: ReportData): string {
	const facts = [
		source.header.labId,
		...runModeLabels({ ...source.plan, variant: variantName(source) }),
		drawingLabels.seed(source.header.seed),
		...(source.branches.length > 1 ? [branchLabel(branch.branch)] : []),
		formatShortDuration(branch.head.untilUs),
		...describeOmissions(source, filter),
	];
	return htmlElement("p", facts.map((fact) => text(oneLine(fact, partCharsMax))).join(" · "), "facts");
}

export function damageLine({ source }: ReportData): string {
	const damage = source.damage ?? null;
	if (damage === null) return "";
	const reasons = damage.reasons.slice(0, damageReasonsMax).join("; ");
	const warning = `⚠ The session file is damaged (${reasons}). This report uses only the undamaged part, without notes.`;
	return htmlElement("p", text(warning), "damage");
}

export function summariseChecks(
	verdicts: readonly RecordedCheckResult[],
	run: { readonly isFinished: boolean; readonly isEndless: boolean },
): { readonly result: CheckResult; readonly sentence: string } {
	const counts = { passed: 0, failed: 0, undecided: 0 };
	for (const verdict of verdicts) counts[readStoredResult(verdict, run.isFinished)]++;
	const { failed, undecided } = counts;
	const checks = pluraliseUngrouped(verdicts.length, "check");
	const notice = run.isFinished || run.isEndless ? "" : "The run is not finished.";
	const share = (count: number): string => (verdicts.length === 1 ? "The only check" : `${count} of ${checks}`);
	if (failed > 0) return { result: "failed", sentence: `${share(failed)} failed. ${notice}`.trim() };
	if (run.isEndless) return { result: "passed", sentence: "No check has failed." };
	if (!run.isFinished) return { result: "undecided", sentence: notice };
	if (verdicts.length === 0) return { result: "undecided", sentence: "This lab has no checks." };
	if (undecided > 0) return { result: "undecided", sentence: `${share(undecided)} could not be decided.` };
	return { result: "passed", sentence: `${verdicts.length === 1 ? "The check" : `All ${checks}`} passed.` };
}

/** Empty if no check failed. */
function failureHeadline({ source: { plan }, verdicts, branch }: ReportData, toldCheck: string | null): string {
	const failed = verdicts.filter((verdict) => readStoredResult(verdict, branch.head.finished) === "failed");
	const wanted = toldCheck ?? findViolations(failed, plan)[0]?.check;
	const check = failed.find(({ id }) => id === wanted) ?? failed[0];
	if (check === undefined) return "";
	return `${capitalise(oneLine(failureText(readFailedResult(check), plan, serviceProfiles), partCharsMax))}.`;
}

/** As the timeline draws them: work in the range may have become overdue only after it. */
function outageHeadline({ states: { outages } }: ReportData): string {
	const [first, ...others] = outages;
	if (first === undefined) return "";
	const subject = others.length === 0 ? "There was an outage" : `There were ${others.length + 1} outages, the first`;
	return `${subject} ${outagePeriodText(first)}.`;
}

/** Of several kinds of work, it prefers one that suffered. */
function workSentence({ runOverview: { work }, source, branch, atUs }: ReportData): string {
	const totals = work.filter(({ key, isLasting }) => key === null && !isLasting);
	const total =
		totals.find((row) => row.failedCount + row.overdueCount > 0) ?? totals.find((row) => row.servedCount > 0);
	if (total === undefined) return "";
	const time = atUs < branch.head.untilUs ? `By ${formatAccountTime(atUs)}` : "In all";
	// The transcript has more lines.
	const scope = isOneComputer(source.plan) ? ", not counting mistakes, interruptions or work on the laptop alone" : "";
	return `${time}, ${total.text}${scope}.`;
}

/**
 * Begins with a failed check, or else with an outage.
 * @param toldCheck the check whose story the page tells
 */
export function resultLine(data: ReportData, toldCheck: string | null): string {
	const { source, verdicts, branch } = data;
	const checks = summariseChecks(verdicts, { isFinished: branch.head.finished, isEndless: isEndless(source.plan) });
	const problem = failureHeadline(data, toldCheck) || outageHeadline(data);
	const result = problem === "" ? checks.result : "failed";
	const [lead, ...rest] = [problem, checks.sentence, workSentence(data)].filter((part) => part !== "").map(text);
	const mark = result === "undecided" ? "" : `${resultMarks[result]} `;
	return htmlElement(
		"p",
		[htmlElement("strong", `${mark}${lead}`, resultClasses[result]), ...rest].join(" "),
		"result",
	);
}
