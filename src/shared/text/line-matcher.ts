/** Finds a pattern of grep in lines. A search takes time proportional to the line's length and the pattern's size. Pure. */
import { RE2JS, RE2JSSyntaxException } from "re2js";
import {
	foldCase,
	noWordCharacter,
	optionalMark,
	PatternError,
	type PatternOptions,
	translatePattern,
	wordEnd,
	wordStart,
} from "./grep-pattern.ts";

export interface Search extends Omit<PatternOptions, "hasWordMarks"> {
	readonly pattern: string;
	/** A match has no letter, digit or underscore on either side. */
	readonly isWholeWord: boolean;
}

export interface LineMatcher {
	/** The most steps for each character of a line. Zero for a plain text, which needs no engine. */
	readonly size: number;
	/** Each match of `findAll` may take a search of the line's whole rest, as with `a|a.*b`. */
	readonly mayRescan: boolean;
	test(line: string): boolean;
	/** The longest matches from left to right; some may be empty. */
	findAll(line: string): Generator<string>;
}

/** Of a regular expression. It is also RE2's limit for a counted repetition. */
const patternSizeMax = 1_000;

const wordPattern = /[_\p{Alphabetic}\p{Nd}]+/gu;
const markPattern = new RegExp(`[${wordStart}${wordEnd}]`, "g");

function plainMatcher(pattern: string, fold: (text: string) => string): LineMatcher {
	const wanted = fold(pattern);
	return {
		size: 0,
		mayRescan: false,
		test: (line) => fold(line).includes(wanted),
		*findAll(line) {
			if (wanted === "") return;
			const text = fold(line);
			for (let at = text.indexOf(wanted); at >= 0; at = text.indexOf(wanted, at + wanted.length))
				yield line.slice(at, at + wanted.length);
		},
	};
}

function compile(source: string): RE2JS {
	try {
		return RE2JS.compile(source, RE2JS.LONGEST_MATCH | RE2JS.LOOKBEHINDS);
	} catch (error) {
		// A translation is well formed, but can exceed the engine's own limits.
		if (error instanceof RE2JSSyntaxException) throw new PatternError("unsupported", "the pattern is too complex");
		throw error;
	}
}

function expressionMatcher(search: Search, fold: (text: string) => string): LineMatcher {
	const { pattern, isWholeWord, syntax } = search;
	const hasWordMarks = syntax !== "fixed" && /\\[b<>]/.test(pattern);
	const { source, size } = translatePattern(pattern, { ...search, hasWordMarks });
	// An absurd count makes the size NaN.
	if (!(size <= patternSizeMax))
		throw new PatternError("unsupported", "a pattern has at most 1,000 characters, with its repetitions written out");
	// RE2 cannot look ahead, so a whole word is matched together with its two neighbours.
	const expression = compile(isWholeWord ? `${noWordCharacter}(${source})${optionalMark}${noWordCharacter}` : source);
	const group = isWholeWord ? 1 : 0;
	const prepare = (line: string): string => {
		const marked = hasWordMarks ? line.replace(wordPattern, `${wordStart}$&${wordEnd}`) : line;
		return isWholeWord ? `\n${marked}\n` : marked;
	};
	return {
		size: Math.max(1, size),
		// It takes an unbounded repetition in an alternative or a group that can fail.
		mayRescan: /\)[*+]|,\}/.test(source) && /[|(\n]/.test(pattern),
		test: (line) => expression.test(fold(prepare(line))),
		*findAll(line) {
			const text = prepare(line);
			const matcher = expression.matcher(fold(text));
			const lengthAt = (at: number): number => ((text.codePointAt(at) ?? 0) > 0xffff ? 2 : 1);
			for (let from = 0; from <= text.length && matcher.find(from);) {
				const [start, end] = [matcher.start(group), matcher.end(group)];
				yield hasWordMarks ? text.slice(start, end).replace(markPattern, "") : text.slice(start, end);
				// The last character of a match can be the left neighbour of the next.
				if (isWholeWord) from = end === start ? end : end - lengthAt(end - 2);
				else from = end === start ? end + lengthAt(end) : end;
			}
		},
	};
}

/** @throws PatternError */
export function createLineMatcher(search: Search): LineMatcher {
	const { pattern, syntax, ignoresCase, isWholeWord } = search;
	const fold = ignoresCase ? foldCase : (text: string): string => text;
	const special = { basic: /[\n.*[^$\\]/, extended: /[\n.*[^$\\|+?({]/, fixed: /\n/ }[syntax];
	return isWholeWord || special.test(pattern) ? expressionMatcher(search, fold) : plainMatcher(pattern, fold);
}
