/** Chooses between the flow view and the wiring, by one rule for the window, lessons, thumbnails and exports. Pure. */

import type { Plan } from "../../shared/plan/plan.ts";
import { sparesOf } from "../../shared/plan/spares.ts";
import type { LabOutline } from "../../shared/view/outline.ts";
import { type FlowLayoutRequest, layOutFlowView } from "./flow-layout/flow-layout.ts";
import { stateWidthEm } from "./item-sizes.ts";
import { findSpareTiles, spreadPositions } from "./spare-tiles.ts";
import { type LayoutRequest, layOutTopology, type TopologyLayout } from "./topology-layout.ts";
import { buildModel } from "./topology-model.ts";
import { searchedItemsMax } from "./wiring-layout/arrange.ts";
import { findCycles } from "./wiring-layout/cycles.ts";

/** Whether a message can pass from one named switch to another, be it through the switches of regions. */
function linksNamedSwitches({ nodes, regions, links }: Plan): boolean {
	const firstNamed = nodes.length + regions.length;
	const trunks = links.filter(({ a, b }) => Math.min(a, b) >= nodes.length);
	const arcs = trunks.flatMap(({ a, b }) => [
		{ from: a, to: b },
		{ from: b, to: a },
	]);
	const arcsFrom = Map.groupBy(arcs, ({ from }) => from);
	return [...arcsFrom.keys()]
		.filter((start) => start >= firstNamed)
		.some((start) => {
			const reached = new Set([start]);
			for (const vertex of reached) for (const { to } of arcsFrom.get(vertex) ?? []) reached.add(to);
			return [...reached].some((vertex) => vertex !== start && vertex >= firstNamed);
		});
}

/**
 * Whether the network is the lab's subject. One switch says only that all nodes reach each other, even if it has a
 * position, as the editor gives to every switch.
 */
export function startsWithWiring(plan: Plan, outline: LabOutline): boolean {
	const { showsWiring, tiers, groups = [], switchPositions = [] } = plan.drawing ?? {};
	if (showsWiring !== undefined) return showsWiring;
	// The other hints, and racks, exist only in the flow view.
	if (tiers !== undefined || groups.length > 0 || outline.computer !== undefined) return false;
	const model = buildModel(plan, {});
	// The wiring of a larger network is only rows of symbols, whose links cross them.
	if (model.items.length > searchedItemsMax) return false;
	return switchPositions.length > 1 || linksNamedSwitches(plan) || findCycles(model).length > 0;
}

export interface ClusterLayoutRequest
	extends Omit<FlowLayoutRequest, "tiles" | "hints">,
		Pick<LayoutRequest, "sharesLines"> {
	/** Default: all spares, as at the start of a run. */
	readonly offSpares?: readonly number[] | undefined;
	/** The user's choice. Default: `startsWithWiring`. */
	readonly showsWiring?: boolean | undefined;
}

export function layOutCluster(request: ClusterLayoutRequest): TopologyLayout {
	const { plan, outline, hidden = new Set() } = request;
	const { showsWiring = startsWithWiring(plan, outline), offSpares = sparesOf(plan), ...rest } = request;
	const tiles = findSpareTiles(
		plan,
		offSpares.filter((node) => !hidden.has(node)),
	);
	const hiddenSpares = offSpares.filter((node) => !tiles.has(node));
	const hints = spreadPositions(plan, hiddenSpares);
	const flowRequest = { ...rest, tiles, hints, hidden: new Set([...hidden, ...hiddenSpares]) };
	if (!showsWiring) return layOutFlowView(flowRequest);
	const { pinned = new Map(), radiusMax, sharesLines = true, ...wiring } = flowRequest;
	const labels = { hasLoad: true, noteWidthEm: stateWidthEm, sharesLines };
	return layOutTopology({ ...wiring, ...labels, ...(radiusMax !== undefined && { radiusMax }) }).withPinned(pinned);
}
