/** Searches the library's sessions while the user types. The previous results stay until the new ones arrive. */
import { useEffect, useMemo, useState } from "react";
import type { SessionHit } from "../../../contract/session-calls.ts";
import { useApp } from "../../parts/context.ts";
import type { SessionView } from "../../state/contract-types.ts";
import { LatestRequest } from "../../state/latest-request.ts";
import { useStore } from "../../state/store.ts";

export interface FoundSession {
	readonly view: SessionView;
	readonly hit: SessionHit;
}

export interface SessionSearch {
	readonly found: readonly FoundSession[];
	/** `found` is for an earlier query. */
	readonly isSearching: boolean;
	/** False without a query, and until the first one is answered. */
	readonly hasAnswer: boolean;
}

const noResults = { query: "", hits: [] as readonly SessionHit[] };

export function useSessionSearch(typed: string): SessionSearch {
	const { client, store } = useApp();
	const sessions = useStore(store, (state) => state.sessions);
	const query = sessions.length === 0 ? "" : typed.trim();
	const [results, setResults] = useState(noResults);
	const requests = useMemo(
		() =>
			new LatestRequest<string>({
				async run(query) {
					const reply = query === "" ? noResults : await client.call("sessions.search", { query });
					setResults({ query, hits: reply.hits });
				},
			}),
		[client],
	);
	// biome-ignore lint/correctness/useExhaustiveDependencies: a change in the library changes the results
	useEffect(() => requests.request(query), [requests, query, sessions]);
	const found = useMemo(() => {
		// Only listed sessions, so that the next learner never sees the results of the previous one.
		const views = new Map(sessions.map((view) => [view.session, view]));
		return results.hits.flatMap((hit) => {
			const view = views.get(hit.session);
			return view === undefined ? [] : { view, hit };
		});
	}, [results, sessions]);
	if (query === "") return { found: [], isSearching: false, hasAnswer: false };
	return { found, isSearching: results.query !== query, hasAnswer: results.query !== "" };
}
