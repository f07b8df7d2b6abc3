/**
 * The text that `quorate test` prints: the verdict, the errors of programs, the statistics of one run, and how to
 * repeat it.
 */

import type { CheckVerdict } from "../../../core/checks/check-fold.ts";
import { transactionText } from "../../../drawing/anomaly-text.ts";
import type { NodeError, RunStatistics } from "../../../engine/search/run-summary.ts";
import type { TestVerdict } from "../../../shared/batch/test-verdict.ts";
import type { AnomalyExcerpt } from "../../../shared/check/anomaly-excerpt.ts";
import { type WaitNote, waitNoteText } from "../../../shared/check/wait-note.ts";
import { levelsBefore } from "../../../shared/design/levels.ts";
import { pluralise } from "../../../shared/plural.ts";
import { splitExplanation } from "../../../shared/program/judge-report.ts";
import type { Latencies } from "../../../shared/service/history-meter.ts";
import { formatDurationText, formatMilliseconds, formatNearestMs } from "../../../shared/time-text.ts";
import type { Lag } from "../../processes/pace.ts";
import { formatCount, printable } from "../format.ts";
import { ownCommand } from "../own-command.ts";
import { anomalySentences } from "./test-anomaly.ts";
import type { TestGap } from "./test-gaps.ts";
import type { LevelReport } from "./test-levels.ts";

/** Also the `--json` output. Its fields are documented: add, but never change or remove. */
export interface TestReport extends Pick<TestVerdict, "status" | "summary" | "explanation" | "design"> {
	readonly seedsTried: number;
	/** After a design has failed: sentences on the open settings with which that run passes. */
	readonly remedies?: readonly string[];
	/** After a pass of transactions: what the checker cannot see in this workload, if anything. */
	readonly caveat: string | null;
	/** After a pass of a workload: what it could not show. */
	readonly untested: readonly TestGap[];
	/** After a pass, the faults that took effect in all runs. */
	readonly survived: readonly { readonly kind: string; readonly count: number }[];
	/** The remaining fields describe the run with this seed: the failing run, or else the last. */
	readonly seed: number | null;
	readonly faults: readonly string[];
	/** Set if simulation time fell behind real processes. */
	readonly lag: Lag | null;
	/** For a failure: the faults that it needs, the scenario's included, and notes on them. */
	readonly cause: NonNullable<TestVerdict["cause"]> | null;
	/** Set if the failing run has a shorter time limit than the test. */
	readonly shortenedTimeLimitUs: number | null;
	readonly checks: readonly CheckVerdict[];
	/** For failed transactions: the smallest evidence. */
	readonly anomaly: AnomalyExcerpt | null;
	/** What became of the requests that the failed check names. */
	readonly followed: readonly string[];
	/** Where the handler of an unanswered request waits, and the exceptions that nothing has read. */
	readonly waits: readonly WaitNote[];
	/** What the programs read from their disks after the last restarts before the failure. */
	readonly restarts: readonly string[];
	/** What each program shows with `node.show` at the failure. */
	readonly states: readonly string[];
	readonly errors: readonly NodeError[];
	/** Another way to run the program that avoids the first error. */
	readonly hint: string | null;
	/** Null if the run did not finish, or has no clients of a workload. */
	readonly statistics: RunStatistics | null;
	readonly digest: string | null;
	readonly saved: string | null;
	/** The SVG file of the anomaly. */
	readonly picture: string | null;
	/** The shell command that repeats the run. */
	readonly command: string | null;
	/** Null unless all levels of an exercise were to be tested. The other fields are about the full test. */
	readonly levels: readonly LevelReport[] | null;
}

interface ReportContext {
	/** The verdict's explanation is an error, which `errors` has in full. */
	readonly isProgramError: boolean;
}

const labelWidth = 14;
const certainFailureText = "Simulation time fell behind the processes' clocks, but that cannot cause this failure.";

/** Only the first line has the label. */
const labelled = (label: string, lines: readonly string[]): readonly string[] =>
	lines.map((line, index) => `  ${(index === 0 ? label : "").padEnd(labelWidth)}${line}`);

const optional = (text: string | null): readonly string[] => (text === null || text === "" ? [] : [text]);

function latencyLines(latencies: Latencies | null, meaning: string): readonly string[] {
	return latencies === null
		? []
		: [`median ${formatMilliseconds(latencies.medianUs)}, maximum ${formatMilliseconds(latencies.maxUs)} ${meaning}`];
}

function statisticsLines({
	operations,
	succeeded,
	availability,
	latency,
	stableLatency,
	messages,
	messagesPerOperation,
}: RunStatistics): readonly string[] {
	const perOperation = (kind: "all" | "servers"): string => `${messagesPerOperation?.[kind].toFixed(2)} per operation`;
	// Rounded down, so that 100% means all.
	const share = availability === null ? "" : ` (availability ${Math.floor(availability * 1_000) / 10}%)`;
	return [
		...labelled("operations", [`${formatCount(operations)}, of which ${formatCount(succeeded)} succeeded${share}`]),
		...labelled("messages", [
			`${perOperation("servers")} between servers (${formatCount(messages.servers)})`,
			`${perOperation("all")} in all (${formatCount(messages.all)})`,
		]),
		...labelled("latency", [
			...latencyLines(latency, "until the reply"),
			...latencyLines(stableLatency, "until the last read that lacks a value (stable latency)"),
		]),
	];
}

