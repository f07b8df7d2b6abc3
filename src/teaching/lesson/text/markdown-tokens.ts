/** The one Markdown lexer of the window, the exports and a lesson's check, so that they agree about a text. Pure. */
import { Marked, type MarkedToken, type Token } from "marked";
import type { Formula } from "./formula.ts";
import { hasFormula, inlineFormula } from "./formula-syntax.ts";

export type TextToken = MarkedToken | (Formula & { readonly type: "formula"; readonly raw: string });

const inlineFormulaPattern = new RegExp(`^${inlineFormula}`);

const marked = new Marked({
	extensions: [
		{
			name: "formula",
			level: "inline",
			start: (source) => source.indexOf("$`"),
			tokenizer(source) {
				const [raw, tex] = inlineFormulaPattern.exec(source) ?? [];
				return raw === undefined ? undefined : { type: "formula", raw, tex, isBlock: false };
			},
		},
	],
});

function flatten(tokens: Token[]): readonly TextToken[] {
	const all: TextToken[] = [];
	void marked.walkTokens(tokens, (token) => void all.push(token as TextToken));
	return all;
}

/** The top-level tokens. Each is a `TextToken`. */
export function lexMarkdown(markdown: string): Token[] {
	const tokens = marked.lexer(markdown);
	for (const token of flatten(tokens))
		if (token.type === "code" && token.lang === "math" && hasFormula(token.raw))
			Object.assign(token, { type: "formula", tex: token.text, isBlock: true });
	return tokens;
}

/** The tokens of all levels, in the order of the text. */
export const allTokensOf = (markdown: string): readonly TextToken[] => flatten(lexMarkdown(markdown));

/** The top-level tokens within one paragraph. Their `raw` texts add up to it. */
export const lexInline = (markdown: string): readonly Token[] => marked.Lexer.lexInline(markdown, marked.defaults);

/** Whether a link may lead out of the lesson. */
export const isExternalAddress = (href: string): boolean => /^(?:https?:\/\/|mailto:)\S+$/i.test(href);
