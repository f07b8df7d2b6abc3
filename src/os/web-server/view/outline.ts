/** The gauges of web servers: whichever of the processor, the workers and the pools can run out. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { busyPlace, placeGauge } from "../../../shared/view/gauges.ts";
import type { GaugePlace, ServiceOutline } from "../../../shared/view/outline.ts";
import type { Instance } from "../../../shared/view/plan-nodes.ts";
import { instancesOf, selectNodes } from "../../../shared/view/plan-nodes.ts";
import { readDurationUs, readNames, readNumber, readString } from "../../../shared/view/values.ts";
import { balancerDefaults } from "../../balancer/fact-names.ts";
import { webDefaults } from "../fact-names.ts";
import { listDependencyKeys, webService } from "./model.ts";
import { webServerOutlineStrings as labels } from "./strings.ts";

/** More workers or connections are rarely the bottleneck, and too many to count at a glance. */
const cellsMax = 24;
const queueSlots = 20;
/** A server that does less for a request mostly waits for its dependencies. */
const notableWorkUsMin = 5_000;

/** By server: the utilisation above which a balancer sends it nothing more. */
function findLimits(plan: Plan): ReadonlyMap<number, number> {
	const limits = instancesOf(plan, "balancer").flatMap(({ config }) => {
		if (readString(config, "maxUtilisation") === "off") return [];
		const ratio = readNumber(config, "maxUtilisation", balancerDefaults.maxUtilisation);
		return selectNodes(plan, readNames(config, "servers", balancerDefaults.servers)).map(
			(node) => [node, ratio] as const,
		);
	});
	return new Map(limits);
}

function listPlaces({ node, config }: Instance, limitRatio: number | undefined): readonly GaugePlace[] {
	const busy = busyPlace(node, limitRatio);
	if (listDependencyKeys(config).length === 0) {
		const queue = placeGauge("requests", node, { kind: "queue", slots: queueSlots, legend: labels.legends.requests });
		return readString(config, "publish") === "on" ? [queue, busy] : [busy];
	}
	const cells = (["concurrency", "pool"] as const).flatMap((setting) => {
		const slots = readNumber(config, setting);
		return slots > 0 && slots <= cellsMax
			? [placeGauge(setting, node, { kind: "cells", slots, legend: labels.legends[setting] })]
			: [];
	});
	const isLoadNotable =
		limitRatio !== undefined || readDurationUs(config, "meanWork", webDefaults.meanWork) >= notableWorkUsMin;
	return isLoadNotable ? [...cells, busy] : cells;
}

export function outline(plan: Plan): ServiceOutline {
	const limits = findLimits(plan);
	return { places: instancesOf(plan, webService).flatMap((server) => listPlaces(server, limits.get(server.node))) };
}
