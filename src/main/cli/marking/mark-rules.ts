/** The options of `quorate mark` that choose the rules for lateness, attempts, anonymity and the release of the answers. */

import { QuorateError } from "../../../shared/errors.ts";
import { attemptRules, type Decision, type LatePenalty, parsePoints } from "../../../teaching/marking/records.ts";
import { parseGracePeriod } from "../../../teaching/marking/rules.ts";
import { parseChoice } from "../run-flags.ts";

export interface RuleFlags {
	readonly latePenalty?: string;
	readonly grace?: string;
	readonly attempt?: string;
	readonly missing?: string;
	readonly anonymous?: string;
	readonly withAnswers?: boolean;
	readonly withoutAnswers?: boolean;
}

function parseLatePenalty(argument: string): LatePenalty | null {
	if (argument === "" || argument === "none") return null;
	const [, number = "", unit, perDay] = /^([\d.,]+) ?(%|points?)?(\/day)?$/.exec(argument.trim()) ?? [];
	const amount = parsePoints(number);
	if (amount === undefined || (unit === "%" && amount > 100))
		throw new QuorateError(
			"usage",
			`Expected a late penalty such as 10%, 10%/day, 2, 2/day or none; found "${argument}"`,
			{
				advice: "A percentage is one of the maximum, up to 100. Other numbers are points.",
			},
		);
	return { amount, unit: unit === "%" ? "percent" : "points", per: perDay === undefined ? "handIn" : "day" };
}

function parseGraceMinutes(argument: string): number {
	const minutes = parseGracePeriod(argument);
	if (minutes !== undefined) return minutes;
	throw new QuorateError("usage", `Expected a grace period such as 15min, 2h or none, up to 7d; found "${argument}"`);
}

/** @throws QuorateError `usage` */
export function parseReleaseFlags({ withAnswers = false, withoutAnswers = false }: RuleFlags): readonly Decision[] {
	if (withAnswers && withoutAnswers) throw new QuorateError("usage", "Use either --with-answers or --without-answers");
	return withAnswers || withoutAnswers ? [{ kind: "answerRelease", isReleased: withAnswers }] : [];
}

/** @throws QuorateError `usage` */
export function parseRuleFlags({ latePenalty, grace, attempt, missing, anonymous }: RuleFlags): readonly Decision[] {
	const decisions: Decision[] = [];
	if (latePenalty !== undefined) decisions.push({ kind: "latePenalty", penalty: parseLatePenalty(latePenalty) });
	if (grace !== undefined) decisions.push({ kind: "gracePeriod", minutes: parseGraceMinutes(grace) });
	if (attempt !== undefined)
		decisions.push({ kind: "attemptRule", rule: parseChoice("attempt", attempt, attemptRules) });
	if (missing !== undefined)
		decisions.push({ kind: "missingWork", getsZero: parseChoice("missing", missing, ["zero", "blank"]) === "zero" });
	if (anonymous !== undefined)
		decisions.push({ kind: "anonymity", isOn: parseChoice("anonymous", anonymous, ["on", "off"]) === "on" });
	return decisions;
}
