/**
 * Translates grep's basic and extended regular expressions into the syntax of RE2. It rejects what POSIX leaves
 * undefined, and back-references, which no engine matches in linear time. Its messages become part of events. Pure.
 *
 * @source POSIX.1-2017, Base Definitions, chapter 9; the manual of GNU grep, section 3
 */

/** `invalid`: GNU grep rejects the pattern too. */
export class PatternError extends Error {
	readonly code: "invalid" | "unsupported";

	constructor(code: PatternError["code"], message: string) {
		super(message);
		this.code = code;
	}
}

export interface PatternOptions {
	readonly syntax: "basic" | "extended" | "fixed";
	/** The translation then expects a text that has passed `foldCase`. */
	readonly ignoresCase: boolean;
	/** The translation then expects `wordStart` and `wordEnd` around each word of the text. */
	readonly hasWordMarks: boolean;
}

export interface Translation {
	readonly source: string;
	/** The number of characters and operators, with counted repetitions written out. */
	readonly size: number;
}

/** RE2's own `\b` knows only ASCII letters. Unicode reserves these two for a program's internal use. */
export const wordStart = "\ufdd0";
export const wordEnd = "\ufdd1";
const marks = `[${wordStart}${wordEnd}]`;
/** A lone surrogate stands for a byte that is not valid UTF-8, which matches nothing. */
const noCharacters = String.raw`${wordStart}${wordEnd}\x{d800}-\x{dfff}`;
const nestingMax = 20;

const blanks = String.raw`\t \x{1680}\x{2000}-\x{2006}\x{2008}-\x{200a}\x{205f}\x{3000}`;
const spaces = String.raw`${blanks}\v\f\r\x{2028}\x{2029}`;
const alphanumerics = String.raw`\p{Alphabetic}\p{Nd}`;
/** As in glibc's C.UTF-8, but for the digits and combining marks of other scripts than Latin. */
const classes: ReadonlyMap<string, string> = new Map([
	["alpha", String.raw`\p{Alphabetic}`],
	["alnum", alphanumerics],
	["upper", String.raw`\p{Uppercase}`],
	["lower", String.raw`\p{Lowercase}`],
	["digit", "0-9"],
	["xdigit", "0-9A-Fa-f"],
	["blank", blanks],
	["space", spaces],
	["punct", String.raw`\pP\pS\p{No}\p{Cf}\x{a0}\x{2007}\x{202f}\x{300}-\x{344}\x{fe00}-\x{fe0f}`],
]);

/** It includes the line end, which a line does not contain. */
export const noWordCharacter = `[^_${alphanumerics}${wordStart}${wordEnd}]`;
export const optionalMark = `${marks}?`;

const anyBut = (members: string): string => `[^${members}\\n${noCharacters}]`;
const escapedClasses: ReadonlyMap<string, string> = new Map([
	["w", `[_${alphanumerics}]`],
	["W", anyBut(`_${alphanumerics}`)],
	["s", `[${spaces}]`],
	["S", anyBut(spaces)],
]);
const boundaries: ReadonlyMap<string, string> = new Map([
	["\\<", wordStart],
	["\\>", wordEnd],
	["\\b", marks],
]);

/** Character by character, as grep does, so that `ß` does not become `SS`, and positions stay the same. */
export function foldCase(text: string): string {
	return text.replace(/\p{Changes_When_Uppercased}/gu, (character) => {
		const upper = character.toUpperCase();
		return upper.length === character.length ? upper : character;
	});
}

function invalid(message: string): never {
	throw new PatternError("invalid", message);
}

function unsupported(message: string): never {
	throw new PatternError("unsupported", message);
}

const sumOfSizes = (parts: readonly Translation[]): number => parts.reduce((sum, { size }) => sum + size, 0);

/** A bracket expression, an interval, an escaped character or a single one. */
const tokenPatterns = {
	basic: /\[\^?\]?(?:\[:[a-z]*:\]|[^\]])*\]?|\\\{\d*,?\d*\\\}|\\.|./gsu,
	extended: /\[\^?\]?(?:\[:[a-z]*:\]|[^\]])*\]?|\{\d*,?\d*\}|\\.|./gsu,
	fixed: /./gsu,
} as const;

