/** Describes the failure that a search or a test has found. Pure. */

import type { CheckVerdict } from "../../core/checks/check-fold.ts";
import { type AnchorKeyword, type CheckInterval, programErrorsCheck } from "../../shared/check/check.ts";
import { parseCheck } from "../../shared/check/check-grammar.ts";
import type { CommandKind } from "../../shared/command/command.ts";
import { parseScheduled, scenarioLine } from "../../shared/command/command-grammar.ts";
import { targetsOf } from "../../shared/command/command-resolution.ts";
import { parseRule } from "../../shared/command/command-rule.ts";
import { verticesOf } from "../../shared/command/command-targets.ts";
import { isHiddenFault } from "../../shared/command/hidden-fault.ts";
import { QuorateError } from "../../shared/errors.ts";
import { failureText } from "../../shared/failure-text/failure-text.ts";
import type { Plan, ScheduledCommand } from "../../shared/plan/plan.ts";
import {
	type FaultKind,
	faultKindOf,
	faultKinds,
	faultLine,
	scheduledFaultLine,
} from "../../shared/search/fault-kinds.ts";
import {
	type CauseFault,
	isTest,
	type SearchFailure,
	type SearchResult,
	type SearchSpec,
	type SearchTried,
} from "../../shared/search/search-spec.ts";
import { contentLines } from "../../shared/text/typed-text.ts";
import type { ServiceTables } from "../context.ts";
import { describeDesignFailure } from "../design-test/design-failure.ts";
import type { Fault } from "../faults/fault.ts";
import { findInterruption, type ScenarioFault } from "../faults/scenario-faults.ts";
import { withAttachmentNames } from "../run/recover-overrides.ts";
import { isInsideModel } from "../services/fault-models.ts";
import type { SearchSetup, WatchedCheck } from "./search-setup.ts";
import { type CheckedRun, failedVerdicts } from "./seed-search.ts";

export interface Candidate {
	readonly seed: number;
	readonly check: WatchedCheck;
	readonly faults: readonly Fault[];
	/** The whole run with these faults, unless the seed's result comes from a file. */
	readonly run?: CheckedRun | undefined;
	/** Replaces the scenario in that run. */
	readonly story?: readonly ScheduledCommand[] | undefined;
}

export type NeededFault = { readonly added: Fault } | { readonly scenario: ScenarioFault };

/** The run that a report describes. */
export interface ReportedRun {
	/** It can be shorter than that of the search. */
	readonly setup: SearchSetup;
	readonly seed: number;
	readonly faults: readonly Fault[];
	/** Replaces the scenario. */
	readonly story?: readonly ScheduledCommand[] | undefined;
	readonly run: CheckedRun;
}

export interface Finding {
	readonly failure: SearchFailure;
	readonly reported: ReportedRun;
}

export const violationIn = (run: CheckedRun | null, check: WatchedCheck): CheckVerdict | undefined =>
	failedVerdicts(run).find(({ id }) => id === check.id);

/** No later fault can have caused the failure. */
export function failureTimeUs(run: CheckedRun, check: WatchedCheck): number {
	const failedByUs = run.failedByUs.get(check.id);
	if (failedByUs === undefined || check.isGoal) return failedByUs ?? run.untilUs;
	return violationIn(run, check)?.evidence.findLast(({ atUs }) => atUs <= failedByUs)?.atUs ?? failedByUs;
}

/** The events that a command causes, now or at its end, by their words in a check. */
const anchorsOf: { readonly [kind in CommandKind]?: readonly AnchorKeyword[] } = {
	crash: ["crash", "restart", "boot"],
	restart: ["crash", "restart", "boot"],
	pause: ["pause", "resume"],
	cut: ["cut", "heal"],
	partition: ["partition", "heal"],
	healAll: ["heal"],
};

interface ListedFault extends CauseFault {
	readonly atUs: number;
	readonly kind: FaultKind | null;
	readonly nodes: readonly string[];
}

/** The commands from `--at` or the window's additional commands, as typed. */
const userCommands = ({ story, levelCommandCount }: SearchSpec): readonly string[] =>
	story.slice(levelCommandCount).flatMap(contentLines);

function userLinesOf({ command, repairs }: ScenarioFault, { spec, plan }: SearchSetup): string[] {
	const given = userCommands(spec)
		.filter((line) => !isHiddenFault(line))
		.map((line) => scenarioLine(parseScheduled(line, plan)));
	return [command, ...repairs].filter((line) => given.includes(scenarioLine(line.source ?? line))).map(scenarioLine);
}

const commandOf = (fault: Fault): ScheduledCommand => ({ atUs: fault.atUs, line: faultLine(fault) });

/** @param commands all those of the reported run, in order of time */
function listFault(
	needed: NeededFault,
	{ from }: CheckInterval,
	setup: SearchSetup,
	commands: readonly ScheduledCommand[],
): ListedFault {
	const { plan } = setup;
	const isAdded = "added" in needed;
	const userLines = isAdded ? [] : userLinesOf(needed.scenario, setup);
	const { command, repairs } = isAdded ? { command: commandOf(needed.added), repairs: [] } : needed.scenario;
	const interruption = findInterruption({ command, repairs }, commands, plan);
	const template = isAdded ? needed.added.command : parseRule(command.line, plan).template;
	const vertices = verticesOf(targetsOf(template));
	const startsCheck =
		from.kind === "event" &&
		from.word !== "fact" &&
		anchorsOf[template.kind]?.includes(from.word) === true &&
		(from.nodes?.some((node) => vertices.includes(node)) ?? true);
	return {
		line: scenarioLine(command),
		origin: isAdded ? "added" : "scenario",
		repairs: repairs.map(scenarioLine),
		...(interruption !== undefined && { interruption }),
		...(userLines.length > 0 && { userLines }),
		startsCheck,
		failsWithoutSeed: null,
		atUs: command.atUs,
		kind: isAdded ? needed.added.kind : faultKindOf(template),
		nodes: vertices.flatMap((vertex) => plan.nodes[vertex]?.name ?? []),
	};
}

