/**
 * Splits Python into its logical lines and their tokens. Pure.
 *
 * @source The Python Language Reference 3.14, chapter 2
 */

export interface Token {
	readonly kind: "comment" | "newline" | "string" | "unclosed" | "number" | "name" | "sign";
	readonly text: string;
	readonly from: number;
	readonly to: number;
}

/** `bracket` is the index of the innermost bracket that is open before the token. */
export type Line = readonly (Token & { readonly bracket: number | undefined })[];

const tokenPatterns = Object.entries({
	comment: /#[^\n]*|(?:[ \t\f]|\\\n)+/y,
	newline: /\n/y,
	string: /[rbuft]{0,2}(?:"""|'''|"|')/iy,
	number: /0[xob][\da-f_]+|(?:\d[\d_]*\.?|\.\d)[\d_]*(?:e[+-]?\d[\d_]*)?j?/iy,
	name: /[\p{ID_Start}_]\p{ID_Continue}*/uy,
	sign: /\.\.\.|->|:=|&&|\|\||[=!]==|=>|(?:\*\*|\/\/|<<|>>|[-+*/%&|^@<>=!])=?|./suy,
}) as [Token["kind"], RegExp][];
/** CPython's limit for f-strings inside each other. */
const depthMax = 150;
const isOpening = ({ text }: Token): boolean => /^[([{]$/.test(text);
export const isClosing = ({ text }: Token): boolean => /^[)\]}]$/.test(text);

/** @returns the offset after a field of an f-string, or after the colon of its format, which is text again */
function skipField(source: string, start: number, depth: number): number {
	let openCount = 0;
	for (let at = start; at < source.length && depth < depthMax;) {
		const token = readToken(source, at, depth + 1);
		if (openCount === 0 && /^[:}]/.test(token.text)) return at + 1;
		openCount += Number(isOpening(token)) - Number(isClosing(token));
		at = token.to;
	}
	return source.length;
}

function readToken(source: string, from: number, depth = 0): Token {
	const [kind, pattern] = tokenPatterns.find(([, candidate]) => {
		candidate.lastIndex = from;
		return candidate.test(source);
	}) as (typeof tokenPatterns)[number];
	const text = source.slice(from, pattern.lastIndex);
	if (kind !== "string") return { kind, text, from, to: from + text.length };
	const quote = text.replace(/\w/g, "");
	const hasFields = /[ft]/i.test(text);
	for (let at = from + text.length; at < source.length && (quote.length > 1 || source[at] !== "\n");) {
		if (source.startsWith(quote, at)) return { kind, text, from, to: at + quote.length };
		if (/^(\\[^{]|\{\{)/.test(source.slice(at, at + 2))) at += 2;
		else at = hasFields && source[at] === "{" ? skipField(source, at + 1, depth) : at + 1;
	}
	return { kind: "unclosed", text, from, to: source.length };
}

/** No line is empty. A bracket that is never closed leaves the rest of the file in the last line. */
export function readLines(source: string): readonly Line[] {
	const lines: Line[number][][] = [[]];
	const brackets: number[] = [];
	for (let at = 0; at < source.length;) {
		const token = readToken(source, at);
		const line = lines.at(-1) ?? [];
		at = token.to;
		if (token.kind === "newline" && brackets.length === 0) lines.push([]);
		if (token.kind === "newline" || token.kind === "comment") continue;
		line.push({ ...token, bracket: brackets.at(-1) });
		if (isOpening(token)) brackets.push(line.length - 1);
		if (isClosing(token)) brackets.pop();
	}
	return lines.filter(({ length }) => length > 0);
}
