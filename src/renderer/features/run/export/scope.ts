/** The scope of an export: the whole run or its visible part. No DOM access. */

import { isSearchError, parseSearch } from "../../../../shared/events/search-query.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { RunState } from "../state/run-state.ts";
import { timelineRegistry } from "../timeline/timeline-registry.ts";

/** The part of `RunController` that determines the scope. */
export interface ScopedRun {
	readonly id: string;
	readonly plan: Plan;
	readonly state: Pick<RunState, "lanes" | "search">;
}

export interface Scope {
	/** Null for an open end. */
	readonly fromUs: number | null;
	readonly toUs: number | null;
	/** Null for all nodes. */
	readonly nodes: readonly number[] | null;
	/** Null for no search filter. */
	readonly search: string | null;
}

export const fullScope: Scope = { fromUs: null, toUs: null, nodes: null, search: null };

/** The timeline's visible range, lanes and search. The range is unbounded if it is closed or shows the whole run. */
export function visibleScope(run: ScopedRun): Scope {
	const { lanes, search } = run.state;
	const viewport = timelineRegistry.read(run.id);
	const range = viewport?.isWholeRun === true ? undefined : viewport?.range;
	const query = search.trim() === "" ? null : parseSearch(search, run.plan);
	return {
		fromUs: range === undefined ? null : Math.max(0, Math.floor(range.fromUs)),
		toUs: range === undefined ? null : Math.max(0, Math.ceil(range.toUs)),
		nodes: lanes.hidden.size === 0 ? null : lanes.order.filter((node) => !lanes.hidden.has(node)).sort((a, b) => a - b),
		// An invalid search filters nothing on screen either.
		search: query === null || isSearchError(query) ? null : search.trim(),
	};
}
