/** Finds palette items by their title, their sentence and textbook terms. Pure. */

export interface Searchable {
	readonly title: string;
	readonly summary: string;
	readonly keywords: readonly string[];
}

/** Lower case, with British and American endings and plurals made equal. */
function wordsOf(text: string): readonly string[] {
	const words = text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
	return words.map((word) => word.replace(/iz(?=[aei])/, "is").replace(/(?<=\w\w[^s])s$/, ""));
}

/** Also true if the query or the phrase splits the word: "fail over", "splitbrain". */
function hasWord(phrase: string, word: string): boolean {
	const words = wordsOf(phrase);
	return words.some((_, index) => words.slice(index).join("").startsWith(word));
}

/** 0 for a match in the title, 1 in the keywords, 2 in the sentence; undefined if a word is missing. */
function rankOf({ title, keywords, summary }: Searchable, words: readonly string[]): number | undefined {
	const levels = [[title], keywords, [summary]];
	const ranks = words.map((word) => levels.findIndex((phrases) => phrases.some((phrase) => hasWord(phrase, word))));
	return ranks.includes(-1) ? undefined : Math.max(0, ...ranks);
}

/** The items that have every word of the query, the best first; equal ones keep their order. */
export function searchPalette<Item extends Searchable>(items: readonly Item[], query: string): readonly Item[] {
	const words = wordsOf(query);
	const ranked = items.flatMap((item) => {
		const rank = rankOf(item, words) ?? rankOf(item, [words.join("")]);
		return rank === undefined ? [] : [{ item, rank }];
	});
	return ranked.toSorted((a, b) => a.rank - b.rank).map(({ item }) => item);
}
