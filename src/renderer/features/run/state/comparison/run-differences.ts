/**
 * Finds what differs between two runs: their set-up, their commands and the results of their checks. It never sees the
 * time or target of a hidden fault, because it reads the lab's commands from the plan and not from the log. Pure.
 */

import type { CallReply } from "../../../../../contract/calls.ts";
import { checkDescription } from "../../../../../shared/check/check.ts";
import { type CheckStatus, checkStatusOf } from "../../../../../shared/check/result.ts";
import { withoutAttachmentId } from "../../../../../shared/command/attachment-clause.ts";
import { subtractCommands } from "../../../../../shared/command/command-differences.ts";
import { commandClause } from "../../../../../shared/command/command-sentence.ts";
import { isSkipLine } from "../../../../../shared/command/descriptors/skip.ts";
import { remainingStory, skippedBy } from "../../../../../shared/command/skipped-commands.ts";
import { canonicalJson } from "../../../../../shared/encoding/canonical-json.ts";
import { unlessInvalid } from "../../../../../shared/errors.ts";
import { findingText } from "../../../../../shared/failure-text/finding-text.ts";
import { isEndless } from "../../../../../shared/plan/free-play.ts";
import type { Plan, ScheduledCommand } from "../../../../../shared/plan/plan.ts";
import { formatShortDuration } from "../../../../../shared/time-text.ts";
import type { CheckResultView, RunView } from "../../../../state/contract-types.ts";
import { strings } from "../../../../strings.ts";

const labels = strings.comparison;
const commandTimesMax = 50;
const commandsPerTimeMax = 8;
const commandCharsMax = 200;

/** One value for each run: first the current one, on the left. */
export type Pair<Value> = readonly [left: Value, right: Value];

export function mapPair<From, To>([left, right]: Pair<From>, map: (value: From, side: 0 | 1) => To): Pair<To> {
	return [map(left, 0), map(right, 1)];
}

export interface ComparedRun {
	readonly run: Pick<RunView, "seed" | "virtualUs" | "untilUs" | "finished">;
	readonly plan: Plan;
	/** Has the titles of variants and parameters; null if this version cannot compile the lab. */
	readonly lab: Pick<CallReply<"labs.describe">["lab"], "variants" | "parameters"> | null;
	/** The commands that users gave. */
	readonly commands: readonly ScheduledCommand[];
	/** The results at `run.virtualUs`. */
	readonly checks: readonly CheckResultView[];
}

export interface SettingDifference {
	readonly kind: keyof typeof labels.settings | "parameter";
	readonly title: string;
	readonly values: Pair<string>;
}

/** The commands of one time that only one of the runs has, in words. */
export interface CommandDifference {
	readonly atUs: number;
	readonly texts: Pair<readonly string[]>;
}

export interface CheckOutcome {
	readonly check: CheckResultView;
	readonly status: CheckStatus;
	/** What the check measured, or why it is not decided. */
	readonly finding: string;
}

export interface CheckComparison {
	readonly key: string;
	readonly description: string;
	/** Null for a run that does not have the check. */
	readonly outcomes: Pair<CheckOutcome | null>;
	/** The run in which the check has failed, if the other run has the same check and it has not failed there. */
	readonly failsOnlyIn: 0 | 1 | null;
}

/** The checks of both runs at the displayed time. */
export interface ShownChecks {
	readonly checks: readonly CheckComparison[];
	/** Both runs have finished by then. */
	readonly isFinal: boolean;
}

export interface RunDifferences {
	readonly runs: Pair<ComparedRun>;
	readonly settings: readonly SettingDifference[];
	/** In order of time. */
	readonly commands: readonly CommandDifference[];
	/** Number of later times that are missing from `commands`. */
	readonly commandTimesOmitted: number;
	/** Number of commands that only one run has, including those not listed. */
	readonly commandCount: number;
	/** As far as each run has got. */
	readonly latestChecks: readonly CheckComparison[];
}

/** The checks of a run at one time. */
export interface RunChecks {
	readonly plan: Plan;
	readonly checks: readonly CheckResultView[];
	/** Whether the run has finished by that time. */
	readonly isAtEnd: boolean;
}

export function findDifferences(runs: Pair<ComparedRun>): RunDifferences {
	const latestChecks = compareChecks(
		mapPair(runs, ({ plan, checks, run }) => ({ plan, checks, isAtEnd: run.finished })),
	);
	return { runs, settings: compareSettings(runs), ...compareCommands(runs), latestChecks };
}

/** Whether the time of the first differing event could give a hidden fault away. The same set-up draws the same one. */
export function mayDivergeAtHiddenFault({ runs, settings }: RunDifferences): boolean {
	return settings.length > 0 && runs.some(({ plan }) => plan.hiddenFaults !== undefined);
}

function compareSettings(runs: Pair<ComparedRun>): readonly SettingDifference[] {
	const describe = (kind: keyof typeof labels.settings, textOf: (run: ComparedRun) => string): SettingDifference => ({
		kind,
		title: labels.settings[kind],
		values: mapPair(runs, textOf),
	});
	const [left, right] = mapPair(runs, ({ plan }) => plan);
	const parameters = compareParameters(runs);
	const differences: SettingDifference[] = [];
	if (left.labId !== right.labId) differences.push(describe("lab", ({ plan }) => plan.title));
	if (left.variant !== right.variant) differences.push(describe("variant", variantTitle));
	if (runs[0].run.seed !== runs[1].run.seed) differences.push(describe("seed", ({ run }) => String(run.seed)));
	differences.push(...parameters);
	if (left.untilUs !== right.untilUs)
		differences.push(
			describe("duration", ({ plan }) => (isEndless(plan) ? labels.noEnd : formatShortDuration(plan.untilUs))),
		);
	if (left.exploreRaces !== right.exploreRaces)
		differences.push(describe("races", ({ plan }) => (plan.exploreRaces ? labels.races.random : labels.races.fixed)));
	if (canonicalJson(left.hiddenFaults ?? []) !== canonicalJson(right.hiddenFaults ?? []))
		differences.push(describe("hiddenFaults", hiddenFaultsText));
	// Otherwise the lab, the variant or a parameter explains a different cluster.
	const isSameChoice = left.labId === right.labId && left.variant === right.variant && parameters.length === 0;
	if (isSameChoice && clusterKey(left) !== clusterKey(right))
		differences.push({ kind: "cluster", title: labels.settings.cluster, values: labels.clusters });
	return differences;
}

