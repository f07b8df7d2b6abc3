/** The queue in front of a balancer, in free play, where the user can raise a crowd's load. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { pluralise } from "../../../shared/plural.ts";
import { formatThousands } from "../../../shared/units.ts";
import { longQueueMin, placeGauge, placeId } from "../../../shared/view/gauges.ts";
import type { Gauge, GaugePlace } from "../../../shared/view/outline.ts";
import { instancesOf, runsAny } from "../../../shared/view/plan-nodes.ts";
import { readString } from "../../../shared/view/values.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";

const labels = {
	legend: "waiting request",
	waiting: (count: number) => [
		pluralise(count, "request waits", "requests wait"),
		`${formatThousands(count)} waiting`,
		formatThousands(count),
	],
} as const;

const queueSlots = 24;

/** Without a limit on its servers' load, a balancer passes every request on at once. */
export function listQueuingBalancers(plan: Plan): readonly number[] {
	return instancesOf(plan, "balancer")
		.filter(({ config }) => readString(config, "maxUtilisation") !== "off")
		.map(({ node }) => node);
}

const listBalancers = (plan: Plan): readonly number[] =>
	plan.freePlay !== undefined && runsAny(plan, "crowd") ? listQueuingBalancers(plan) : [];

export const placeQueues = (plan: Plan): readonly GaugePlace[] =>
	listBalancers(plan).map((node) =>
		placeGauge("queued", node, { kind: "queue", slots: queueSlots, legend: labels.legend }),
	);

export function readQueues({ plan, cluster, isLoadKnown = true }: CaptionProps): readonly Gauge[] {
	return listBalancers(plan).flatMap((node): readonly Gauge[] => {
		const view = cluster?.nodes[node];
		if (!isLoadKnown || (view?.status !== "up" && view?.status !== "paused")) return [];
		const value = view.queued ?? 0;
		const tone = value >= queueSlots ? "bad" : value >= longQueueMin ? "warning" : "plain";
		return [{ place: placeId("queued", node), value, max: queueSlots, texts: labels.waiting(value), tone }];
	});
}
