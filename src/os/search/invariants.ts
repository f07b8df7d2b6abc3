/**
 * What the search service promises: an answer is complete, also when requests were sent twice or servers crashed. Pure.
 */
import type { Fact, Invariant, InvariantFold } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { queryAnswered } from "./fact-names.ts";
import { pagesIn } from "./protocol.ts";

export const completeInvariant = "search.complete";

function complete(): InvariantFold {
	return {
		onFact(fact: Fact): string | null {
			if (!isFact(fact, queryAnswered)) return null;
			const { query, pages, parts } = fact.value;
			let right = 0;
			for (let part = 0; part < parts; part++) right += pagesIn({ query, part });
			return pages === right
				? null
				: `${fact.node} found ${pages} pages for query ${query}; all parts of the index together have ${right}`;
		},
	};
}

export const searchInvariants: readonly Invariant[] = [
	{
		name: completeInvariant,
		shows: "An answer has the pages of every part of the index, once.",
		facts: [queryAnswered],
		start: complete,
	},
];
