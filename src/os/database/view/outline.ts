/** A database's shards, and the queue and load of servers that a website can overload. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { busyPlace, placeGauge } from "../../../shared/view/gauges.ts";
import type { GaugePlace, NodeGroup, ServiceOutline } from "../../../shared/view/outline.ts";
import { foldServices, instancesOf, nodesWith, runsAny } from "../../../shared/view/plan-nodes.ts";
import { readDurationUs, readString } from "../../../shared/view/values.ts";
import { layoutDefaults, monitorService, serverDefaults, serverService } from "../fact-names.ts";
import { databaseOutlineStrings as labels } from "./outline-strings.ts";

/** A server with faster queries keeps up with a website's usual visitors, so a queue would only take up room. */
const queueingWorkUsMin = 5_000;
const queueSlots = { onlyServer: 300, oneOfSeveral: 30 } as const;

const servesWebsite = (plan: Plan): boolean =>
	instancesOf(plan, "web-server").some(({ config }) => readString(config, "database", "none") !== "none");

function groupShards(plan: Plan): readonly NodeGroup[] {
	const shards = Map.groupBy(instancesOf(plan, serverService), ({ config }) =>
		readString(config, "shard", layoutDefaults.shard),
	);
	if (shards.size < 2) return [];
	return [...shards].map(([name, servers]) => ({
		id: `shard:${name}`,
		...labels.shard(name),
		nodes: servers.map(({ node }) => node),
		isFolded: false,
	}));
}

/** With several servers, their failover is a subject of the lab. */
function onlySupports(plan: Plan): boolean {
	const hasClients = servesWebsite(plan) || runsAny(plan, "db-client", "store-load", "register-client");
	return nodesWith(plan, serverService).length === 1 && runsAny(plan, "queue", "cart-server") && !hasClients;
}

function listPlaces(plan: Plan): readonly GaugePlace[] {
	const servers = servesWebsite(plan) ? instancesOf(plan, serverService) : [];
	const slots = servers.length === 1 ? queueSlots.onlyServer : queueSlots.oneOfSeveral;
	return servers.flatMap(({ node, config }) => {
		if (readDurationUs(config, "work", serverDefaults.work) < queueingWorkUsMin) return [busyPlace(node)];
		return [placeGauge("queries", node, { kind: "queue", slots, legend: labels.legend }), busyPlace(node)];
	});
}

export function outline(plan: Plan): ServiceOutline {
	const servers = onlySupports(plan) ? foldServices(plan, [serverService], labels.database) : groupShards(plan);
	return { groups: [...foldServices(plan, [monitorService], labels.monitor), ...servers], places: listPlaces(plan) };
}
