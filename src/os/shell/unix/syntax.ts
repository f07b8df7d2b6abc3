/**
 * Parses a line: words with quotes and backslashes, `|`, a final `>` or `>>`, and a final `&`. Anything else that has a
 * meaning in a Unix shell is refused, so that it is never taken for plain text. Pure.
 *
 * @source POSIX.1-2017, Shell Command Language, sections 2.2 and 2.3
 */
import { formatThousands } from "../../../shared/units.ts";
import { refuse, shown } from "./shell-error.ts";

export const lineLengthMax = 4_096;
/** Each command may work on megabytes within one event. */
const stagesMax = 10;

export interface Word {
	readonly text: string;
	/** The positions in `text` of each `*` and `?` that is not quoted. */
	readonly wildcards: readonly number[];
	/** The first character that is not quoted and only looks like a space, a quote or the dash of an option. */
	readonly lookalike: string | null;
}

export interface ParsedLine {
	/** The commands between the pipes, each with at least one word. */
	readonly stages: readonly (readonly Word[])[];
	readonly redirect: { readonly target: string; readonly isAppending: boolean } | null;
	readonly isBackground: boolean;
}

type Operator = "|" | ">" | ">>" | "&";
type Token = Word | Operator;

const useQuotes = "put it in quotes if it is part of your text";
const oneCommand = "type one command per line";

function unsupported(syntax: string, advice = useQuotes): never {
	refuse(`sh: ${shown(syntax)} is not supported; ${advice}`);
}

