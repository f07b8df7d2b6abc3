/** The lanes of the file system: the copies in each region, and the times at which a block has too few. Pure. */

import { pluralise } from "../../../shared/plural.ts";
import { bad, captionEach, plain } from "../../../shared/view/captions.ts";
import { runsAny } from "../../../shared/view/plan-nodes.ts";
import type { CaptionProps, Captions, ServiceConclusion } from "../../../shared/view/view.ts";
import { type Machine, type Replica, readBlocks, readMachines } from "./model.ts";
import { planGrid } from "./outline.ts";
import { filesShelfStrings } from "./strings.ts";

const labels = {
	held: (count: number, isCoded: boolean) => pluralise(count, ...filesShelfStrings.noun(isCoded)),
	inRegion: (held: string) => `region has ${held}`,
	corrupted: "has a corrupted copy",
	left: (count: number, wanted: string) => `${count} of ${wanted}, for some blocks`,
} as const;

const listIntact = (machines: readonly Machine[]): readonly Replica[] =>
	machines
		.filter(({ status }) => status === "up")
		.flatMap(({ replicas }) => replicas.filter(({ state }) => state === "stored"));

/** Tells of the block that lacks the most. */
function findShortage(props: CaptionProps, machines: readonly Machine[]): ServiceConclusion | undefined {
	const byBlock = Map.groupBy(listIntact(machines), ({ block }) => block);
	const shortages = readBlocks(props, machines).flatMap(({ id, health }) => {
		if (health === undefined) return [];
		const { wanted, needed } = health.value;
		const replicas = byBlock.get(id) ?? [];
		const count = needed > 1 ? new Set(replicas.map(({ shard }) => shard)).size : replicas.length;
		return count < wanted
			? [{ spareCount: count - needed, text: labels.left(count, labels.held(wanted, needed > 1)) }]
			: [];
	});
	const [worst] = shortages.sort((a, b) => a.spareCount - b.spareCount);
	return worst && { text: worst.text, isProblem: true };
}

export function readForTimeline(props: CaptionProps): Captions {
	// Checkpoints come and go, and the lanes belong to the jobs.
	if (runsAny(props.plan, "jobs") && planGrid(props.plan) === undefined) return { byNode: new Map() };
	const machines = readMachines(props);
	const regionOf = ({ node }: Machine): number => props.plan.nodes[node]?.region ?? -1;
	const regions = Map.groupBy(machines, regionOf);
	const isCoded = readBlocks(props, machines).some(({ health }) => (health?.value.needed ?? 1) > 1);
	const byNode = captionEach(machines, (machine) => {
		if (machine.replicas.some(({ state }) => state === "corrupted")) return bad(labels.corrupted);
		// Otherwise a leader's band would not say that it leads.
		if (props.plan.nodes[machine.node]?.services.some(({ service }) => service === "store")) return null;
		const together = (regions.size > 1 && regions.get(regionOf(machine))) || [machine];
		const held = pluralise(listIntact(together).length, isCoded ? "shard" : "block");
		return plain(together.length > 1 ? labels.inRegion(held) : held);
	});
	return { byNode, conclusion: findShortage(props, machines) };
}
