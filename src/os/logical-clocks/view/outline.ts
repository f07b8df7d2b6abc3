/** The gauge of each synchronised clock's difference from the time server's. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeGauge } from "../../../shared/view/gauges.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import { logicalClocksOutlineStrings as labels } from "./strings.ts";

export function outline(plan: Plan): ServiceOutline {
	return {
		places: nodesWith(plan, "time-sync")
			.slice(1)
			.map((node) => placeGauge("clock", node, { legend: labels.legend })),
	};
}
