/**
 * Expressions with which a lesson queries a run: a check without its comparison (`errors of visit`), a complete check,
 * or `not` followed by a check (true if the check has failed). Pure.
 */
import type { Plan } from "../plan/plan.ts";
import { GrammarError } from "../text/scanner.ts";
import type { ValueExpression } from "./check.ts";
import { parseValue } from "./check-grammar.ts";

export interface ParsedValue extends ValueExpression {
	/** The expression starts with `not`. */
	readonly isNegated: boolean;
}

/** @throws GrammarError `check-invalid` */
export function parseValueExpression(expression: string, plan: Plan): ParsedValue {
	const notPrefix = /^\s*not\s+/.exec(expression)?.[0] ?? "";
	const value = parseValue(expression.slice(notPrefix.length), plan);
	if (notPrefix !== "" && value.comparison === null)
		throw new GrammarError(
			"check-invalid",
			"expected a whole check after not, such as holds pair.noLostOrder",
			notPrefix.length,
			"not holds pair.noLostOrder",
		);
	return { ...value, isNegated: notPrefix !== "" };
}
