/** The gauge of the stripes that the coordinator has to repair. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeGauge } from "../../../shared/view/gauges.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import { drivesOutlineStrings as labels } from "./strings.ts";

export function outline(plan: Plan): ServiceOutline {
	return {
		places: nodesWith(plan, "drives-coordinator").map((node) => placeGauge("repairs", node, { legend: labels.legend })),
	};
}
