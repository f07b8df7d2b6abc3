/** Comparison key that decides whether two plans describe the same experiment. Pure. */
import { canonicalJson } from "../encoding/canonical-json.ts";
import type { Plan } from "./plan.ts";

/**
 * Equal for plans with the same cluster and scenario. Ignores titles, positions and checks, the parameters (already
 * applied by the compiler), and the `names` table, which depends on the service versions.
 */
export function runIdentity({
	untilUs,
	exploreRaces,
	regions,
	nodes,
	switches,
	links,
	story,
	hiddenFaults = [],
}: Plan): string {
	return canonicalJson({
		untilUs,
		exploreRaces,
		regions,
		nodes: nodes.map(({ position: _, ...node }) => node),
		switches,
		links,
		story,
		hiddenFaults,
	});
}
