/** Finds the parts of conditions, and the expressions in answers and texts. Pure. */
import { findPlaceholders } from "./lesson-text.ts";

/** Splits a condition at semicolons outside of quotation marks. All parts must be true. */
export function conditionParts(condition: string): readonly string[] {
	return (condition.match(/(?:"(?:[^"\\]|\\.)*"|“[^“”]*”|[^;])+/g) ?? [condition]).map((part) => part.trim());
}

/** Splits a list of commands in the same way, so that a typed line can contain a semicolon. */
export const splitCommands = (script: string): readonly string[] =>
	conditionParts(script).filter((part) => !/^;*$/.test(part));

/** Whether the answer to a number question is an expression to evaluate on the run, rather than a numeric constant. */
export const isExpression = (answer: string): boolean => !/^[+-]?\d+(\.\d+)?$/.test(answer);

/** The distinct expressions in the texts' `{...}` placeholders. */
export const expressionsInTexts = (texts: readonly string[]): readonly string[] => [
	...new Set(texts.flatMap((text) => findPlaceholders(text).map(({ expression }) => expression))),
];
