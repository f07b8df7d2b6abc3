/** Ranks a short list of items, such as lessons, labs or the editor's palette, for a few typed words. Pure. */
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

type Field = Exclude<keyof Searchable, "isPreferred">;
type Extent = "whole" | "prefix";
interface Match {
	readonly rank: number;
	readonly field: Field;
	readonly text: string;
}

/** Best first. Whole words precede prefixes, so that "cap" finds the CAP theorem before "capacity". */
const ranking: readonly (readonly [Field, Extent])[] = [
	["title", "whole"],
	["keywords", "whole"],
	["title", "prefix"],
	["keywords", "prefix"],
	["summary", "whole"],
	["mentions", "whole"],
	["summary", "prefix"],
	["mentions", "prefix"],
];

const wordPattern = /[\p{L}\p{N}]+/gu;

/** Lower case, with British and American endings and plurals made equal. */
function wordsOf(text: string): readonly string[] {
	const british = text.toLowerCase().replace(/iz(?=[aei])/g, "is");
	return british.replace(/s(?<=\w\w[^s\W]s)\b/g, "").match(wordPattern) ?? [];
}

/** Whether consecutive words of the text spell the query. Spaces do not count, so "splitbrain" finds "split brain". */
function contains(text: string, query: string, extent: Extent): boolean {
	const words = wordsOf(text);
	const joined = words.join("");
	if (!joined.includes(query)) return false;
	const boundaries = [0];
	for (const word of words) boundaries.push((boundaries.at(-1) ?? 0) + word.length);
	return boundaries.some(
		(start) => joined.startsWith(query, start) && (extent === "prefix" || boundaries.includes(start + query.length)),
	);
}

const initialsOf = (text: string): string =>
	wordsOf(text)
		.map((word) => word[0])
		.join("");

/** These precede `ranking`. */
const exactRanks = { preferredTitle: -3, preferredKeyword: -2, title: -1 };

function findExactMatch({ title, keywords, isPreferred }: Searchable, query: string): Match | undefined {
	const isQuery = (text: string): boolean => wordsOf(text).join("") === query;
	if (isQuery(title))
		return { rank: isPreferred ? exactRanks.preferredTitle : exactRanks.title, field: "title", text: title };
	const text = isPreferred && keywords?.find(isQuery);
	return text === undefined ? undefined : { rank: exactRanks.preferredKeyword, field: "keywords", text };
}

function findMatch(item: Searchable, query: string): Match | undefined {
	const exact = findExactMatch(item, query);
	if (exact !== undefined) return exact;
	const isMentioned = (): boolean => item.mentions?.some((text) => contains(text, query, "whole")) === true;
	for (const [rank, [field, extent]] of ranking.entries()) {
		const phrases = [item[field] ?? []].flat();
		const text = phrases.find((phrase) => contains(phrase, query, extent));
		if (text !== undefined) return { rank, field, text };
		// An abbreviation that the item uses ranks like the phrase that it stands for.
		const longForm = extent === "whole" ? phrases.find((phrase) => initialsOf(phrase) === query) : undefined;
		if (longForm !== undefined && query.length > 1 && isMentioned())
			return { rank, field: "keywords", text: `${longForm} (${query.toUpperCase()})` };
	}
	return undefined;
}

/** Words that match separately rank after all phrases, by their worst match. */
function findScatteredMatch(item: Searchable, words: readonly string[]): Match | undefined {
	const matches = words.flatMap((word) => findMatch(item, word) ?? []).sort((a, b) => b.rank - a.rank);
	const [worst] = matches;
	if (worst === undefined || matches.length < words.length) return undefined;
	const hidden = matches.find(({ field }) => field === "keywords" || field === "mentions");
	return { ...(hidden ?? worst), rank: worst.rank + ranking.length - exactRanks.preferredTitle };
}

const isWhole = ({ rank }: Match): boolean => ranking[rank]?.[1] !== "prefix";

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
	const matches = items.flatMap((item) => {
		const match = findMatch(item, words.join("")) ?? (words.length > 1 ? findScatteredMatch(item, words) : undefined);
		return match === undefined ? [] : [{ ...match, item }];
	});
	const isAbbreviation = /^[\p{Lu}\p{N}]{2,}$/u.test(query.trim()) && matches.some(isWhole);
	return (isAbbreviation ? matches.filter(isWhole) : matches)
		.sort((a, b) => a.rank - b.rank)
		.map(({ item, field, text }) => ({
			item,
			reason: field === "title" || field === "summary" ? undefined : { field, text },
		}));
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
