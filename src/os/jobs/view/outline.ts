/** The gauge of each node's job. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeGauge } from "../../../shared/view/gauges.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import { jobsOutlineStrings as labels } from "./strings.ts";

export function outline(plan: Plan): ServiceOutline {
	return { places: nodesWith(plan, "jobs").map((node) => placeGauge("job", node, { legend: labels.legend })) };
}
