/** The gauge of each node's job. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeGauge, placeId } from "../../../shared/view/gauges.ts";
import type { Gauge, ServiceOutline } from "../../../shared/view/outline.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { JobRow } from "./model.ts";
import { stepsPlace } from "./shelves.ts";
import { jobsOutlineStrings as labels } from "./strings.ts";

export function outline(plan: Plan): ServiceOutline {
	const workers = nodesWith(plan, "jobs");
	return {
		shelves: workers.map(stepsPlace),
		places: workers.map((node) => placeGauge("job", node, { legend: labels.legend })),
	};
}

export function readGauges(owners: readonly { readonly node: number; readonly job: JobRow }[]): readonly Gauge[] {
	return owners.map(({ node, job: { completedSteps, steps, checkpointStep } }) => ({
		place: placeId("job", node),
		value: completedSteps,
		max: steps,
		limit: checkpointStep ?? undefined,
		texts: [labels.done(Math.floor((100 * completedSteps) / steps))],
		tone: "plain",
	}));
}
