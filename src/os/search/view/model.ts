/** View model for search: the latest query, the servers that delayed it, and totals over all queries. Pure. */

import { listMembers, selectFacts, type TypedEntry } from "../../../shared/view/members.ts";
import type { ServerCell } from "../../../shared/view/server-cell.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { queriesCounted, queryAnswered } from "../fact-names.ts";
import { searchStrings as labels } from "./strings.ts";

export interface SearchModel {
	readonly cells: readonly ServerCell[];
	readonly durationUs: number;
	readonly isSlow: boolean;
	/** Totals over all queries; undefined until they are published. */
	readonly totals: TypedEntry<typeof queriesCounted> | undefined;
}

/** Null until a query has been answered. */
export function readSearch(props: Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf">): SearchModel | null {
	const latest = selectFacts(props, queryAnswered).at(-1);
	if (latest === undefined) return null;
	const late = new Set(latest.value.late);
	return {
		durationUs: latest.value.durationUs,
		isSlow: latest.value.isSlow,
		totals: selectFacts(props, queriesCounted).at(-1),
		cells: listMembers(props, "search-server").map(({ name, isAlive }): ServerCell => {
			if (!isAlive) return { name, tone: "bad", fillRatio: 0, icon: "down", text: labels.down };
			const isLate = late.has(name);
			return {
				name,
				tone: isLate ? "bad" : "good",
				fillRatio: isLate ? 0 : 1,
				icon: isLate ? "late" : null,
				text: isLate ? labels.late : labels.answered,
			};
		}),
	};
}

/** A server before the first answer. */
export const idleCell = (name: string): ServerCell => ({
	name,
	tone: "quiet",
	fillRatio: 0,
	icon: null,
	text: labels.idle,
});

export interface SearchDuration {
	readonly durationUs: number;
	readonly isSlow: boolean;
}

/**
 * The answered queries, in the order in which they began.
 * @param history every fact so far
 */
export function listSearches(history: Pick<ViewProps, "facts" | "nameOf">): readonly SearchDuration[] {
	return selectFacts(history, queryAnswered)
		.map(({ value }) => value)
		.sort((a, b) => a.query - b.query);
}
