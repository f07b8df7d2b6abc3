/** Reads the scales of a `try` block from its lab. */

import { displayUnit } from "../../../core/checks/value-fold.ts";
import { type ParsedValue, parseValueExpression } from "../../../shared/check/value-expression.ts";
import { describeLab } from "../../../shared/lab/compile.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { GrammarError } from "../../../shared/text/scanner.ts";
import type { PlanCompiler } from "../../../teaching/lesson/parsing/lab-validator.ts";
import type { ScalesRequest, TryScales } from "../../../teaching/lesson/progress/try-scales.ts";
import { conditionParts } from "../../../teaching/lesson/text/expression-syntax.ts";
import { lessonLabOf } from "./lesson-catalog.ts";

function readLimits({ setup, parameter }: ScalesRequest): TryScales["limits"] {
	const { text, fileName } = lessonLabOf(setup);
	const found = describeLab(text, fileName).parameters.find(({ name }) => name === parameter);
	return found !== undefined && "min" in found ? { type: found.type, min: found.min, max: found.max } : null;
}

function readGoal(expression: string, condition: string, plan: Plan): TryScales["goal"] {
	const measureOf = ({ subject, when }: ParsedValue): string => JSON.stringify([subject, when]);
	const shown = parseValueExpression(expression, plan);
	const comparison = conditionParts(condition)
		.map((part) => parseValueExpression(part, plan))
		.find((part) => measureOf(part) === measureOf(shown))?.comparison;
	return comparison == null || shown.comparison !== null
		? null
		: { value: comparison.value, unit: displayUnit(shown, plan) };
}

export function readTryScales(request: ScalesRequest, planOf: PlanCompiler): TryScales {
	const { setup, condition, expression } = request;
	const limits = readLimits(request);
	try {
		return { limits, goal: expression === null ? null : readGoal(expression, condition, planOf(setup)) };
	} catch (error) {
		// The condition can name a node that exists only with another value of the parameter.
		if (error instanceof GrammarError) return { limits, goal: null };
		throw error;
	}
}
