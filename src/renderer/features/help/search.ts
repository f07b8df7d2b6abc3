/** Ranks the sections of the manual for a few words or a question. Pure. */
import MiniSearch from "minisearch";
import { contentsPage, type Manual, pageOf, type Section, sectionsOf } from "./manual.ts";
import { synonyms } from "./synonyms.ts";

export interface SearchResult extends Section {
	/** The passage that fits the query best, and its part around the first match. */
	readonly passage: string;
	readonly excerpt: string;
}

const resultsMax = 30;
const excerptChars = { before: 50, after: 130 };
const boost = { heading: 2, pageTitle: 0.5, subjects: 1, text: 1 };
const sectionBoost = { guide: 1.5, glossary: 3 };
const glossaryPage = "docs/reference/glossary.md";
/** Words of a question that say nothing about its subject. */
const fillerWords = new Set(
	`a an and are at be can could did do does for from get how i if in is it many me much my of on or should that the
	this to was we what when where which why will with you your`.split(/\s+/),
);

export const isGuide = (target: string): boolean => /^docs\/(students|teachers)\//.test(target);

const tokenize = (text: string): string[] => text.match(/[\p{L}\p{N}]+/gu) ?? [];

/** Drops a filler word, and the ending of any other, so that "marking" finds "marks", and "copy" "copied". */
function processTerm(word: string): string | null {
	const lowerCase = word.toLowerCase();
	if (fillerWords.has(lowerCase)) return null;
	return lowerCase.replace(/(?<=.{3})ie[sd]$/, "y").replace(/(?<=.{3})(ing|e[sd]?|(?<!s)s)$/, "");
}

/** The first cell of a table row names a term, a key, a command or a symptom. */
const subjectsOf = ({ passages }: Section): string[] => passages.flatMap((text) => /^.*?(?= · )/.exec(text)?.[0] ?? []);

const termsOf = (text: string): string =>
	tokenize(text)
		.flatMap((word) => processTerm(word) ?? [])
		.join(" ");

const manualTerms: ReadonlyMap<string, readonly string[]> = new Map(
	synonyms.flatMap(([typed, inManual]) => tokenize(typed).map((word) => [termsOf(word), termsOf(inManual).split(" ")])),
);

function processQueryTerm(word: string): string[] {
	const term = processTerm(word);
	return term === null ? [] : [term, ...(manualTerms.get(term) ?? [])];
}

function boostOf(section: Section, query: string): number {
	if (isGuide(section.target)) return sectionBoost.guide;
	const isDefinition =
		pageOf(section.target) === glossaryPage && subjectsOf(section).map(termsOf).includes(termsOf(query));
	return isDefinition ? sectionBoost.glossary : 1;
}

function createIndex(sections: readonly Section[]): MiniSearch {
	const index = new MiniSearch({ fields: Object.keys(boost), tokenize, processTerm });
	for (const [id, section] of sections.entries())
		index.add({ ...section, id, subjects: subjectsOf(section).join(" "), text: section.passages.join(" ") });
	return index;
}

export function createSearch(manual: Manual): (query: string) => readonly SearchResult[] {
	const pages = Object.keys(manual.pages).filter((page) => page !== contentsPage);
	let sections: readonly Section[] | undefined;
	let index: MiniSearch | undefined;
	const sectionAt = (id: number): Section => sections?.[id] as Section;
	return (query) => {
		if (query === "") return [];
		sections ??= pages.flatMap((page) => sectionsOf(manual, page));
		index ??= createIndex(sections);
		const boostDocument = (id: number): number => boostOf(sectionAt(id), query);
		const hits = index
			.search(query, { prefix: true, boost, boostDocument, processTerm: processQueryTerm })
			.slice(0, resultsMax);
		return hits.map(({ id, terms }) => ({ ...sectionAt(id), ...quote(sectionAt(id), terms) }));
	};
}

/** Selects the passage with most of the matched terms, and among those one that begins with a term. */
function quote({ passages }: Section, terms: readonly string[]): Pick<SearchResult, "passage" | "excerpt"> {
	const candidates = passages.map((passage) => {
		const matches = tokenize(passage).filter((word) => terms.includes(processTerm(word) ?? ""));
		const at = matches[0] === undefined ? -1 : passage.indexOf(matches[0]);
		return { passage, at, termCount: new Set(matches.map(processTerm)).size };
	});
	candidates.sort((a, b) => b.termCount - a.termCount || Number(b.at === 0) - Number(a.at === 0));
	const { passage, at } = candidates[0] ?? { passage: "", at: 0 };
	const start = at > excerptChars.before ? passage.lastIndexOf(" ", at - excerptChars.before) + 1 : 0;
	const end = passage.indexOf(" ", at + excerptChars.after);
	const excerpt = (start > 0 ? "… " : "") + (end < 0 ? passage.slice(start) : `${passage.slice(start, end)} …`);
	return { passage, excerpt };
}