/** Syntax that is refused wherever it is not quoted. */
const foreignSyntax: readonly (readonly [pattern: RegExp, advice: string])[] = [
	[/^(&&|\|\|)/, oneCommand],
	[/^;/, `${oneCommand}, or ${useQuotes}`],
	[/^</, "name the file as an argument, or use cat FILE |"],
	[/^(&>|>&|\|&|[()])/, useQuotes],
	[/^\[(\\.|[^ \t\\])+?\]/, useQuotes],
	[/^\{(?=[^ \t{}]*(,|\.\.))[^ \t{}]*\}/, useQuotes],
];
const substitution = /^(`|\$\w+|\$[{(@*#?$!-])/;
/** Within double quotes, a backslash escapes only these. */
const escapableInQuotes = '"\\$`';

/** Keyboards and word processors put these in place of a space, and at the start of a word in place of ", ' or -. */
const unusualSpace = /[\p{Z}\u200b\u2060\ufeff]/u;
const typographicQuote = /[‘’‚“”„«»]/;
const typographicDash = /[\u2010-\u2015\u2212]/;

/** For a word that is not free text, such as a command, an option or a file name. */
export function refuseLookalike({ lookalike }: Word): void {
	if (lookalike === null) return;
	if (typographicQuote.test(lookalike)) refuse(`sh: ${lookalike} does not work as a quote; type " instead`);
	if (typographicDash.test(lookalike)) refuse(`sh: ${lookalike} does not begin an option; type - instead`);
	const code = lookalike.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0");
	refuse(`sh: the line contains a special space (U+${code}); type an ordinary space instead`);
}

class Scanner {
	readonly #line: string;
	#at = 0;

	constructor(line: string) {
		this.#line = line;
	}

	get #rest(): string {
		return this.#line.slice(this.#at);
	}

	/** @returns null at the end of the line */
	next(): Token | null {
		while (/^[ \t]/.test(this.#rest)) this.#at++;
		if (this.#rest === "") return null;
		this.#refuseForeignSyntax();
		const [descriptor] = /^\d+>/.exec(this.#rest) ?? [];
		if (descriptor !== undefined) unsupported(descriptor, "put a space before > if the number is part of your text");
		if (this.#rest.startsWith("#")) unsupported("a comment with #");
		const [operator] = /^(>>|[|>&])/.exec(this.#rest) ?? [];
		if (operator === undefined) return this.#readWord();
		this.#at += operator.length;
		return operator as Operator;
	}

	#refuseForeignSyntax(): void {
		for (const [pattern, advice] of foreignSyntax) {
			const [found] = pattern.exec(this.#rest) ?? [];
			if (found !== undefined) unsupported(found, advice);
		}
	}

	#refuseSubstitution(): void {
		const [found] = substitution.exec(this.#rest) ?? [];
		if (found !== undefined) unsupported(found, "put it in 'single quotes' if it is part of your text");
	}

	#take(): string {
		return this.#line.charAt(this.#at++);
	}

	#readWord(): Word {
		const wildcards: number[] = [];
		let text = this.#readHome();
		const first = this.#rest.charAt(0);
		let lookalike = typographicQuote.test(first) || typographicDash.test(first) ? first : null;
		while (/^[^ \t|>&]/.test(this.#rest)) {
			this.#refuseForeignSyntax();
			this.#refuseSubstitution();
			const character = this.#take();
			if (unusualSpace.test(character)) lookalike ??= character;
			if (character === "*" || character === "?") wildcards.push(text.length);
			if (character === "'" || character === '"') text += this.#readQuoted(character);
			else if (character !== "\\") text += character;
			else if (this.#rest === "") unsupported("\\ at the end of a line");
			else text += this.#take();
		}
		return { text, wildcards, lookalike };
	}

	/** The user's home is the top directory. */
	#readHome(): string {
		const [home] = /^~(\/|(?=$|[ \t|>&]))/.exec(this.#rest) ?? [];
		if (home === undefined) return "";
		this.#at += home.length;
		return "/";
	}

	#readQuoted(quote: "'" | '"'): string {
		let text = "";
		while (this.#rest !== "") {
			if (quote === '"') this.#refuseSubstitution();
			const character = this.#take();
			if (character === quote) return text;
			const isEscape = quote === '"' && character === "\\" && escapableInQuotes.includes(this.#rest.charAt(0));
			text += isEscape ? this.#take() : character;
		}
		if (quote === '"') refuse('sh: a closing " is missing');
		refuse(`sh: a closing ' is missing; put a text with an apostrophe in "double quotes"`);
	}
}

function tokensOf(line: string): Token[] {
	if (line.length > lineLengthMax)
		refuse(`sh: the line is too long; the maximum is ${formatThousands(lineLengthMax)} characters`);
	if (/[^\P{Cc}\t]/u.test(line)) refuse("sh: the line contains a control character");
	const scanner = new Scanner(line.toWellFormed());
	const tokens: Token[] = [];
	for (let token = scanner.next(); token !== null; token = scanner.next()) tokens.push(token);
	return tokens;
}

/** Removes a redirection from the end of the tokens. */
function takeRedirect(tokens: Token[]): ParsedLine["redirect"] {
	const at = tokens.findIndex((token) => token === ">" || token === ">>");
	if (at < 0) return null;
	const [operator, target, ...rest] = tokens.splice(at);
	if (typeof target !== "object") refuse(`sh: a file name must follow ${operator}`);
	refuseLookalike(target);
	if (rest.length > 0) refuse(`sh: ${operator} FILE must end the line; put a name with spaces in quotes`);
	if (target.wildcards.length > 0) refuse(`sh: the file name after ${operator} cannot contain * or ?`);
	return { target: target.text, isAppending: operator === ">>" };
}

/** @throws ShellError if the line has a mistake, or syntax that this shell lacks */
export function parseUnixLine(line: string): ParsedLine {
	const tokens = tokensOf(line);
	const isBackground = tokens.at(-1) === "&";
	if (isBackground) tokens.pop();
	if (tokens.includes("&")) refuse(`sh: & must end the line; ${useQuotes}`);
	const redirect = takeRedirect(tokens);
	const stages: Word[][] = tokens.length === 0 ? [] : [[]];
	for (const token of tokens) {
		if (typeof token === "string") stages.push([]);
		else stages.at(-1)?.push(token);
	}
	if (stages.some((words) => words.length === 0)) refuse("sh: | needs a command on each side");
	if (stages.length > stagesMax) refuse(`sh: too many commands in one line; the maximum is ${stagesMax}`);
	if (isBackground && redirect !== null) refuse("sh: a line with > cannot end with &");
	if (isBackground && stages.length === 0) refuse("sh: & needs a command before it");
	if (isBackground && stages.length > 1) refuse("sh: a line with | cannot end with &");
	return { stages, redirect, isBackground };
}

/** Also of a line with a mistake. */
export function firstWordOf(line: string): string {
	return /^[ \t]*([^ \t|>&]*)/.exec(line)?.[1] ?? "";
}

/** The line of a process as `ps` shows it, without its `&`. */
export function commandLineOf(line: string): string {
	return line.trim().replace(/[ \t]*&$/, "");
}
