/** Finds the clickable terms in lesson text: those that the lesson defines, and those of the glossary. Pure. */

export interface Term {
	readonly term: string;
	readonly text: string;
}

/** A row of the glossary may explain several terms: `| cut, heal | Stop a link; make it work again. |` */
function parseGlossary(glossary: string): readonly Term[] {
	return [...glossary.matchAll(/^\| ([^|]+) \| ([^|]+) \|$/gm)].flatMap(([, terms = "", text = ""]) =>
		/^-+$/.test(terms) || terms === "term" ? [] : terms.split(", ").map((term) => ({ term, text })),
	);
}

const normaliseTerm = (term: string): string => term.toLowerCase().replace(/s$/, "");

export class Terms {
	readonly #byKey: ReadonlyMap<string, Term>;
	/** Matches any of the lesson's terms as a whole word. */
	readonly #lessonTermPattern: RegExp | null;

	constructor(lessonTerms: { readonly [term: string]: string }, glossary: string) {
		const lessonEntries = Object.entries(lessonTerms).map(([term, text]) => ({ term, text }));
		this.#byKey = new Map(
			[...parseGlossary(glossary), ...lessonEntries].map((entry) => [normaliseTerm(entry.term), entry]),
		);
		const words = lessonEntries
			.map(({ term }) => term.replaceAll(/[^\p{L}\p{N} -]/gu, "."))
			.sort((a, b) => b.length - a.length);
		this.#lessonTermPattern =
			words.length === 0 ? null : new RegExp(`(?<![\\p{L}\\p{N}-])(?:${words.join("|")})s?(?![\\p{L}\\p{N}-])`, "giu");
	}

	find(text: string): Term | undefined {
		return this.#byKey.get(normaliseTerm(text.trim()));
	}

	/**
	 * Splits a text fragment into plain strings and terms. Only a term's first occurrence is marked.
	 * @param fullText the text that contains the fragment
	 * @param precedingText the text that precedes `fullText` in the step
	 */
	split(fragment: string, fullText: string, precedingText = ""): readonly (string | Term)[] {
		// A fragment without surrounding spaces, such as bold text, is looked up as a whole.
		const exact = fragment === fragment.trim() ? this.find(fragment) : undefined;
		if (exact !== undefined) return [{ ...exact, term: fragment }];
		const pieces: (string | Term)[] = [];
		let end = 0;
		for (const { 0: matched, index } of this.#lessonTermPattern === null
			? []
			: fragment.matchAll(this.#lessonTermPattern)) {
			const term = this.find(matched);
			const start =
				term === undefined || this.#findFirstOccurrence(precedingText, term) >= 0
					? -1
					: this.#findFirstOccurrence(fullText, term) - index;
			if (term === undefined || start < 0 || !fullText.startsWith(fragment, start)) continue;
			pieces.push(fragment.slice(end, index), { ...term, term: matched });
			end = index + matched.length;
		}
		return [...pieces, fragment.slice(end)];
	}

	#findFirstOccurrence(fullText: string, { term }: Term): number {
		const matches = this.#lessonTermPattern === null ? [] : [...fullText.matchAll(this.#lessonTermPattern)];
		return matches.find(({ 0: matched }) => normaliseTerm(matched) === normaliseTerm(term))?.index ?? -1;
	}
}
