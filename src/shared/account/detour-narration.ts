/** Tells where traffic goes round a cut link, because such a cut separates nothing. Pure. */
import type { Detour } from "../events/snapshot.ts";
import type { Narration, Telling } from "../narration/narration.ts";
import { listText } from "../narration/turning-point-text.ts";
import { planIndexOf } from "../plan/plan-index.ts";
import { pluralise } from "../plural.ts";

/** A search for detours visits all pairs of nodes. Beyond this many pairs in a run, detours are no longer told. */
const searchedPairsMax = 4_000_000;

function tellDetour(run: Narration, detours: readonly Detour[]): readonly Telling[] {
	const [detour, back] = detours;
	if (detour === undefined) return [];
	const { route, pairCount } = detour;
	const ends = [route[0] ?? -1, route.at(-1) ?? -1];
	const [from, to] = ends.map(run.nameOf);
	const isTwoWay = back?.route.join() === route.toReversed().join();
	const { vertexNames } = planIndexOf(run.plan);
	const switches = route.slice(1, -1).map((vertex) => vertexNames[vertex] ?? "?");
	const way = switches.length === 0 ? "over their direct link" : `through ${listText(switches, "switches")}`;
	return [
		{
			topic: "detours",
			tone: "recovery",
			text: `traffic ${isTwoWay ? `between ${from} and ${to}` : `from ${from} to ${to}`} was rerouted ${way}`,
			detail: pairCount > 1 ? `; ${pluralise(pairCount - 1, "other route")} changed too` : "",
			label: `detour ${way}`,
			nodes: ends,
		},
	];
}

export function narrateDetours(run: Narration): void {
	// Only switches forward messages.
	if (run.plan.switches.length === 0) return;
	const { network } = run.faults;
	let searchedPairs = 0;
	let searchedAtUs = -1;
	run.onEvent("linkCut", ({ fields }, { atUs }) => {
		if (atUs !== searchedAtUs) searchedPairs += run.plan.nodes.length * run.plan.nodes.length;
		searchedAtUs = atUs;
		if (searchedPairs > searchedPairsMax) return;
		const link = Number(fields.link);
		const isNew = ({ direction }: Detour): boolean => fields.direction === "both" || fields.direction === direction;
		run.tellAfterInstant(() => tellDetour(run, network.links[link]?.detours?.filter(isNew) ?? []));
	});
}
