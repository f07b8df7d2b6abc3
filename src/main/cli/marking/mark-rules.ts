/** The options of `quorate mark` that choose the rules for lateness and attempts. */

import { attemptRules, type Decision, type LatePenalty, parsePoints } from "../../../application/marking/records.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { parseChoice } from "../run-flags.ts";

export interface RuleFlags {
	readonly latePenalty?: string;
	readonly attempt?: string;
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

/** @throws QuorateError `usage` */
export function parseRuleFlags({ latePenalty, attempt }: RuleFlags): readonly Decision[] {
	const decisions: Decision[] = [];
	if (latePenalty !== undefined) decisions.push({ kind: "latePenalty", penalty: parseLatePenalty(latePenalty) });
	if (attempt !== undefined)
		decisions.push({ kind: "attemptRule", rule: parseChoice("attempt", attempt, attemptRules) });
	return decisions;
}