function errorLines([first, ...others]: readonly NodeError[]): readonly string[] {
	if (first === undefined) return [];
	// The error of a process already ends with its stderr.
	const log = first.log.filter((line) => !first.error.includes(`\n${line}`));
	const later =
		others.length === 0
			? []
			: [`${pluralise(others.length, "other node")} stopped too: ${others.map(({ node }) => node).join(", ")}`];
	return [
		...labelled("error", [
			`${first.node} stopped at ${formatNearestMs(first.atUs)}`,
			...first.error.trimEnd().split("\n"),
			...later,
		]),
		...labelled(
			`log of ${first.node} `,
			log.flatMap((line) => line.split("\n")),
		),
	];
}

/** The calls that no order explains. The window draws them. */
function historyLines(checks: readonly CheckVerdict[]): readonly string[] {
	const calls =
		checks.find(({ history }) => history !== undefined)?.history?.calls.filter(({ isConflicting }) => isConflicting) ??
		[];
	return calls.map(({ client, label, calledUs, answeredUs }) => {
		return `${client}: ${label}, from ${formatDurationText(calledUs)} ${answeredUs === null ? "without a known result" : `to ${formatDurationText(answeredUs)}`}`;
	});
}

const isOnlyOverBudget = ({ design }: TestReport): boolean => design?.levelsPassed === levelsBefore("budget");

function reasonLines(report: TestReport): readonly string[] {
	const { status, explanation, anomaly, checks } = report;
	if (anomaly !== null) {
		const finding = checks.find((check) => check.anomaly?.name === anomaly.name)?.finding;
		return [
			// The rest of the explanation is in the following lines.
			...labelled("reason", [finding?.code === "anomaly" ? `${finding.headline}.` : explanation]),
			...labelled("transactions", anomaly.transactions.map(transactionText)),
			...labelled("why", anomalySentences(anomaly)),
		];
	}
	const { reason, evidence } = splitExplanation(explanation);
	return [
		...labelled(status === "passed" || isOnlyOverBudget(report) ? "faults" : "reason", optional(reason)),
		...labelled("evidence", evidence),
	];
}

/** Where to see more of a failure. */
function viewLines({ anomaly, picture, saved, command }: TestReport): readonly string[] {
	if (command === null) return [];
	const serve = (file: string): string => ownCommand(["serve", file]);
	return [
		...labelled(
			"picture",
			anomaly === null ? [] : [picture ?? "Add --picture anomaly.svg to draw these transactions."],
		),
		...labelled("window", [
			saved === null ? `Add --save failure.quorate, and then run: ${serve("failure.quorate")}` : serve(saved),
			...(anomaly === null ? [] : ["To see the picture there, open Checks."]),
		]),
	];
}

function shorteningNotes({ shortenedTimeLimitUs: limitUs }: TestReport): readonly string[] {
	return limitUs === null
		? []
		: [`The failure comes early, so this run has a time limit of ${formatNearestMs(limitUs)}.`];
}

/** Printed as soon as a test has failed. */
export function firstReportLines({ summary, explanation, anomaly, command }: TestReport): readonly string[] {
	return [
		summary,
		// The explanation of an anomaly is a long paragraph.
		...labelled("reason", anomaly === null ? explanation.split("\n") : []),
		...labelled("again", optional(command)),
		"Looking for a simpler run and for the cause. Ctrl-C keeps this failure.",
		"",
	].map(printable);
}

/** Without the levels. */
export function testReportLines(report: TestReport, context: ReportContext): readonly string[] {
	const { isProgramError } = context;
	const { status, summary, seed, faults, checks, errors, statistics, digest, saved, command } = report;
	const isFailure = (status === "failed" && !isOnlyOverBudget(report)) || status === "overLimit";
	return [
		summary,
		...(isProgramError && errors.length > 0 ? [] : reasonLines(report)),
		...labelled("setting", report.remedies ?? []),
		...labelled("note", optional(report.caveat)),
		...labelled("lag", status === "failed" && report.lag !== null ? [certainFailureText] : []),
		...labelled("requests", historyLines(checks)),
		...labelled("followed", report.followed),
		...labelled("state", report.states),
		...labelled("last restarts", report.restarts),
		...labelled("unread", report.waits.filter(({ kind }) => kind === "unread").map(waitNoteText)),
		...labelled("waits", report.waits.filter(({ kind }) => kind !== "unread").map(waitNoteText)),
		...errorLines(errors),
		...labelled("hint", optional(report.hint)),
		...(isFailure
			? [
					...labelled("faults", report.cause?.faults ?? faults),
					...labelled("note", [...(report.cause?.notes ?? []), ...shorteningNotes(report)]),
				]
			: labelled("last run", digest === null ? [] : [`seed ${seed}`])),
		...(statistics === null || isProgramError ? [] : statisticsLines(statistics)),
		...labelled("digest", optional(digest)),
		...labelled("saved", optional(saved)),
		...report.untested.flatMap((gap) => labelled("not tested", [gap.text, gap.command])),
		...labelled("again", isFailure ? optional(command) : []),
		...(isFailure ? viewLines(report) : []),
	].map(printable);
}