/** An interval that no event closes begins only once. */
function withOneStart(faults: readonly ListedFault[], { to, isLastOnly }: CheckInterval): readonly ListedFault[] {
	if (to.kind === "event") return faults;
	const start = faults.filter(({ startsCheck }) => startsCheck).at(isLastOnly === true ? -1 : 0);
	return faults.map((fault) => ({ ...fault, startsCheck: fault === start }));
}

function kindsOutsideModel(
	services: ServiceTables,
	faults: readonly ListedFault[],
	{ invariant }: WatchedCheck,
	plan: Plan,
): FaultKind[] {
	if (invariant === null) return [];
	return faultKinds.filter((kind) =>
		faults.some(
			(fault) => fault.kind === kind && !isInsideModel(services, invariant, { kind, nodes: fault.nodes }, plan),
		),
	);
}

/** The run screen opens at the earliest failure, so the report on a design must be about the same check. */
function earliestFailed({ design, checks }: SearchSetup, { check, run }: Candidate): WatchedCheck {
	if (design === undefined || run === undefined || check.id === programErrorsCheck.id) return check;
	const failed = checks.filter((candidate) => violationIn(run, candidate) !== undefined);
	return failed.toSorted((a, b) => failureTimeUs(run, a) - failureTimeUs(run, b))[0] ?? check;
}

/**
 * @param cause the needed faults; unset if that was not tested
 * @throws QuorateError `usage` if the check does not fail in the run
 */
export function describeFailure(
	services: ServiceTables,
	setup: SearchSetup,
	found: Candidate,
	{
		drawnFaults = found.faults.length,
		cause,
		hasNeedlessFaults = false,
	}: {
		readonly drawnFaults?: number;
		readonly cause?: readonly NeededFault[] | undefined;
		readonly hasNeedlessFaults?: boolean;
	} = {},
): Finding {
	const { plan, spec, design } = setup;
	const { seed, faults, story, run } = found;
	const check = earliestFailed(setup, found);
	const verdict = violationIn(run ?? null, check);
	if (run === undefined || verdict === undefined)
		throw new QuorateError("usage", `Seed ${seed} failed, but not when it was repeated`, {
			advice: "Raise the time limit, and search again.",
		});
	const { when } = parseCheck(check.expression, plan);
	const needed = cause ?? faults.filter(({ atUs }) => atUs <= failureTimeUs(run, check)).map((added) => ({ added }));
	const commands = [...(story ?? run.firedStory ?? plan.story), ...faults.map(commandOf)].sort(
		(a, b) => a.atUs - b.atUs,
	);
	const listed = withOneStart(
		needed.map((fault) => listFault(fault, when, setup, commands)).sort((a, b) => a.atUs - b.atUs),
		when,
	);
	// A check that tolerates a few slow or failed requests can have evidence from before the faults.
	const lastFaultUs = cause === undefined ? 0 : (listed.at(-1)?.atUs ?? 0);
	const evidence = verdict.evidence.find(({ atUs }) => atUs >= lastFaultUs);
	const reason = run.summary?.reasons.get(check.id) ?? verdict.observed;
	const failure: SearchFailure = {
		seed,
		check: check.id,
		isAddedInvariant: check.isAdded,
		shows: check.shows,
		expression: check.expression,
		observed: verdict.observed,
		...(reason !== verdict.observed && { reason }),
		happened: failureText(verdict, plan, services.profiles),
		...(evidence !== undefined && evidence.text !== verdict.observed && { evidence: evidence.text }),
		atUs: evidence?.atUs ?? run.untilUs,
		eventIndex: evidence?.index ?? null,
		commands: faults.map(scheduledFaultLine),
		...(story !== undefined && { reducedScenario: withAttachmentNames(story.map(scenarioLine), plan, setup.lab.text) }),
		...(userCommands(spec).length > 0 && { hasUserCommands: true }),
		drawnFaults,
		cause: {
			faults: listed.map(({ atUs: _atUs, kind: _kind, nodes: _nodes, ...fault }) => fault),
			...(cause === undefined && { isUntested: true }),
			unaffectedSeed: null,
			hasHiddenFault: plan.hiddenFaults !== undefined,
			...(hasNeedlessFaults && { hasNeedlessFaults: true }),
		},
		outsideModel: kindsOutsideModel(services, listed, check, plan),
		hasNoModel: check.isGoal && faults.length > 0 && !isTest(spec),
		...(design && {
			design: describeDesignFailure(services, design, { check: check.id, faults, plan, isShrunk: cause !== undefined }),
		}),
		digest: run.digest,
	};
	return { failure, reported: { setup, seed, faults, ...(story && { story }), run } };
}

/** The result of a search that has ended. */
export function resultOf(
	{ spec, space, checks, design }: SearchSetup,
	tried: SearchTried,
	failure: SearchFailure | null,
): SearchResult {
	const neverDecided = checks.filter(({ id }) => tried.neverDecided.includes(id));
	return {
		status: failure === null ? "notFound" : "found",
		failure,
		checks: checks.map(({ id }) => id),
		alreadyViolated: [],
		kinds: [...space.kinds],
		nodes: [...space.nodes],
		tried,
		...(design && { design: design.summary }),
		...(isTest(spec) && { neverDecidedRules: neverDecided.map(({ shows, expression }) => shows || expression) }),
	};
}
