/** Formats the result of a run, as JSON or as text. */

import type { CheckVerdict } from "../../core/checks/check-fold.ts";
import { meaningOf } from "../../shared/check/check.ts";
import { type Standing, standingOf, standingWords } from "../../shared/check/result.ts";
import { drawingWords } from "../../shared/drawing/labels.ts";
import type { Plan } from "../../shared/plan.ts";
import { dropText, formatInstant } from "../../shared/projection/event-text.ts";
import type { MessageCounts, NodeStatusView } from "../../shared/projection/snapshot.ts";
import { formatDurationUs } from "../../shared/units.ts";
import type { RunOutcome } from "../simulation/cluster-protocol.ts";
import { counted, grouped, pace, wallTime } from "./format.ts";
import { standingStyles, standingWidth } from "./standing.ts";
import type { Terminal } from "./terminal.ts";

export interface RunIdentity {
	readonly lab: string;
	readonly variant: string;
	readonly seed: number;
	readonly executor: string;
	/** Supplies the checks' descriptions. */
	readonly checks: Plan["checks"];
	/** Path of the session file; null if the run is not recorded. */
	readonly saved: string | null;
	/** Command that reproduces the run. */
	readonly again: string;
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
		messages: view.messages,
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
		saved: run.saved,
	};
}

function messagesLine({ sent, delivered, dropped, duplicated }: MessageCounts): string {
	const lost = Object.entries(dropped).filter(([, count]) => count > 0);
	const total = lost.reduce((sum, [, count]) => sum + count, 0);
	const reasons = lost.map(([reason, count]) => `${dropText(reason)} ${grouped(count)}`).join(", ");
	const parts = [`${grouped(sent)} sent`, `${grouped(delivered)} delivered`, `${grouped(total)} lost${total > 0 ? ` (${reasons})` : ""}`];
	if (duplicated > 0) parts.push(`${grouped(duplicated)} duplicated`);
	return parts.join(", ");
}

function nodesLine(outcome: RunOutcome): string {
	const counts = new Map<NodeStatusView, number>();
	for (const { status } of outcome.view.nodes) counts.set(status, (counts.get(status) ?? 0) + 1);
	const parts = [...counts].map(([status, count]) => `${grouped(count)} ${drawingWords.nodeStates[status]}`);
	const crashes = outcome.view.nodes.reduce((sum, node) => sum + node.crashes, 0);
	return `${parts.join(", ")}${crashes > 0 ? `; ${counted(crashes, "crash", "crashes")}` : ""}`;
}

function checkLines(terminal: Terminal, { checks }: RunIdentity, results: readonly CheckVerdict[], isFinished: boolean): string[] {
	return results.flatMap((result) => {
		const { id, expression, observed, reason, evidence } = result;
		const status = standingOf(result, isFinished);
		const statusLabel = terminal.style(standingWords[status].padEnd(standingWidth), ...standingStyles[status]);
		const indent = " ".repeat(standingWidth + 6);
		const evidenceLines = evidence.map(({ index, atUs, text }) => `${indent}${formatInstant(atUs)}  ${text} (event ${index})`);
		return [
			`    ${statusLabel}  ${id}: ${meaningOf(id, checks)}`,
			`${indent}${expression}; ${reason === "" ? `observed: ${observed}` : reason}`,
			...evidenceLines,
		];
	});
}

/** `all 5 passed`, or a count per status. */
function checksLine(results: readonly CheckVerdict[], isFinished: boolean): string {
	if (results.length === 0) return "none";
	const counts = new Map<Standing, number>();
	for (const result of results) counts.set(standingOf(result, isFinished), (counts.get(standingOf(result, isFinished)) ?? 0) + 1);
	if (counts.get("passed") === results.length) return `all ${results.length} passed`;
	const worstFirst = ["failed", "undecided", "open", "soFar", "passed"] as const;
	return worstFirst.flatMap((status) => (counts.has(status) ? [`${counts.get(status)} ${standingWords[status]}`] : [])).join(", ");
}

export function reportLines(terminal: Terminal, run: RunIdentity, outcome: RunOutcome): string[] {
	const { verdicts: results, virtualUs, wallMs } = outcome;
	const name = `${run.lab}${run.variant === "" ? "" : ` (${run.variant})`}`;
	const suffix = outcome.finished ? "" : ", stopped early";
	const ratio = wallMs > 0 ? ` (${pace(virtualUs / 1_000 / wallMs)})` : "";
	const head = terminal.style(`${name}, seed ${run.seed}, ${run.executor}: ${formatDurationUs(virtualUs)} in ${wallTime(wallMs)}${ratio}${suffix}`, "bold");
	return [
		head,
		`  events    ${grouped(outcome.events)}`,
		`  messages  ${messagesLine(outcome.view.messages)}`,
		`  nodes     ${nodesLine(outcome)}`,
		`  checks    ${checksLine(results, outcome.finished)}`,
		...checkLines(terminal, run, results, outcome.finished),
		`  digest    ${outcome.digest}`,
		...(run.saved === null
			? []
			: [`  saved     ${run.saved}${outcome.recordingFailure === null ? "" : ` (incomplete: only the first ${counted(outcome.committedEvents, "event")})`}`]),
		`  again     ${run.again}`,
	];
}
