/** The gauge of the stripes that the coordinator has to repair. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeGauge, placeId } from "../../../shared/view/gauges.ts";
import type { Gauge, ServiceOutline } from "../../../shared/view/outline.ts";
import { nodesWith, runsAny } from "../../../shared/view/plan-nodes.ts";
import type { DriveYear } from "./model.ts";
import { countsPlace } from "./shelves.ts";
import { drivesOutlineStrings as labels } from "./strings.ts";

export function outline(plan: Plan): ServiceOutline {
	return {
		places: nodesWith(plan, "drives-coordinator").map((node) => placeGauge("repairs", node, { legend: labels.legend })),
		shelves: runsAny(plan, "drives-coordinator") ? [countsPlace] : [],
	};
}

/** As of the coordinator's latest sample. */
export function readGauges(plan: Plan, { days, stripes }: DriveYear): readonly Gauge[] {
	const value = days.at(-1)?.incompleteStripes ?? 0;
	return nodesWith(plan, "drives-coordinator").map((node) => ({
		place: placeId("repairs", node),
		value,
		max: Math.max(1, stripes),
		texts: labels.repairs(value),
		tone: value > 0 ? "warning" : "plain",
	}));
}
