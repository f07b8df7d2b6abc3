/** Memoises which of the visible events match the search. */
import type { PagedEvent } from "../../shared/contract/event-page.ts";
import type { Plan } from "../../shared/plan.ts";
import { eventText } from "../../shared/projection/event-text.ts";
import { isMistake, matches, parseSearch } from "../../shared/search-query.ts";
import { peerOf } from "../panels/event-feed.ts";

export class FoundEvents {
	readonly #plan: Plan;
	#last: { readonly events: unknown; readonly search: string; readonly found: ReadonlySet<number> | null } | null = null;

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	/** Indexes of the matching events; null without a valid search. */
	among(events: readonly PagedEvent[] | undefined, search: string): ReadonlySet<number> | null {
		if (this.#last?.events === events && this.#last?.search === search) return this.#last.found;
		const query = parseSearch(search, this.#plan);
		const indexes =
			isMistake(query) || query.isEmpty || events === undefined
				? null
				: new Set(events.flatMap((event) => (matches(query, { ...event, peer: peerOf(event), text: eventText(event, this.#plan) }) ? [event.index] : [])));
		this.#last = { events, search, found: indexes };
		return indexes;
	}
}
