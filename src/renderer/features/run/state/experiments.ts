/** Decides which experiment Try this offers if a lab gives them no steps, from the number of the user's faults. Pure. */
import type { NodeView } from "../../../../shared/events/snapshot.ts";
import type { FaultPeriod } from "../../../../shared/health/health.ts";
import type { Experiment } from "../../../../shared/plan/free-play.ts";

/** The events of sliders. Users try several values, which is still one experiment. */
const adjustments: ReadonlyMap<string, string> = new Map([
	["linkChanged", "link"],
	["clockStepped", "clock"],
	["clockDriftChanged", "clock"],
]);

export interface UserHistory {
	readonly faults: readonly Pick<FaultPeriod, "atUs" | "owner" | "kind">[];
	/** At `atUs`. */
	readonly nodes: readonly Pick<NodeView, "visitorRate">[];
	readonly atUs: number;
}

/** Adjustments of one sort in a row count once, and so do all changes of the load. Repairs do not count. */
export function countUserFaults({ faults, nodes, atUs }: UserHistory): number {
	const sorts = faults
		.filter((fault) => fault.owner === "user" && fault.atUs <= atUs)
		.map(({ kind }) => adjustments.get(kind));
	const distinct = sorts.filter((sort, index) => sort === undefined || sort !== sorts[index - 1]);
	return distinct.length + (nodes.some(({ visitorRate }) => visitorRate !== undefined) ? 1 : 0);
}

/** @returns an index into `experiments`; null when they are all over */
export function experimentAfter(faultCount: number, experiments: readonly Experiment[]): number | null {
	let needed = 0;
	for (const [index, { faults }] of experiments.entries()) {
		needed += faults;
		if (faultCount < needed) return index;
	}
	return null;
}
