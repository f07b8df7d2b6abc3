/** Memoises which of the visible events match the search. */
import type { PagedEvent } from "../../../../contract/event-page.ts";
import { isSearchError, matchesSearch, parseSearch } from "../../../../shared/events/search-query.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { eventText } from "../../../../shared/projection/event-text.ts";
import { peerOf } from "../state/feeds/event-feed.ts";

export class SearchMatches {
	readonly #plan: Plan;
	#cache: { readonly events: unknown; readonly search: string; readonly indexes: ReadonlySet<number> | null } | null =
		null;

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	/** Indexes of the matching events; null without a valid search. */
	find(events: readonly PagedEvent[] | undefined, search: string): ReadonlySet<number> | null {
		if (this.#cache?.events === events && this.#cache?.search === search) return this.#cache.indexes;
		const query = parseSearch(search, this.#plan);
		const indexes =
			isSearchError(query) || query.isEmpty || events === undefined
				? null
				: new Set(
						events.flatMap((event) =>
							matchesSearch(query, { ...event, peer: peerOf(event), text: eventText(event, this.#plan) })
								? [event.index]
								: [],
						),
					);
		this.#cache = { events, search, indexes };
		return indexes;
	}
}
