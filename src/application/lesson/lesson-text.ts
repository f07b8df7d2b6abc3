/**
 * Helpers for lesson Markdown: value placeholders, plain-text conversion and time links. The placeholder
 * `{errors of visit}` is replaced by that expression's value in the simulation run, and `\{` is a literal brace.
 * Inserted values are escaped. Pure.
 */
import { tryParseDurationUs } from "../../shared/units.ts";
import type { Lesson } from "./lesson.ts";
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

/** The placeholders, in order of appearance. */
export function findPlaceholders(markdown: string): readonly Placeholder[] {
	return [...markdown.matchAll(placeholderPattern)].flatMap(({ 1: backslash, 2: expression = "", index }) => {
		const leadingSpaces = expression.length - expression.trimStart().length;
		return backslash === "" ? [{ expression: expression.trim(), at: index + 1 + leadingSpaces }] : [];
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
	return markdown.replace(placeholderPattern, (raw, backslash: string, _, offset: number) =>
		backslash === "" && isInCode(offset) ? `\\${raw}` : raw,
	);
}

export const escapeMarkdown = (text: string): string => text.replace(specialCharsPattern, "\\$&");

/**
 * Replaces the placeholders.
 * @param getValueText returns an expression's value as plain text
 * @param lesson its language decides whether a noun after a value is inflected
 */
export function fillPlaceholders(
	markdown: string,
	getValueText: (expression: string) => string,
	lesson: Pick<Lesson, "language"> = { language: "" },
): string {
	const isInCode = createCodeTest(markdown);
	return markdown.replace(
		placeholderAndWordPattern,
		(raw, backslash: string, expression: string, space = "", word = "", offset = 0) => {
			// Markdown removes the backslash everywhere but in code.
			if (backslash !== "") return isInCode(offset) ? raw.slice(1) : raw;
			const value = getValueText(expression.trim());
			return escapeMarkdown(value) + space + inflectNoun(value, word, lesson);
		},
	);
}

/** Strips the markup from a line of Markdown, for accessible labels. */
export function stripMarkdown(markdown: string): string {
	return markdown
		.replace(/\[([^\]]*)\]\([^)]*\)/g, "$1")
		.replace(/\\([\\`*_{}[\]()<>#+!|~&-])|[*`]/g, "$1")
		.trim();
}

/** Rewrites the expression of each placeholder. */
export function mapPlaceholders(markdown: string, rewrite: (raw: string) => string): string {
	return markdown.replace(placeholderPattern, (raw, backslash: string, expression: string) =>
		backslash === "" ? `{${rewrite(expression.trim())}}` : raw,
	);
}

/** The simulation time of a link such as `#6s`; undefined for any other link. */
export function parseTimeLink(href: string): number | undefined {
	return href.startsWith("#") ? tryParseDurationUs(href.slice(1)) : undefined;
}
