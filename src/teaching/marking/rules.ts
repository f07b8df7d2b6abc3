/** The rules for lateness, attempts and anonymity that the teacher has chosen. The defaults change no mark. Pure. */
import { pluraliseUngrouped } from "../../shared/plural.ts";
import {
	type AttemptRule,
	type Decision,
	type InheritedClass,
	type LateRule,
	markingLimits,
	parsePoints,
} from "./records.ts";

export interface MarkingRules extends LateRule {
	readonly attemptRule: AttemptRule;
	/** Whether files that a newer download has replaced are attempts too. */
	readonly countsReplacedFiles: boolean;
	readonly givesZeroForMissing: boolean;
	/** The teacher's own choice. A platform's anonymity holds without it. */
	readonly hidesNames: boolean;
}

export type DecisionOf<Kind extends Decision["kind"]> = Extract<Decision, { readonly kind: Kind }>;

export function decisionsOf<Kind extends Decision["kind"]>(
	decisions: readonly Decision[],
	kind: Kind,
): readonly DecisionOf<Kind>[] {
	return decisions.filter((decision): decision is DecisionOf<Kind> => decision.kind === kind);
}

export const noLateRule: LateRule = { latePenalty: null, graceMinutes: 0 };

export const isLateRuleSet = ({ latePenalty, graceMinutes }: LateRule): boolean =>
	latePenalty !== null || graceMinutes > 0;

/** An assignment that is exempt from its course's penalty has a penalty of its own, with the amount 0. */
export function readOwnLateRule(decisions: readonly Decision[]): LateRule {
	return {
		latePenalty: decisionsOf(decisions, "latePenalty").at(-1)?.penalty ?? null,
		graceMinutes: decisionsOf(decisions, "gracePeriod").at(-1)?.minutes ?? 0,
	};
}

/** An assignment's own late rule replaces the inherited one as a whole. */
export function readRules(decisions: readonly Decision[], inherited?: InheritedClass["lateRule"]): MarkingRules {
	const own = readOwnLateRule(decisions);
	const { latePenalty, graceMinutes } = isLateRuleSet(own) ? own : (inherited?.rule ?? noLateRule);
	return {
		attemptRule: decisionsOf(decisions, "attemptRule").at(-1)?.rule ?? "best",
		latePenalty: latePenalty?.amount === 0 ? null : latePenalty,
		graceMinutes,
		countsReplacedFiles: decisionsOf(decisions, "replacedFiles").at(-1)?.areCounted ?? false,
		givesZeroForMissing: decisionsOf(decisions, "missingWork").at(-1)?.getsZero ?? false,
		hidesNames: decisionsOf(decisions, "anonymity").at(-1)?.isOn ?? false,
	};
}

const minutesByUnit: { readonly [unit: string]: number } = { m: 1, h: 60, d: 1_440 };

/** Parses `15min`, `2 h` and `none` into minutes. @returns undefined if the text is no valid grace period */
export function parseGracePeriod(typed: string): number | undefined {
	if (["", "0", "none"].includes(typed.trim())) return 0;
	const [, number = "", unit = ""] = /^([\d.,]+) ?(m|mins?|minutes?|h|hours?|d|days?)$/.exec(typed.trim()) ?? [];
	const minutes = (parsePoints(number) ?? Infinity) * (minutesByUnit[unit.charAt(0)] ?? Infinity);
	return minutes <= markingLimits.graceMinutes ? Number(minutes.toFixed(6)) : undefined;
}

export function describeLateRule({ latePenalty, graceMinutes }: LateRule): readonly string[] {
	const sentences: string[] = [];
	if (latePenalty !== null) {
		const { amount, unit, per } = latePenalty;
		const cost = unit === "percent" ? `${amount}% of the maximum` : pluraliseUngrouped(amount, "point");
		sentences.push(per === "day" ? `Each day late costs ${cost}.` : `A late hand-in costs ${cost}.`);
	}
	if (graceMinutes > 0) sentences.push(`The grace period is ${pluraliseUngrouped(graceMinutes, "minute")}.`);
	return sentences;
}

/** The rules that differ from the defaults, as sentences. */
export function describeRules(rules: MarkingRules): readonly string[] {
	const { attemptRule, countsReplacedFiles } = rules;
	const sentences = [...describeLateRule(rules)];
	if (rules.givesZeroForMissing) sentences.push("Students without a submission get 0 points.");
	if (attemptRule === "latest") sentences.push("The latest attempt counts.");
	if (countsReplacedFiles) sentences.push("Files of earlier downloads are attempts too.");
	return sentences;
}
