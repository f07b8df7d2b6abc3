/**
 * Tokeniser for the command and check grammars, independent of both. Also builds syntax errors with the position, the
 * expected and actual token, and a suggestion. Pure.
 */
import { type ErrorCode, QuorateError } from "../errors.ts";
import { findIgnoringCase, suggestionHint } from "./nearest.ts";
import { findTypo, normaliseDashes, normaliseNumber, normaliseQuantity, type Typo } from "./typed-text.ts";

export type TokenKind = "word" | "text" | "open" | "close" | "arrow" | "compare" | "end";

export interface Token {
	readonly kind: TokenKind;
	/** Source text; for a `text` token, the unquoted and unescaped string. */
	readonly text: string;
	/** Zero-based offset in the line. */
	readonly at: number;
}

const checkCharsMax = 131_072;
/** Long enough for the longest request of `ask`, even if each of its characters is written as `\uXXXX`. */
export const commandCharsMax = 850_000;

/**
 * The grammar errors that callers treat specially. A check has an `unknown-name` if the lab lacks its span, measure,
 * fact or node, and a command an `unknown-target` if the lab lacks its node, region or link. `trailing-text` follows a
 * complete check.
 */
export type GrammarIssue = "unknown-name" | "unknown-target" | "trailing-text";

/** A syntax error in a command or a check. */
export class GrammarError extends QuorateError {
	/** The message without the position, for callers that report their own location. */
	readonly complaint: string;
	/** Usage example; may be empty. */
	readonly usage: string;
	readonly issue: GrammarIssue | undefined;

	constructor(code: ErrorCode, complaint: string, position: number, usage: string, issue?: GrammarIssue) {
		super(code, `${complaint} (at character ${position + 1})`, {
			position,
			advice: usage === "" ? "" : `Write: ${usage}`,
		});
		this.complaint = complaint;
		this.usage = usage;
		this.issue = issue;
	}
}

/** Unicode symbols that word processors substitute, mapped to their ASCII form. */
const asciiSymbols: ReadonlyMap<string, string> = new Map([
	["→", "->"],
	["≤", "<="],
	["≥", ">="],
	["≠", "!="],
]);
const spacedQuantityPattern =
	"[+–—-]?\\d+(?:[.,]\\d+)?\\s+(?:[uµμ]s|ms|s|min|h|d|%|ppm|x|[kmg]?bit\\/s)(?![^\\s,{}<>=!])";
// A word ends before an arrow, so that `a->b` is three tokens although names may hold hyphens.
// A comma separates words, except within a number: `0,5s` is one word, and so is `1,000ms`, which is then rejected as
// ambiguous.
const wordPattern = `(?:[+–—-]?\\d+(?:,\\d+)*,(?=\\d))?(?:(?![–—-]>)[^\\s,{}"“”„<>=!→≤≥≠])+|[=!]`;
const tokenPattern = new RegExp(
	`[\\s,]+|([–—-]>|→)|(<=|>=|==|!=|<|>|[≤≥≠])|(\\{)|(\\})|("[^"\\\\]*(?:\\\\.[^"\\\\]*)*"|[“”„][^“”„"]*[“”])|(${spacedQuantityPattern}|${wordPattern})`,
	"siuy",
);
const kindsByGroup: readonly TokenKind[] = ["arrow", "compare", "open", "close", "text", "word"];

function tokenText(kind: TokenKind, source: string): string | undefined {
	if (kind === "text") return source.startsWith('"') ? unquote(source) : source.slice(1, -1);
	const text = asciiSymbols.get(source) ?? normaliseNumber(normaliseDashes(source));
	return /\s/.test(text) ? normaliseQuantity(text) : text;
}

function unquote(quoted: string): string | undefined {
	try {
		const value: unknown = JSON.parse(quoted);
		return typeof value === "string" ? value : undefined;
	} catch {
		// Only an invalid JSON escape can fail here; the caller reports it with its position.
		return undefined;
	}
}

