/** Finds the Markdown in a lesson's text that will not be displayed as its author meant it. Pure. */

import { picturePathOf, storedNameOf } from "../pictures/picture-paths.ts";
import { heicAdvice, isHeicName, type LoadedPictures } from "../pictures/pictures.ts";
import { type Formula, toMathMl } from "../text/formula.ts";
import { findPlaceholders, parseTimeLink } from "../text/lesson-text.ts";
import { allTokensOf, isExternalAddress, type TextToken } from "../text/markdown-tokens.ts";

export interface MarkdownProblem {
	/** The Markdown that has the problem. */
	readonly raw: string;
	readonly message: string;
	readonly isMissingPicture?: boolean;
}

const formulaAdvice = "write a formula as $`a^2`$, or between a line with ```math and a line with ```";
const pictureAdvice =
	"put a PNG, JPEG, GIF, WebP or SVG file beside the lesson or in a subfolder, and write ![description](ring.png)";
const referenceMessage = "footnotes and references are not supported; write a link as [text](https://example.org)";

const unparsedPicture = /!\[[^\]]*\]/;

/** A formula as other Markdown dialects write it. */
export const dollarFormula = /\$\$(?:[^$]*\$\$)?|\$[^\s$](?:[^$\n]*[^\s$])?\$(?!\w)/;

/** The syntax of other Markdown dialects, and slips that the lexer takes for text. */
const textRules: readonly (readonly [pattern: RegExp, message: string])[] = [
	[dollarFormula, `the dollar signs are shown as typed; ${formulaAdvice}`],
	[unparsedPicture, "this picture is shown as text; write ![description](ring.png), or (<my ring.png>) with spaces"],
	[
		/(?<!\S)\[[^[\]]+\]\(/,
		"this link is shown as text; write [text](https://example.org), without spaces in the address",
	],
	[/\[\^\w+\]/, referenceMessage],
	[/\[![A-Z]+\]/, "this is shown as typed; use :::note for an aside"],
	[/&#?\w+;/, "this is shown as typed; type the character itself"],
];

function findPictureProblem(address: string, { pictures, problems }: LoadedPictures): string | undefined {
	const path = picturePathOf(address);
	if (path !== undefined && storedNameOf(path) in pictures) return undefined;
	const advice = isHeicName(address) ? `it is a HEIC photo, ${heicAdvice}` : pictureAdvice;
	return `this picture cannot be shown: ${path === undefined ? advice : (problems.get(path) ?? `${path} is missing`)}`;
}

function findFormulaProblem(formula: Formula): string | undefined {
	const math = toMathMl(formula);
	if ("problem" in math) return `this formula cannot be shown: ${math.problem}`;
	const symbols = formula.tex.replace(/\\text\w*\{[^{}]*\}/g, "");
	const value = findPlaceholders(symbols).find(({ expression }) => /^\w+ [a-z]{2}/.test(expression));
	return value && `{${value.expression}} is not filled in inside a formula; write it after the formula`;
}

function findTokenProblem(token: TextToken): string | undefined {
	switch (token.type) {
		case "image":
			if (/\$`|\]\(/.test(token.text))
				return "a picture's description cannot show a formula, link or picture; write that after the picture";
			return token.text.trim() === "" ? "describe the picture in the brackets, for those who cannot see it" : undefined;
		case "formula":
			return findFormulaProblem(token);
		case "link":
			if (isExternalAddress(token.href) || parseTimeLink(token.href) !== undefined) return undefined;
			return "only the text of this link is shown; use an address that begins with https://, or a time such as #6s";
		case "html":
			return token.raw.startsWith("</") ? undefined : "HTML is shown to students as typed, even a comment";
		case "def":
			return referenceMessage;
		case "list_item":
			return token.task ? "a box to tick is shown only in :::choice and :::predict" : undefined;
		case "escape":
			return token.text === "(" ? `this is shown as a bracket; ${formulaAdvice}` : undefined;
		case "code":
			if (token.lang === "mermaid") return `this diagram is shown as code; ${pictureAdvice}`;
			return /^math\b/i.test(token.lang ?? "") ? `this is shown as code; ${formulaAdvice}` : undefined;
		default:
			return undefined;
	}
}

/** The lexer is recursive, so thousands of asterisks overflow the stack. */
function checkTokens(
	markdown: string,
	check: (token: TextToken) => readonly MarkdownProblem[],
): readonly MarkdownProblem[] {
	try {
		return allTokensOf(markdown).flatMap(check);
	} catch (error) {
		if (!(error instanceof RangeError)) throw error;
		return [{ raw: markdown, message: "this text is nested too deeply to be shown" }];
	}
}

export function checkMarkdown(markdown: string, pictures: LoadedPictures): readonly MarkdownProblem[] {
	return checkTokens(markdown, (token) => {
		if (token.type === "text" && token.tokens === undefined)
			return textRules.flatMap(
				([pattern, message]) =>
					pattern.exec(token.text)?.map((raw) => ({
						raw,
						message,
						isMissingPicture: pattern === unparsedPicture && token.text.includes(`${raw}(`),
					})) ?? [],
			);
		const pictureProblem = token.type === "image" ? findPictureProblem(token.href, pictures) : undefined;
		const message = pictureProblem ?? findTokenProblem(token);
		return message === undefined ? [] : [{ raw: token.raw, message, isMissingPicture: pictureProblem !== undefined }];
	});
}

/** For a text that is displayed as typed, such as a title. */
export function checkPlainText(text: string): readonly MarkdownProblem[] {
	const message = "a title, summary or button cannot show a picture, formula or link";
	return checkTokens(text, ({ type, raw }) =>
		type === "image" || type === "formula" || (type === "link" && raw.startsWith("[")) ? [{ raw, message }] : [],
	);
}
