/** Turns the outcome of `quorate test` into its report and its exit code. */

import type { SearchSetup } from "../../../engine/search/search-setup.ts";
import { defaultConsistencyModel } from "../../../os/maelstrom/transactions/models.ts";
import { passCaveat } from "../../../os/maelstrom/transactions/transaction-checker.ts";
import { type TestVerdict, testVerdict } from "../../../shared/batch/test-verdict.ts";
import { inProgramLanguage } from "../../../shared/failure-text/violation-text.ts";
import { faultKindInfo, scheduledFaultLine } from "../../../shared/search/fault-kinds.ts";
import type { SearchResult } from "../../../shared/search/search-spec.ts";
import { usPerSecond } from "../../../shared/units.ts";
import { describeInterference } from "../../maelstrom/interference.ts";
import { relevantVerdicts, type TestOutcome } from "../../maelstrom/test-run.ts";
import { type ExitCode, exitCodeOfChecks, exitCodes } from "../exit-codes.ts";
import { ownCommand } from "../own-command.ts";
import { nemesisArguments, type TestFlags } from "./test-flags.ts";
import type { TestReport } from "./test-report.ts";
import type { Test } from "./test-subject.ts";

export function verdictOf({ spec }: SearchSetup, { result, run }: TestOutcome): TestVerdict {
	if (run?.interference === undefined || result.status !== "notFound") return testVerdict(result, spec);
	const { reason, advice } = describeInterference(run.interference);
	const summary = `Seed ${run.seed} is not decided: ${reason}.`;
	return { status: "undecided", summary, explanation: advice, seed: run.seed, commands: [] };
}

function caveatOf(options: Test["options"]): string | null {
	if (options?.workload !== "txn-list-append" && options?.workload !== "txn-rw-register") return null;
	const models = options.dataSettings.consistencyModels ?? [defaultConsistencyModel];
	return passCaveat({ workload: options.workload, models });
}

export function buildReport(
	{ setup, options, adviceOn, gapsOf, repeatArguments }: Test,
	{ result, run }: TestOutcome,
	flags: TestFlags,
): TestReport {
	const verdict = verdictOf(setup, { result, run });
	const seed = run?.seed ?? verdict.seed;
	// Real processes cannot repeat a run exactly, so their faults after the failure are of no use.
	const earlierFaults = run?.recordedPlan && result.failure?.cause.faults.map(({ line }) => line);
	const faults = earlierFaults ?? run?.faults.map(scheduledFaultLine) ?? [];
	const { fromUs, healUs } = (run?.setup ?? setup).space;
	const changedFlags = healUs < setup.space.healUs ? { timeLimit: String((healUs - fromUs) / usPerSecond) } : {};
	const checked = run?.checked ?? null;
	const anomaly = checked?.verdicts.find(({ id }) => id === result.failure?.check)?.anomaly;
	const errors = run?.summary.errors ?? [];
	const interference = run?.interference;
	const statistics = run === null || checked === null ? null : run.summary.statistics;
	// Without the run, its faults are not known and must be drawn again.
	const redraw = run === null && flags.nemesis !== undefined ? [...nemesisArguments(flags), "--seeds", "1"] : [];
	const limit = flags.maxEvents === undefined ? [] : ["--max-events", flags.maxEvents];
	return {
		status: verdict.status,
		summary: verdict.summary,
		explanation:
			verdict.status === "overLimit" ? `${verdict.explanation} To allow more, use --max-events.` : verdict.explanation,
		seedsTried: Math.max(result.tried.seeds, result.failure === null ? 0 : 1),
		caveat: verdict.status === "passed" ? caveatOf(options) : null,
		untested: verdict.status === "passed" && statistics !== null ? (gapsOf?.(statistics) ?? []) : [],
		survived:
			verdict.status === "passed"
				? result.tried.faults.map(({ kind, count }) => ({ kind: faultKindInfo[kind].word, count }))
				: [],
		seed,
		faults,
		lag: interference?.kind === "lag" ? { sinceUs: interference.sinceUs, behindUs: interference.behindUs } : null,
		cause: verdict.cause ?? null,
		shortenedTimeLimitUs: "timeLimit" in changedFlags ? healUs - fromUs : null,
		checks: checked === null ? [] : relevantVerdicts(setup, checked),
		anomaly:
			anomaly === undefined ? null : { ...anomaly, conclusion: inProgramLanguage(anomaly.conclusion, setup.plan) },
		followed: run?.summary.followed.get(result.failure?.check ?? "") ?? [],
		waits: [],
		restarts: [],
		states: [],
		errors,
		hint: run === null || verdict.status === "passed" ? null : (adviceOn?.(run.summary) ?? null),
		statistics: statistics?.operations === 0 ? null : statistics,
		digest: checked?.digest ?? null,
		saved: null,
		picture: null,
		command:
			seed === null
				? null
				: ownCommand(["test", ...redraw, ...limit, ...repeatArguments({ seed, faults, changedFlags })]),
		levels: null,
		...(verdict.design && { design: verdict.design }),
	};
}

export function exitCodeOfTest({ status, checks }: TestReport, result: SearchResult): ExitCode {
	switch (status) {
		case "passed":
			return exitCodes.ok;
		case "failed":
			// A design over its budget fails although all checks pass.
			return result.failure === null ? exitCodes.checkFailed : exitCodeOfChecks(checks);
		case "overLimit":
		case "undecided":
			return exitCodes.checkUndecided;
		case "incomplete":
			return result.status === "cancelled" ? exitCodes.interrupted : exitCodes.internal;
	}
}
