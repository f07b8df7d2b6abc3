/** The gauge of the messages that wait in each queue. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { longQueueMin, placeGauge, placeId } from "../../../shared/view/gauges.ts";
import type { Gauge, ServiceOutline } from "../../../shared/view/outline.ts";
import type { Instance } from "../../../shared/view/plan-nodes.ts";
import { instancesOf } from "../../../shared/view/plan-nodes.ts";
import { readNumber } from "../../../shared/view/values.ts";
import { queueDefaults, queueService } from "../fact-names.ts";
import { countOf, type QueueModel } from "./model.ts";
import { hasShelves, placeMessages } from "./shelves.ts";
import { queueOutlineStrings as labels } from "./strings.ts";

const slotsMax = 30;

const slotsOf = ({ config }: Instance): number =>
	Math.min(slotsMax, readNumber(config, "capacity", queueDefaults.capacity));

export function outline(plan: Plan): ServiceOutline {
	const places = instancesOf(plan, queueService).map((queue) =>
		placeGauge("messages", queue.node, { kind: "queue", slots: slotsOf(queue), legend: labels.legend }),
	);
	return { places, shelves: hasShelves(plan) ? placeMessages(plan) : [] };
}

export function readGauges(queues: readonly QueueModel[]): readonly Gauge[] {
	return queues
		.filter(({ isLoaded }) => isLoaded)
		.map((queue) => {
			const value = countOf([queue], "waiting");
			const tone = queue.used >= queue.capacity ? "bad" : value >= longQueueMin ? "warning" : "plain";
			return {
				place: placeId("messages", queue.node),
				value,
				max: Math.min(slotsMax, queue.capacity),
				texts: labels.waiting(value),
				tone,
			};
		});
}
