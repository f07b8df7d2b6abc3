/** Decides from the run without faults which checks a search goes on to watch. */
import type { SearchResult, SearchTried } from "../../shared/search/search-spec.ts";
import { isTest } from "../../shared/search/search-spec.ts";
import { resultOf } from "./search-failure.ts";
import type { SearchSetup } from "./search-setup.ts";

export interface Watched {
	/** Has the checks that are watched under added faults. */
	readonly setup: SearchSetup;
	/** The checks whose failure can be the result. */
	readonly candidates: SearchSetup["checks"];
	readonly alreadyViolated: readonly string[];
}

/** @param failedIds the checks that fail without any added fault */
export function selectWatched(prepared: SearchSetup, failedIds: readonly string[]): Watched {
	const { spec } = prepared;
	const mayLeaveOut = spec.checks.length === 0 && !isTest(spec);
	const alreadyViolated = prepared.checks
		.filter(({ id, isAdded }) => isAdded && mayLeaveOut && failedIds.includes(id))
		.map(({ id }) => id);
	const candidates = prepared.checks.filter(({ id }) => !alreadyViolated.includes(id));
	const withoutFaultsOnly = prepared.withoutFaultsOnly.filter((id) => !alreadyViolated.includes(id));
	const checks = candidates.filter(({ id }) => !withoutFaultsOnly.includes(id));
	return { setup: { ...prepared, checks, withoutFaultsOnly }, candidates, alreadyViolated };
}

/** The result of a search without its failure. */
export function resultAfter(
	{ setup, alreadyViolated }: Watched,
	tried: SearchTried,
	status: SearchResult["status"],
): SearchResult {
	return {
		...resultOf(setup, tried, null),
		status,
		alreadyViolated: [...alreadyViolated],
		withoutFaultsOnly: [...setup.withoutFaultsOnly],
		soleNodes: [...setup.soleNodes],
	};
}
