/** Ranks a short list of items, such as lessons, labs or the editor's palette, for a few typed words. Pure. */
import MiniSearch, { type SearchOptions } from "minisearch";
import { closestMatch } from "./nearest.ts";

export interface Searchable {
	readonly title: string;
	readonly summary: string;
	/** The terms that the item is about. */
	readonly keywords?: readonly string[] | undefined;
	/** Further terms or sentences, in which a match counts least. */
	readonly mentions?: readonly string[] | undefined;
	/** It comes before all other items if the query is exactly its title or one of its keywords. */
	readonly isPreferred?: true;
}

export interface SearchHit<Item> {
	readonly item: Item;
	/** The text that matched; undefined if the title or the summary shows the match. */
	readonly reason: { readonly field: "keywords" | "mentions"; readonly text: string } | undefined;
}

const boost = { title: 64, keywords: 16, summary: 4, mentions: 1 };
/** The length of a text does not count. */
const bm25 = { k: 1.2, b: 0, d: 0.5 };

const wordPattern = /[\p{L}\p{N}]+/gu;

/** Lower case, with British and American endings and plurals made equal. */
function wordsOf(text: string): string[] {
	const british = text.toLowerCase().replace(/iz(?=[aei])/g, "is");
	return british.replace(/s(?<=\w\w[^s\W]s)\b/g, "").match(wordPattern) ?? [];
}

const joinWords = (text: string): string => wordsOf(text).join("");

/**
 * A word counts only in its most important field. The title and each keyword are also joined into one term, so that
 * "splitbrain" finds "split brain". An abbreviation that the item mentions counts like the phrase that it stands for.
 */
function toDocument({ title, summary, keywords = [], mentions = [] }: Searchable, id: number): object {
	const mentioned = wordsOf(mentions.join(" "));
	const withInitials = (phrase: string): readonly string[] => {
		const words = wordsOf(phrase);
		const initials = words.map(([initial]) => initial).join("");
		return words.length > 1 && mentioned.includes(initials) ? [...words, initials] : words;
	};
	const seen = new Set<string>();
	const onlyNew = (words: readonly string[]): string =>
		words.filter((word) => !seen.has(word) && seen.add(word)).join(" ");
	return {
		id,
		title: onlyNew(withInitials(title)),
		keywords: onlyNew(keywords.flatMap(withInitials)),
		summary: onlyNew(wordsOf(summary)),
		mentions: onlyNew(mentioned),
		joined: onlyNew([title, ...keywords].map(joinWords)),
	};
}

const indexes = new WeakMap<readonly Searchable[], MiniSearch>();

function indexOf(items: readonly Searchable[]): MiniSearch {
	const index = indexes.get(items) ?? new MiniSearch({ fields: [...Object.keys(boost), "joined"] });
	if (!indexes.has(items)) index.addAll(items.map(toDocument));
	indexes.set(items, index);
	return index;
}

/** Precedes the score: 3 for a preferred item's title, 2 for its keyword, and 1 for another item's title. */
function exactness({ title, keywords = [], isPreferred }: Searchable, phrase: string): number {
	const isQuery = (text: string): boolean => joinWords(text) === phrase;
	if (isQuery(title)) return isPreferred ? 3 : 1;
	return isPreferred && keywords.some(isQuery) ? 2 : 0;
}

/** The keyword or mention with most of the words that the title and the summary lack. */
function findReason(item: Searchable, words: readonly string[]): SearchHit<Searchable>["reason"] {
	const wordsIn = (text: string): readonly string[] => {
		const terms = wordsOf(text);
		return words.filter((word) => joinWords(text) === word || terms.some((term) => term.startsWith(word)));
	};
	const shown = [item.title, item.summary].flatMap(wordsIn);
	if (words.every((word) => shown.includes(word))) return undefined;
	return (["keywords", "mentions"] as const)
		.flatMap((field) => (item[field] ?? []).map((text) => ({ field, text })))
		.filter(({ text }) => wordsIn(text).some((word) => !shown.includes(word)))
		.sort((a, b) => wordsIn(b.text).length - wordsIn(a.text).length)[0];
}

/**
 * The items that have every word of the query, the best first; equal ones keep their order. An abbreviation in capitals
 * finds no longer words, unless nothing else matches.
 */
export function searchItems<Item extends Searchable>(
	items: readonly Item[],
	query: string,
): readonly SearchHit<Item>[] {
	const words = wordsOf(query);
	if (words.length === 0) return [];
	const phrase = words.join("");
	const search = (text: string, options: SearchOptions): readonly Item[] =>
		indexOf(items)
			.search(text, { fields: Object.keys(boost), combineWith: "AND", boost, bm25, ...options })
			.sort((a, b) => b.score - a.score || a.id - b.id)
			.map(({ id }) => items[id] as Item);
	const isAbbreviation = /^[\p{Lu}\p{N}]{2,}$/u.test(query.trim()) && search(phrase, {}).length > 0;
	const found = new Set([
		...search(phrase, { fields: ["title", "keywords", "joined"], boost: { ...boost, joined: boost.keywords } }),
		...search(words.join(" "), { prefix: !isAbbreviation }),
		...search(phrase, {}),
	]);
	return [...found]
		.sort((a, b) => exactness(b, phrase) - exactness(a, phrase))
		.map((item) => ({ item, reason: findReason(item, words) }));
}

/** Corrects the words that match no item, to words of titles and keywords. Undefined unless the result finds an item. */
export function correctQuery(items: readonly Searchable[], query: string): string | undefined {
	const terms = items.flatMap(({ title, keywords = [] }) => [title, ...keywords]);
	const vocabulary = [...new Set(terms.join(" ").toLowerCase().match(wordPattern))];
	const hasHits = (text: string): boolean => searchItems(items, text).length > 0;
	const corrected = query.replace(wordPattern, (word) =>
		hasHits(word) ? word : (closestMatch(word, vocabulary) ?? word),
	);
	return corrected !== query && hasHits(corrected) ? corrected : undefined;
}
