/** Frames the two architectures that a lab compares. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { instancesOf, nodesWith } from "../../../shared/view/plan-nodes.ts";
import { readNumber } from "../../../shared/view/values.ts";
import { placeShelves } from "./shelves.ts";
import { couplingOutlineStrings as labels } from "./strings.ts";

export function outline(plan: Plan): ServiceOutline {
	const groups = [
		{ id: "coupling:box", ...labels.box, nodes: nodesWith(plan, "coupling-box"), isFolded: false },
		{
			id: "coupling:many",
			...labels.many,
			nodes: nodesWith(plan, "coupling-lead", "coupling-worker"),
			isFolded: false,
		},
	];
	// The counter is the busiest workload: it sends all its increments in about a second.
	const usualRate = readNumber(instancesOf(plan, "coupling-lead")[0]?.config, "increments");
	return {
		usualRate,
		groups: groups.every(({ nodes }) => nodes.length > 0) ? groups : [],
		shelves: placeShelves(plan),
	};
}