/** Iterates over the tokens of one line. */
export class Cursor {
	readonly line: string;
	readonly #code: ErrorCode;
	readonly #tokens: readonly Token[];
	#index = 0;
	/** Usage example, set once the verb is known. Becomes the advice of an error. */
	usage = "";

	/** @throws GrammarError with `code` if the line cannot be tokenised */
	constructor(line: string, code: ErrorCode) {
		this.line = line;
		this.#code = code;
		this.#tokens = this.#scan();
	}

	#scan(): readonly Token[] {
		const { line } = this;
		const charsMax = this.#code === "command-invalid" ? commandCharsMax : checkCharsMax;
		if (line.length > charsMax) this.failAt(charsMax, `the line is longer than ${charsMax} characters`);
		const tokens: Token[] = [];
		let at = 0;
		while (at < line.length) {
			tokenPattern.lastIndex = at;
			const match = tokenPattern.exec(line);
			if (!match) this.failAt(at, "a quoted text is not closed");
			const group = match.findIndex((part, index) => index > 0 && part !== undefined);
			if (group > 0) {
				const kind = kindsByGroup[group - 1] as TokenKind;
				const text = tokenText(kind, match[0]);
				if (text === undefined) this.failAt(at, 'a quoted text has an escape other than \\" \\\\ \\n \\t \\uXXXX');
				tokens.push({ kind, text, at });
			}
			at += match[0].length;
		}
		tokens.push({ kind: "end", text: "", at: line.length });
		return tokens;
	}

	peek(ahead = 0): Token {
		return this.#tokens[Math.min(this.#index + ahead, this.#tokens.length - 1)] as Token;
	}

	next(): Token {
		const token = this.peek();
		if (token.kind !== "end") this.#index++;
		return token;
	}

	/** Consumes the next token if it equals `word`. */
	takeWord(word: string): boolean {
		const token = this.peek();
		if (token.kind !== "word" || token.text !== word) return false;
		this.#index++;
		return true;
	}

	take(kind: TokenKind): Token | undefined {
		return this.peek().kind === kind ? this.next() : undefined;
	}

	/** Consumes a word token or throws. A word that differs from one candidate only in case is read as that candidate. */
	expectWord(expected: string, candidates: readonly string[] = [], issue?: GrammarIssue): Token {
		const token = this.peek();
		if (token.kind !== "word") this.fail(token, expected, candidates, issue);
		this.next();
		return { ...token, text: findIgnoringCase(token.text, candidates) ?? token.text };
	}

	/** @param parse returns undefined for a word that is no such quantity */
	expectQuantity(parse: (text: string) => number | undefined, expected: string): number {
		const token = this.expectWord(expected);
		return parse(token.text) ?? this.fail(token, expected);
	}

	expectEnd(): void {
		const token = this.peek();
		if (token.kind !== "end") this.fail(token, "the end of the line");
	}

	/** Throws "expected X, but Y", with a suggestion from `candidates`. */
	fail(token: Token, expected: string, candidates: readonly string[] = [], issue?: GrammarIssue): never {
		const actual = token.kind === "end" ? "the line ends" : `"${token.text}" is written`;
		this.failAt(token.at, `expected ${expected}, but ${actual}${suggestionHint(token.text, candidates)}`, issue);
	}

	failAt(position: number, message: string, issue?: GrammarIssue): never {
		const typo = this.#findTypoAt(position);
		if (typo === undefined) throw new GrammarError(this.#code, message, position, this.usage, issue);
		throw new GrammarError(this.#code, `${message} (${typo.message})`, typo.at, this.usage, issue);
	}

	/** Finds a likely wrong character in the rejected word. */
	#findTypoAt(position: number): Typo | undefined {
		const typo = findTypo(/^\S*/.exec(this.line.slice(position))?.[0] ?? "");
		return typo === undefined ? undefined : { ...typo, at: position + typo.at };
	}
}
