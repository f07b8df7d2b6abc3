/**
 * Helpers for lesson Markdown: value placeholders, plain-text conversion and time links. The placeholder
 * `{errors of visit}` is replaced by that expression's value in the simulation run, and `\{` is a literal brace.
 * So are braces in a formula, and around anything that does not begin like a value. Inserted values are escaped.
 * Pure.
 */
import { isCheckSubject } from "../../../shared/check/check-grammar.ts";
import { tryParseDurationUs } from "../../../shared/units.ts";
import type { Lesson } from "../lesson.ts";
import { beginsArgument } from "./file-word.ts";
import { createFormulaTest, inlineFormula } from "./formula-syntax.ts";
import { inflectNoun } from "./noun-after-number.ts";

const placeholderPattern = /(\\?)\{([^{}\n]{1,2000})\}/g;
const placeholderAndWordPattern = new RegExp(`${placeholderPattern.source}(?:( )([a-z]+))?`, "g");
/** A code span or fenced code block: text between two runs of backticks of equal length. */
const codePattern = /(?<![`\\])(`{1,8})(?!`)[\s\S]*?(?<!`)\1(?!`)/g;
/** Characters that must be escaped in Markdown or HTML. */
const specialCharsPattern = /[\\`*_{}[\]()<>#+!|~&-]/g;

export interface Placeholder {
	readonly expression: string;
	/** Offset of the expression in the text. */
	readonly at: number;
}

/** Decides by the first word, so it needs no lab, and a mistake in the rest of an expression remains an error. */
export function isValueExpression(expression: string): boolean {
	return isCheckSubject(/^\s*(?:not\s+)?([\w.]+)/.exec(expression)?.[1] ?? "");
}

/** The placeholders, in order of appearance. */
export function findPlaceholders(markdown: string): readonly Placeholder[] {
	return findBraces(markdown).filter(({ expression }) => isValueExpression(expression));
}

/** Everything in unescaped braces outside formulas, whether or not it is a value. */
export function findBraces(markdown: string): readonly Placeholder[] {
	const isInFormula = createFormulaTest(markdown);
	return [...markdown.matchAll(placeholderPattern)].flatMap(({ 1: backslash, 2: expression = "", index }) => {
		const leadingSpaces = expression.length - expression.trimStart().length;
		return backslash === "" && !isInFormula(index)
			? [{ expression: expression.trim(), at: index + 1 + leadingSpaces }]
			: [];
	});
}

/** Returns a test for whether an offset of the text is inside code. */
export function createCodeTest(markdown: string): (offset: number) => boolean {
	const ranges = [...markdown.matchAll(codePattern)];
	return (offset) => ranges.some(({ 0: code, index }) => offset > index && offset < index + code.length);
}

/** Escapes the braces in code, so that they are not placeholders. `fillPlaceholders` restores them. */
export function escapeBracesInCode(markdown: string): string {
	const isInCode = createCodeTest(markdown);
	const isInFormula = createFormulaTest(markdown);
	return markdown.replace(placeholderPattern, (raw, backslash: string, _, offset: number) =>
		backslash === "" && isInCode(offset) && !isInFormula(offset) ? `\\${raw}` : raw,
	);
}

export const escapeMarkdown = (text: string): string => text.replace(specialCharsPattern, "\\$&");

/** Code has no escapes, so the characters that could end it are replaced. */
const fitIntoCode = (text: string): string => text.replaceAll("`", "'").replaceAll(/[\r\n]/g, " ");

export type ValueFormatter = (expression: string, isArgument: boolean) => string;

/**
 * Replaces the placeholders.
 * @param getValueText returns an expression's value as plain text; `isArgument` is true inside a command line in code
 * @param lesson its language decides whether a noun after a value is inflected
 */
export function fillPlaceholders(
	markdown: string,
	getValueText: ValueFormatter,
	lesson: Pick<Lesson, "language"> = { language: "" },
): string {
	const isInCode = createCodeTest(markdown);
	const isInFormula = createFormulaTest(markdown);
	return markdown.replace(
		placeholderAndWordPattern,
		(raw, backslash: string, expression: string, space = "", word = "", offset = 0) => {
			if (isInFormula(offset)) return raw;
			// Markdown removes the backslash everywhere but in code.
			if (backslash !== "") return isInCode(offset) ? raw.slice(1) : raw;
			if (!isValueExpression(expression)) return raw;
			const value = getValueText(expression.trim(), isInCode(offset) && beginsArgument(markdown, offset));
			return (isInCode(offset) ? fitIntoCode(value) : escapeMarkdown(value)) + space + inflectNoun(value, word, lesson);
		},
	);
}

/** The start of a text on one line, without markup, and with … in place of its values. */
export function plainLine(markdown: string, charsMax: number): string {
	const plain = stripMarkdown(fillPlaceholders(markdown, () => "…")).replaceAll(/\s+/g, " ");
	return plain.length <= charsMax ? plain : `${plain.slice(0, charsMax - 1).toWellFormed()}…`;
}

/** Strips the markup from a line of Markdown, for accessible labels. */
export function stripMarkdown(markdown: string): string {
	return markdown
		.replace(new RegExp(inlineFormula, "g"), (_, tex: string) => escapeMarkdown(tex))
		.replace(/!?\[([^\]]*)\]\([^)]*\)/g, "$1")
		.replace(/\\([\\`*_{}[\]()<>#+!|~&-])|[*`]/g, "$1")
		.trim();
}

/** Rewrites the content of the braces that `findBraces` finds. Undefined leaves it as typed. */
export function mapBraces(markdown: string, rewrite: (raw: string) => string | undefined): string {
	const isInFormula = createFormulaTest(markdown);
	return markdown.replace(placeholderPattern, (raw, backslash: string, expression: string, offset: number) =>
		backslash === "" && !isInFormula(offset) ? `{${rewrite(expression.trim()) ?? expression}}` : raw,
	);
}

/** The simulation time of a link such as `#6s`; undefined for any other link. */
export function parseTimeLink(href: string): number | undefined {
	return href.startsWith("#") ? tryParseDurationUs(href.slice(1)) : undefined;
}
