/** View model for search: the latest query, the servers that delayed it, and totals over all queries. Pure. */
import { queriesCounted, queryAnswered } from "../../../os/search/fact-names.ts";
import { searchStrings as labels } from "../../strings/views/search.ts";
import { entriesOf, membersOf } from "../parts/members.ts";
import type { ServerCell } from "../parts/server-cell.ts";
import { flagIn, numberIn, textsIn } from "../parts/values.ts";
import type { ViewProps } from "../view.ts";

export interface SearchModel {
	readonly cells: readonly ServerCell[];
	readonly durationUs: number;
	readonly isSlow: boolean;
	/** Index of the event that published the latest query. */
	readonly index: number;
	/** Index of the event that published the totals; null until there is one. */
	readonly countedIndex: number | null;
	readonly queries: number;
	readonly slow: number;
	readonly repeatedPercent: number;
}

/** Null until a query has been answered. */
export function readSearch(props: Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf">): SearchModel | null {
	const latest = entriesOf(props, queryAnswered).at(-1);
	const totalsFact = entriesOf(props, queriesCounted).at(-1);
	const totals = totalsFact?.value;
	if (latest === undefined) return null;
	const late = new Set(textsIn(latest.value, "late"));
	return {
		durationUs: numberIn(latest.value, "durationUs"),
		isSlow: flagIn(latest.value, "isSlow"),
		index: latest.index,
		countedIndex: totalsFact?.index ?? null,
		queries: numberIn(totals, "queries"),
		slow: numberIn(totals, "slow"),
		repeatedPercent: numberIn(totals, "repeatedPercent"),
		cells: membersOf(props, "search-server").map(({ name, isAlive }): ServerCell => {
			if (!isAlive) return { name, tone: "bad", fill: 0, sign: "down", text: labels.down };
			const isLate = late.has(name);
			return { name, tone: isLate ? "bad" : "good", fill: isLate ? 0 : 1, sign: isLate ? "late" : null, text: isLate ? labels.late : labels.answered };
		}),
	};
}
