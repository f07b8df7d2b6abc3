/** Describes the failure that a search or a test has found. Pure. */
import { findInterruption, type ScenarioFault } from "../../core/fault-search/scenario-faults.ts";
import { isInsideModel } from "../../os/fault-models.ts";
import type { AnchorKeyword, CheckInterval } from "../../shared/check/check.ts";
import { parseCheck } from "../../shared/check/check-grammar.ts";
import type { CommandKind } from "../../shared/command/command.ts";
import { parseScheduled, scenarioLine } from "../../shared/command/command-grammar.ts";
import { targetsOf } from "../../shared/command/command-resolution.ts";
import { parseRule } from "../../shared/command/command-rule.ts";
import { verticesOf } from "../../shared/command/command-targets.ts";
import { isHiddenFault } from "../../shared/command/hidden-fault.ts";
import { QuorateError } from "../../shared/errors.ts";
import type { Plan, ScheduledCommand } from "../../shared/plan/plan.ts";
import {
	type Fault,
	type FaultKind,
	faultKindOf,
	faultKinds,
	faultLine,
	scheduledFaultLine,
} from "../../shared/search/fault-kinds.ts";
import { type CauseFault, isTest, type SearchFailure, type SearchSpec } from "../../shared/search/search-spec.ts";
import { contentLines } from "../../shared/text/typed-text.ts";
import { type CheckedRun, failedVerdicts } from "./search-job.ts";
import type { SearchSetup, WatchedCheck } from "./search-setup.ts";

export interface Candidate {
	readonly seed: number;
	readonly check: WatchedCheck;
	readonly faults: readonly Fault[];
}

export type NeededFault = Pick<CauseFault, "failsWithoutSeed"> &
	({ readonly added: Fault } | { readonly scenario: ScenarioFault });

export interface Cause {
	readonly faults: readonly NeededFault[];
	readonly unaffectedSeed: number | null;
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
	const { template } = parseRule(command.line, plan);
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
		failsWithoutSeed: needed.failsWithoutSeed,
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

function kindsOutsideModel(faults: readonly ListedFault[], { invariant }: WatchedCheck, plan: Plan): FaultKind[] {
	if (invariant === null) return [];
	return faultKinds.filter((kind) =>
		faults.some((fault) => fault.kind === kind && !isInsideModel(invariant, { kind, nodes: fault.nodes }, plan)),
	);
}

/**
 * @param cause unset if the faults were not shrunk
 * @throws QuorateError `usage` if the check does not fail in this run
 */
export function describeFailure(
	setup: SearchSetup,
	{ seed, check, faults }: Candidate,
	{
		run,
		drawnFaults,
		cause,
	}: { readonly run: CheckedRun | null; readonly drawnFaults: number; readonly cause?: Cause },
): SearchFailure {
	const { plan, spec } = setup;
	const verdict = failedVerdicts(run).find(({ id }) => id === check.id);
	if (run === null || verdict === undefined)
		throw new QuorateError("usage", `Seed ${seed} failed, but not when it was repeated`, {
			advice: "Raise the time limit, and search again.",
		});
	const { when } = parseCheck(check.expression, plan);
	const needed = cause?.faults ?? faults.map((added) => ({ added, failsWithoutSeed: null }));
	const commands = [...(run.firedStory ?? plan.story), ...faults.map(commandOf)].sort((a, b) => a.atUs - b.atUs);
	const listed = withOneStart(
		needed.map((fault) => listFault(fault, when, setup, commands)).sort((a, b) => a.atUs - b.atUs),
		when,
	);
	// A check that tolerates a few slow or failed requests can have evidence from before the faults.
	const lastFaultUs = cause === undefined ? 0 : (listed.at(-1)?.atUs ?? 0);
	const evidence = verdict.evidence.find(({ atUs }) => atUs >= lastFaultUs);
	return {
		seed,
		check: check.id,
		isAddedInvariant: check.isAdded,
		shows: check.shows,
		expression: check.expression,
		observed: verdict.observed,
		...(evidence !== undefined && evidence.text !== verdict.observed && { evidence: evidence.text }),
		atUs: evidence?.atUs ?? run.untilUs,
		eventIndex: evidence?.index ?? null,
		commands: faults.map(scheduledFaultLine),
		...(userCommands(spec).length > 0 && { hasUserCommands: true }),
		drawnFaults,
		...(cause !== undefined && {
			cause: {
				faults: listed.map(({ atUs: _atUs, kind: _kind, nodes: _nodes, ...fault }) => fault),
				unaffectedSeed: cause.unaffectedSeed,
				hasHiddenFault: plan.hiddenFaults !== undefined,
			},
		}),
		outsideModel: kindsOutsideModel(listed, check, plan),
		hasNoModel: check.isGoal && faults.length > 0 && !isTest(spec),
		digest: run.digest,
	};
}
