/** Names two compared runs, and sums up their differences in a few sentences. Pure. */

import type { BranchSummary } from "../../../../../contract/log-calls.ts";
import { joinWithAnd } from "../../../../../shared/command/wording.ts";
import { isActiveAt, type Period } from "../../../../../shared/health/health.ts";
import { formatAccountDuration, formatAccountTime } from "../../../../../shared/time-text.ts";
import type { CompareView, RunView } from "../../../../state/contract-types.ts";
import { strings } from "../../../../strings.ts";
import {
	type CheckComparison,
	mapPair,
	type Pair,
	type RunDifferences,
	type SettingDifference,
	type ShownChecks,
} from "./run-differences.ts";

const labels = strings.comparison;
/** The headline counts further parameters, and leaves longer values to the table. */
const namedParametersMax = 2;
const valueCharsMax = 24;

/** Such as "without the partition: works at its end". Until a branch differs from its parent, its number names it. */
export function nameBranch(branch: number, summaries: readonly BranchSummary[]): string {
	const { title = "", outcome = "unknown" } = summaries.find((summary) => summary.branch === branch) ?? {};
	const name = title === "" ? strings.run.branch(branch) : title;
	return outcome === "unknown" ? name : `${name}: ${strings.branches.outcomes[outcome]}`;
}

/** Names the runs by the first thing that tells them apart. */
export function nameRuns(runs: Pair<Pick<RunView, "session" | "branch" | "variant" | "seed">>): Pair<string> {
	const [left, right] = runs;
	if (left.session === right.session) return mapPair(runs, ({ branch }) => strings.run.branch(branch));
	return mapPair(runs, ({ session, branch, variant, seed }) => {
		const branchSuffix = branch === 0 ? "" : `, ${strings.run.branch(branch)}`;
		if (left.variant !== right.variant) return `${variant === "" ? labels.withoutVariant : variant}${branchSuffix}`;
		return `${left.seed === right.seed ? session : strings.start.seed(seed)}${branchSuffix}`;
	});
}

export interface HeadlineInput {
	readonly differences: RunDifferences;
	readonly shownChecks: ShownChecks;
	readonly names: Pair<string>;
}

/** @param events null while the logs have not been compared */
export function comparisonHeadline(input: HeadlineInput, events: CompareView | null): string {
	const { differences, names } = input;
	const causes = [...describeSettings(differences), ...describeCommands(differences, names)];
	if (causes.length === 0) {
		causes.push(labels.headline.sameInput);
		// For example, two versions of Quorate recorded them.
		if (events?.event != null && events.otherEvent !== null) causes.push(labels.headline.otherEvents);
	}
	return [...causes, ...describeFailures(input)].join(" ");
}

/** The remarks of `WhatIf` take the place of the commands. */
export function whatIfHeadline(input: HeadlineInput): string {
	return [...describeSettings(input.differences), ...describeFailures(input), strings.whatIf.actions].join(" ");
}

function describeSettings({ settings }: RunDifferences): readonly string[] {
	if (settings.length === 0) return [];
	const parameters = settings.filter(({ kind }) => kind === "parameter");
	const others = settings.filter(({ kind }) => kind !== "parameter");
	const parts = [...others, ...parameters.slice(0, namedParametersMax)].map(describeSetting);
	if (parameters.length > namedParametersMax)
		parts.push(labels.headline.moreParameters(parameters.length - namedParametersMax));
	return [labels.headline.setUp(joinWithAnd(parts))];
}

function describeSetting({ kind, title, values }: SettingDifference): string {
	const name = kind === "parameter" ? `“${title}”` : title.toLowerCase();
	if (values.every((value) => value.length <= valueCharsMax)) return labels.headline.setting(name, ...values);
	return kind === "variant" ? labels.headline.otherVariant : name;
}

function describeCommands({ commands, commandCount }: RunDifferences, names: Pair<string>): readonly string[] {
	const [first] = commands;
	if (first === undefined) return [];
	const side = first.texts[0].length > 0 ? 0 : 1;
	const sentence = labels.headline.command(names[side], formatAccountTime(first.atUs), first.texts[side][0] ?? "");
	return commandCount === 1 ? [sentence] : [sentence, labels.headline.moreCommands(commandCount - 1)];
}

/** Counts the checks at the displayed time. A run that has been rewound also says what is still to come. */
function describeFailures({ differences, shownChecks, names }: HeadlineInput): readonly string[] {
	const { failsOnly, failsOnlySoFar, failsOnlyLater } = labels.headline;
	return mapPair(names, (name, side) => {
		const failsOnlyHere = ({ failsOnlyIn }: CheckComparison): boolean => failsOnlyIn === side;
		const count = shownChecks.checks.filter(failsOnlyHere).length;
		if (count > 0) return [(shownChecks.isFinal ? failsOnly : failsOnlySoFar)(name, count)];
		const isStillToFail = ({ key }: CheckComparison): boolean =>
			shownChecks.checks.some((shown) => shown.key === key && shown.outcomes[side]?.status !== "failed");
		const laterCount = differences.latestChecks.filter(failsOnlyHere).filter(isStillToFail).length;
		return laterCount === 0 ? [] : [failsOnlyLater(name, laterCount)];
	}).flat();
}

/** How long the outages of a run had lasted by a time. */
export function describeOutageTime(outages: readonly Period[], untilUs: number): string {
	const begun = outages.filter(({ fromUs }) => fromUs <= untilUs);
	if (begun.length === 0) return labels.noOutage;
	const totalUs = begun.reduce((sumUs, { fromUs, endUs }) => sumUs + Math.min(endUs ?? untilUs, untilUs) - fromUs, 0);
	const isOpen = begun.some((outage) => isActiveAt(outage, untilUs));
	return labels.outageTotal(formatAccountDuration(totalUs), begun.length, isOpen);
}

/** The earlier of the runs' first differing events; null if one log equals the beginning of the other. */
export function divergenceUs({ event, otherEvent }: CompareView): number | null {
	return event === null || otherEvent === null ? null : Math.min(event.atUs, otherEvent.atUs);
}

/** Says up to which time the logs are the same. */
export function describeEvents(events: CompareView): string {
	const atUs = divergenceUs(events);
	if (atUs !== null) return atUs === 0 ? labels.differsFromStart : labels.sameUntil(formatAccountTime(atUs));
	return events.event === null && events.otherEvent === null ? labels.sameEvents : labels.sameAsFarAsBoth;
}
