/** Finds when nodes were overloaded. A snapshot has the loads of the previous whole second, so they are dated back. */
import type { ProjectionSnapshot } from "../../shared/events/snapshot.ts";
import { usPerSecond } from "../../shared/units.ts";

/** It holds until the next one. */
export interface SecondLoad {
	readonly atUs: number;
	/** By node; undefined for a node that had stopped before the second could be measured. */
	readonly areOverloaded: readonly (boolean | undefined)[];
}

const overloadRatio = 0.9;
/** Work counts when it finishes, so the load of a second still grows after its end. */
const settlingUs = 200_000;

const startOfSecond = (atUs: number): number => Math.floor(atUs / usPerSecond) * usPerSecond;

/** When a snapshot shows the load at a time. */
export const loadKnownUs = (atUs: number): number => startOfSecond(atUs) + usPerSecond + settlingUs;

/** @param snapshot not older than those that `loads` came from */
export function withLoadOf(loads: readonly SecondLoad[], snapshot: ProjectionSnapshot): readonly SecondLoad[] {
	const atUs = startOfSecond(snapshot.virtualUs) - usPerSecond;
	if (atUs < 0) return loads;
	const known = loads.at(-1)?.atUs === atUs ? loads.at(-1) : undefined;
	const areOverloaded = snapshot.nodes.map(({ hasRates, utilisationRatio }, node) =>
		hasRates ? utilisationRatio > overloadRatio : known?.areOverloaded[node],
	);
	return [...(known === undefined ? loads : loads.slice(0, -1)), { atUs, areOverloaded }];
}

/** The changes of one node. Its last second before it stopped counts like the one before that. */
export function overloadChanges(
	loads: readonly SecondLoad[],
	node: number,
): readonly { readonly atUs: number; readonly isOverloaded: boolean }[] {
	const seconds = loads.map(({ atUs, areOverloaded }, position) => ({
		atUs,
		isOverloaded: areOverloaded[node] ?? loads[position - 1]?.areOverloaded[node] ?? false,
	}));
	return seconds.filter(
		({ isOverloaded }, position) => isOverloaded !== (seconds[position - 1]?.isOverloaded ?? false),
	);
}
