/** The gauge of the messages that wait in each queue. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeGauge } from "../../../shared/view/gauges.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import type { Instance } from "../../../shared/view/plan-nodes.ts";
import { instancesOf } from "../../../shared/view/plan-nodes.ts";
import { readNumber } from "../../../shared/view/values.ts";
import { queueDefaults, queueService } from "../fact-names.ts";
import { queueOutlineStrings as labels } from "./strings.ts";

const slotsMax = 30;

const slotsOf = ({ config }: Instance): number =>
	Math.min(slotsMax, readNumber(config, "capacity", queueDefaults.capacity));

export function outline(plan: Plan): ServiceOutline {
	const places = instancesOf(plan, queueService).map((queue) =>
		placeGauge("messages", queue.node, { kind: "queue", slots: slotsOf(queue), legend: labels.legend }),
	);
	return { places };
}
