/** Formats the result of a run, as JSON or as text. */

import type { CheckVerdict } from "../../../core/checks/check-fold.ts";
import { drawingLabels } from "../../../drawing/labels.ts";
import { serviceProfiles } from "../../../os/registry.ts";
import { checkDescription } from "../../../shared/check/check.ts";
import { type CheckStatus, checkStatusLabels, checkStatusOf } from "../../../shared/check/result.ts";
import { countInTransit, type NodeStatusView } from "../../../shared/events/snapshot.ts";
import { failureSentence, failureText } from "../../../shared/failure-text/failure-text.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { pluralise } from "../../../shared/plural.ts";
import { formatShortDuration, formatTimestamp } from "../../../shared/time-text.ts";
import { formatDurationUs } from "../../../shared/units.ts";
import type { RunOutcome } from "../../simulation/cluster-protocol.ts";
import { checkStatusStyles, checkStatusWidth } from "../check-status-style.ts";
import { formatCount, formatSpeed, printable } from "../format.ts";
import type { Terminal } from "../terminal.ts";
import { messageCountsText } from "./message-counts-text.ts";

export interface RunIdentity {
	readonly lab: string;
	readonly variant: string;
	readonly seed: number;
	readonly executor: string;
	/** Supplies the words for the checks. */
	readonly plan: Plan;
	/** Path of the session file; null if the run is not recorded. */
	readonly savedPath: string | null;
	/** Command that reproduces the run. */
	readonly reproCommand: string;
}

/** The `--json` output. Its fields are documented: add, but never change or remove. */
export function reportObject(run: RunIdentity, outcome: RunOutcome): object {
	const { view } = outcome;
	return {
		lab: run.lab,
		variant: run.variant,
		seed: run.seed,
		executor: run.executor,
		finished: outcome.finished,
		virtualUs: outcome.virtualUs,
		wallMs: Math.round(outcome.wallMs),
		events: outcome.events,
		messages: { ...view.messages, inTransit: countInTransit(view.messages) },
		digest: outcome.digest,
		checks: outcome.verdicts,
		nodes: view.nodes.map(({ name, role, status, incarnation, crashes, messagesIn, messagesOut, lastError }) => ({
			name,
			role,
			status,
			incarnation,
			crashes,
			messagesIn,
			messagesOut,
			lastError,
		})),
		saved: run.savedPath,
	};
}

function nodesLine(outcome: RunOutcome): string {
	const counts = new Map<NodeStatusView, number>();
	for (const { status } of outcome.view.nodes) counts.set(status, (counts.get(status) ?? 0) + 1);
	const parts = [...counts].map(([status, count]) => `${formatCount(count)} ${drawingLabels.nodeStates[status]}`);
	const crashes = outcome.view.nodes.reduce((sum, node) => sum + node.crashes, 0);
	return `${parts.join(", ")}${crashes > 0 ? `; ${pluralise(crashes, "crash", "crashes")}` : ""}`;
}

function checkLines(
	terminal: Terminal,
	{ plan }: RunIdentity,
	results: readonly CheckVerdict[],
	isFinished: boolean,
): string[] {
	return results.flatMap((result) => {
		const { id, expression, observed, reason, evidence } = result;
		const status = checkStatusOf(result, isFinished);
		const statusLabel = terminal.style(
			checkStatusLabels[status].padEnd(checkStatusWidth),
			...checkStatusStyles[status],
		);
		const indent = " ".repeat(checkStatusWidth + 6);
		const evidenceLines = evidence.map(
			({ index, atUs, text }) => `${indent}${formatTimestamp(atUs)}  ${printable(text)} (event ${index})`,
		);
		const shows = checkDescription(id, plan.checks);
		const sentence =
			status === "failed" ? failureSentence(failureText(result, plan, serviceProfiles), { shows, expression }) : shows;
		return [
			`    ${statusLabel}  ${id}: ${printable(sentence)}`,
			`${indent}${expression}; ${reason === "" ? `observed: ${printable(observed)}` : reason}`,
			...evidenceLines,
		];
	});
}

/** `all 5 passed`, or a count per status. */
function checksLine(results: readonly CheckVerdict[], isFinished: boolean): string {
	if (results.length === 0) return "none";
	const counts = new Map<CheckStatus, number>();
	for (const result of results)
		counts.set(checkStatusOf(result, isFinished), (counts.get(checkStatusOf(result, isFinished)) ?? 0) + 1);
	if (counts.get("passed") === results.length) return `all ${results.length} passed`;
	const worstFirst = ["failed", "undecided", "open", "soFar", "passed"] as const;
	return worstFirst
		.flatMap((status) => (counts.has(status) ? [`${counts.get(status)} ${checkStatusLabels[status]}`] : []))
		.join(", ");
}

export function reportLines(terminal: Terminal, run: RunIdentity, outcome: RunOutcome): string[] {
	const { verdicts: results, virtualUs, wallMs } = outcome;
	const name = `${run.lab}${run.variant === "" ? "" : ` (${run.variant})`}`;
	const suffix = outcome.finished ? "" : ", stopped early";
	const ratio = wallMs > 0 ? ` (${formatSpeed(virtualUs / 1_000 / wallMs)})` : "";
	const head = terminal.style(
		`${name}, seed ${run.seed}, ${run.executor}: ${formatDurationUs(virtualUs)} in ${formatShortDuration(wallMs * 1_000)}${ratio}${suffix}`,
		"bold",
	);
	return [
		head,
		`  events    ${formatCount(outcome.events)}`,
		`  messages  ${messageCountsText(outcome.view.messages)}`,
		`  nodes     ${nodesLine(outcome)}`,
		`  checks    ${checksLine(results, outcome.finished)}`,
		...checkLines(terminal, run, results, outcome.finished),
		`  digest    ${outcome.digest}`,
		...(run.savedPath === null
			? []
			: [
					`  saved     ${run.savedPath}${outcome.recordingFailure === null ? "" : ` (incomplete: only the first ${pluralise(outcome.committedEvents, "event")})`}`,
				]),
		`  again     ${run.reproCommand}`,
	];
}