/** In a basic expression, operators and plain characters swap their backslashes. */
function toExtended(token: string): string {
	if (/^[(){}|+?]$/.test(token)) return `\\${token}`;
	return /^\\[(){|+?]/.test(token) ? token.replaceAll("\\", "") : token;
}

class Translator {
	readonly #options: PatternOptions;
	readonly #tokens: readonly string[];
	#at = 0;

	constructor(pattern: string, options: PatternOptions) {
		const tokens = pattern.match(tokenPatterns[options.syntax]) ?? [];
		this.#options = options;
		this.#tokens = options.syntax === "basic" ? tokens.map(toExtended) : tokens;
	}

	translate(): Translation {
		if (this.#options.syntax !== "fixed") return this.#alternatives(0);
		const source = this.#tokens.map((character) => this.#atom(this.#plain(character)).source).join("");
		return { source, size: this.#tokens.length };
	}

	get #next(): string | undefined {
		return this.#tokens[this.#at];
	}

	#alternatives(depth: number): Translation {
		if (depth > nestingMax) unsupported(`a pattern can have at most ${nestingMax} groups inside each other`);
		const branches = [this.#branch(depth)];
		while (this.#next === "|") {
			this.#at++;
			branches.push(this.#branch(depth));
		}
		return { source: branches.map(({ source }) => source).join("|"), size: sumOfSizes(branches) + branches.length - 1 };
	}

	#isBranchOver(depth: number): boolean {
		return this.#next === undefined || this.#next === "|" || (this.#next === ")" && depth > 0);
	}

	#branch(depth: number): Translation {
		const isExtended = this.#options.syntax === "extended";
		const start = this.#at;
		const parts: Translation[] = [];
		while (!this.#isBranchOver(depth)) {
			const isFirst = this.#at === start;
			const followsCaret = this.#at === start + 1 && this.#tokens[start] === "^";
			const token = this.#tokens[this.#at++] as string;
			const boundary = boundaries.get(token);
			if (boundary !== undefined) parts.push({ source: `${boundary}?(?<=${boundary})`, size: 1 });
			else if (token === "^" && (isExtended || isFirst)) parts.push({ source: "(?m:^)", size: 1 });
			else if (token === "$" && (isExtended || this.#isBranchOver(depth))) parts.push(this.#atom("(?m:$)"));
			else if (token === "*" && !isExtended && (isFirst || followsCaret)) parts.push(this.#repeated(this.#atom("\\*")));
			else parts.push(this.#repeated(this.#operand(token, depth)));
		}
		return { source: parts.map(({ source }) => source).join(""), size: sumOfSizes(parts) };
	}

	#operand(token: string, depth: number): Translation {
		if (token === "(") {
			const { source, size } = this.#alternatives(depth + 1);
			if (this.#tokens[this.#at++] !== ")") invalid("the pattern has a ( without its )");
			return { source: `(?:${source})`, size: size + 1 };
		}
		if (token === ")" && this.#options.syntax === "basic") invalid("the pattern has a \\) without its \\(");
		if (token === "\\") invalid("the pattern ends with a backslash");
		if (/^[*+?{]/.test(token))
			unsupported(`${token.charAt(0)} repeats nothing here; write [${token.charAt(0)}] for the character itself`);
		if (token === ".") return this.#atom(anyBut(""));
		if (token.startsWith("[")) return this.#atom(this.#bracket(token));
		return this.#atom(token.startsWith("\\") ? this.#escape(token.slice(1)) : this.#plain(token));
	}

	#escape(character: string): string {
		const members = escapedClasses.get(character);
		if (members !== undefined) return members;
		if (/[1-9]/.test(character)) unsupported(`a back-reference such as \\${character} is not supported`);
		if (character === "d") unsupported("\\d is not supported; write [0-9]");
		return /[A-Za-z0`']/.test(character) ? unsupported(`\\${character} is not supported`) : this.#plain(character);
	}

	#plain(character: string): string {
		const folded = this.#options.ignoresCase ? foldCase(character) : character;
		return `\\x{${(folded.codePointAt(0) as number).toString(16)}}`;
	}

	#atom(source: string): Translation {
		return { source: this.#options.hasWordMarks ? `(?:${optionalMark}${source})` : source, size: 1 };
	}

	#repeated(operand: Translation): Translation {
		let { source, size } = operand;
		for (let token = this.#next ?? ""; /^([*+?]|\{[\d,]+\})$/.test(token); token = this.#next ?? "") {
			this.#at++;
			if (!token.startsWith("{")) {
				[source, size] = [`(?:${source})${token}`, size + 1];
				continue;
			}
			const [least = "", most = least] = token.slice(1, -1).split(",");
			if (most !== "" && Number(least) > Number(most)) invalid("the larger number comes first in a repetition");
			source = `(?:${source}){${Number(least)},${most === "" ? "" : Number(most)}}`;
			size *= Math.max(1, Number(least), Number(most));
		}
		return { source, size };
	}

	#bracket(token: string): string {
		const [, negation, body] = /^\[(\^?)(\]?(?:\[:[a-z]*:\]|[^\]])*)\]$/su.exec(token) ?? [];
		if (body === undefined || body === "" || token === "[^]") invalid("the pattern has a [ without its ]");
		if (/^:[^:]+:$/.test(body)) invalid(`write [[${body}]] in place of [${body}]`);
		const items = [...body.matchAll(/\[:([a-z]*):\]|(\[[:.=])|(.)(?:-(?!\[[:.=])(.))?/gsu)];
		const members = items.map(([item, name, opening, from = "", to], index) => {
			if (name !== undefined) return this.#class(name);
			if (opening !== undefined) unsupported(`${opening} is supported only in a class such as [[:digit:]]`);
			if (item.startsWith("-") && index > 0 && (index < items.length - 1 || to !== undefined))
				invalid("put - first or last between [ and ]");
			return to === undefined ? this.#plain(from) : this.#range(from, to);
		});
		return negation === "" ? `[${members.join("")}]` : anyBut(members.join(""));
	}

	#class(name: string): string {
		const isAnyCase = this.#options.ignoresCase && (name === "upper" || name === "lower");
		return classes.get(isAnyCase ? "alpha" : name) ?? unsupported(`the class [:${name}:] is not supported`);
	}

	#range(from: string, to: string): string {
		if (from > "~" || to > "~") unsupported(`the range ${from}-${to} is not supported; [[:alpha:]] matches any letter`);
		if (from > to) invalid(`the range ${from}-${to} is in reverse order`);
		const [first, last] = [from.charCodeAt(0), to.charCodeAt(0)];
		return Array.from({ length: last - first + 1 }, (_, at) => this.#plain(String.fromCharCode(first + at))).join("");
	}
}

/** Each line of the pattern is an alternative. @throws PatternError */
export function translatePattern(pattern: string, options: PatternOptions): Translation {
	const parts = pattern.split("\n").map((line) => new Translator(line, options).translate());
	return { source: parts.map(({ source }) => source).join("|"), size: sumOfSizes(parts) + parts.length - 1 };
}