function variantTitle({ plan, lab }: ComparedRun): string {
	if (plan.variant === "") return labels.none;
	return lab?.variants.find(({ id }) => id === plan.variant)?.title ?? plan.variant;
}

function hiddenFaultsText({ plan }: ComparedRun): string {
	return plan.hiddenFaults === undefined ? labels.none : labels.hiddenFaults(plan.hiddenFaults.length);
}

/** Differences are found again as the runs advance, and a large cluster is slow to serialise. */
const clusterKeys = new WeakMap<Plan, string>();

/** Canonical, because a plan that was read from a file has its keys in another order. */
function clusterKey(plan: Plan): string {
	const key = clusterKeys.get(plan) ?? canonicalJson([plan.nodes, plan.switches, plan.links, plan.programs ?? []]);
	clusterKeys.set(plan, key);
	return key;
}

function compareParameters(runs: Pair<ComparedRun>): readonly SettingDifference[] {
	const [left, right] = mapPair(runs, ({ plan }) => new Map(Object.entries(plan.parameters)));
	const described = runs.flatMap(({ lab }) => lab?.parameters ?? []);
	return [...new Set([...left.keys(), ...right.keys()])].flatMap((name): SettingDifference[] => {
		const values = mapPair([left, right], (byName) => (byName.has(name) ? String(byName.get(name)) : labels.notInLab));
		const title = described.find((parameter) => parameter.name === name)?.title ?? name;
		return values[0] === values[1] ? [] : [{ kind: "parameter", title, values }];
	});
}

/** A `skip` shows in the commands that are missing. It is listed itself only if it stops a rule that had begun. */
function effectiveCommands({ plan, commands }: ComparedRun): readonly ScheduledCommand[] {
	const isListed = ({ atUs, line }: ScheduledCommand): boolean =>
		!isSkipLine(line) || skippedBy(line, plan).some((skipped) => skipped.atUs < atUs);
	return [...remainingStory(plan, commands), ...commands.filter(isListed)];
}

function compareCommands(
	runs: Pair<ComparedRun>,
): Pick<RunDifferences, "commands" | "commandTimesOmitted" | "commandCount"> {
	const [left, right] = mapPair(runs, effectiveCommands);
	const exclusive = [subtractCommands(left, right), subtractCommands(right, left)] as const;
	const byTime = mapPair(exclusive, (commands) => Map.groupBy(commands, ({ atUs }) => atUs));
	const timesUs = [...new Set([...byTime[0].keys(), ...byTime[1].keys()])].sort((a, b) => a - b);
	return {
		commands: timesUs.slice(0, commandTimesMax).map((atUs) => ({
			atUs,
			texts: mapPair(runs, ({ plan }, side) => commandTexts(byTime[side].get(atUs) ?? [], plan)),
		})),
		commandTimesOmitted: Math.max(0, timesUs.length - commandTimesMax),
		commandCount: exclusive[0].length + exclusive[1].length,
	};
}

function commandTexts(commands: readonly ScheduledCommand[], plan: Plan): readonly string[] {
	const texts = commands.slice(0, commandsPerTimeMax).map(({ line }) => {
		const text = clauseOrLine(line, plan);
		return text.length > commandCharsMax ? `${text.slice(0, commandCharsMax)}…` : text;
	});
	return commands.length > texts.length ? [...texts, labels.moreAtTime(commands.length - texts.length)] : texts;
}

/** A file may hold a line that does not fit its plan. */
function clauseOrLine(line: string, plan: Plan): string {
	return unlessInvalid(() => commandClause(line, plan)) ?? withoutAttachmentId(line);
}

/**
 * Checks of the same id are the same check only if they test the same expression.
 * @returns all checks of both runs; those that fail in only one come first
 */
export function compareChecks(runs: Pair<RunChecks>): readonly CheckComparison[] {
	const keyOf = ({ id, expression }: CheckResultView): string => `${id} ${expression}`;
	const byKey = mapPair(runs, ({ checks }) => new Map(checks.map((check) => [keyOf(check), check])));
	const descriptions = new Map(
		runs.flatMap(({ checks, plan }) =>
			checks.map((check) => [keyOf(check), checkDescription(check.id, plan.checks) || check.id] as const),
		),
	);
	const comparisons = [...descriptions].map(([key, description]): CheckComparison => {
		const outcomes = mapPair(runs, ({ isAtEnd, plan }, side) => {
			const check = byKey[side].get(key);
			if (check === undefined) return null;
			const status = checkStatusOf(check, isAtEnd);
			return { check, status, finding: status === "undecided" ? check.reason : findingText(check, plan) };
		});
		return { key, description, outcomes, failsOnlyIn: findOnlyFailure(outcomes) };
	});
	return comparisons.sort((a, b) => Number(a.failsOnlyIn === null) - Number(b.failsOnlyIn === null));
}

function findOnlyFailure([left, right]: Pair<CheckOutcome | null>): 0 | 1 | null {
	if (left === null || right === null || (left.status === "failed") === (right.status === "failed")) return null;
	return left.status === "failed" ? 0 : 1;
}
