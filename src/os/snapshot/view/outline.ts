/** The gauge of each branch's balance. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeGauge } from "../../../shared/view/gauges.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import { snapshotOutlineStrings as labels } from "./strings.ts";

export function outline(plan: Plan): ServiceOutline {
	return { places: nodesWith(plan, "snapshot").map((node) => placeGauge("coins", node, { legend: labels.legend })) };
}
