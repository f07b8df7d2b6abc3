/**
 * Removes students' names and numbers from free text, such as the signature of an answer or the header of a program.
 * A single word of a name stays: it can be an ordinary word, and the gap would reveal it. Pure.
 */
import { type Author, normalisedWords } from "./names.ts";
import { answerDigest } from "./uploads.ts";

export type NameRedactor = (text: string, author: Author) => string;

export interface RedactedAnswer {
	readonly answer: string;
	/** The digest of the text that the student wrote; absent if `answer` is that text. */
	readonly originalDigest?: string;
}

/** Identifies an answer, with or without its names, so that the teacher's marks outlast anonymous marking. */
export const digestOfAnswer = ({ answer, originalDigest }: RedactedAnswer): string =>
	originalDigest ?? answerDigest(answer);

/** A valid identifier, so that a program still parses. */
const placeholder = "NAME";
/** A shorter number can be part of an answer. */
const numberCharsMin = 5;
const wordPattern = /[\p{L}\p{M}\p{N}]+(?:['’]\p{L}{2,})?/gu;
/** Between the words of a name: `Ada Lovelace`, `Lovelace, Ada`, `ada.lovelace`, `ada_lovelace`. */
const gapPattern = /^[.,_-]? {0,2}$/;
/** Chinese, Japanese and Korean names are written as one word. */
const unspacedNamePattern = /^[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]{2,}$/u;

/** Any two words of one person's name, joined in either order. */
function wordPairs({ name }: Author): readonly string[] {
	const words = normalisedWords(name);
	if (words.length === 1) return words.filter((word) => unspacedNamePattern.test(word));
	return words.flatMap((first, index) => words.flatMap((second, other) => (index === other ? [] : first + second)));
}

const numbersOf = ({ number }: Author): readonly string[] =>
	normalisedWords(number).filter((word) => word.length >= numberCharsMin);

/** A classmate's name counts only if it is capitalised, so that a made-up name cannot hide words in other answers. */
export function createNameRedactor(classmates: readonly Author[]): NameRedactor {
	const classPairs = new Set(classmates.flatMap(wordPairs));
	return (text, author) => {
		const ownKeys = new Set([...wordPairs(author), ...numbersOf(author)]);
		const isName = (key: string, parts: readonly string[]): boolean =>
			ownKeys.has(key) || (classPairs.has(key) && parts.every((part) => !/^\p{Ll}/u.test(part)));
		const words = Array.from(text.matchAll(wordPattern), ({ 0: word, index }) => ({
			word,
			key: normalisedWords(word).join(""),
			start: index,
			end: index + word.length,
		}));
		const spans: { readonly start: number; end: number }[] = [];
		for (const [index, { word, key, start, end }] of words.entries()) {
			const previous = words[index - 1];
			const isPair =
				previous !== undefined &&
				gapPattern.test(text.slice(previous.end, start)) &&
				isName(previous.key + key, [previous.word, word]);
			const lastSpan = spans.at(-1);
			if (isPair && lastSpan?.end === previous.end) lastSpan.end = end;
			else if (isPair) spans.push({ start: previous.start, end });
			else if (isName(key, [word])) spans.push({ start, end });
		}
		const kept = spans.map(({ start }, index) => text.slice(spans[index - 1]?.end ?? 0, start));
		return [...kept, text.slice(spans.at(-1)?.end ?? 0)].join(placeholder);
	};
}
