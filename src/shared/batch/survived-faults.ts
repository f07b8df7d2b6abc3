/** Says which faults a program survived in a test, and which of the test's kinds never occurred. Pure. */

import { pluralise } from "../plural.ts";
import { type FaultKind, faultKindInfo, faultKindWords } from "../search/fault-kinds.ts";
import type { SearchResult } from "../search/search-spec.ts";

/** The events of these kinds are those of another. */
const countedAs: { readonly [kind in FaultKind]?: FaultKind } = { powerCut: "crash", isolate: "partition" };

export function describeSurvivedFaults({ kinds, tried }: Pick<SearchResult, "kinds" | "tried">): string {
	const counts = tried.faults.map(({ kind, count }) => {
		const [singular, plural] = faultKindInfo[kind].noun;
		return pluralise(count, singular, plural);
	});
	const last = counts.pop();
	const survived =
		last === undefined
			? "No fault occurred."
			: `The program survived ${counts.length === 0 ? last : `${counts.join(", ")} and ${last}`}.`;
	const untested = kinds.filter((kind) => !tried.faults.some((fault) => fault.kind === (countedAs[kind] ?? kind)));
	return untested.length === 0 ? survived : `${survived} Not tested with these seeds: ${faultKindWords(untested)}.`;
}
