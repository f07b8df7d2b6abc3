/**
 * The features of a written answer: its words and pairs of words. They ignore case, accents, punctuation and the
 * endings of long words, and need no knowledge of the language. Pure.
 */
import { type Feature, sequencesOf } from "./features.ts";

/** Scripts without spaces have a token for each character. */
const wordPattern = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]|[\p{L}\p{N}][\p{L}\p{N}\p{M}\p{Cf}]*/gu;
const stemChars = 6;

const stemOf = (word: string): string =>
	word
		.normalize("NFKD")
		.replaceAll(/[\p{Diacritic}\p{Cf}]/gu, "")
		.toLowerCase()
		.slice(0, stemChars);

export function textFeatures(text: string): readonly Feature[] {
	const words = Array.from(text.matchAll(wordPattern), ({ 0: word, index }) => ({
		key: stemOf(word),
		from: index,
		to: index + word.length,
	}));
	return [...words, ...sequencesOf(words, 2)];
}
