/** A database's shards and shelves, and the queue and load of servers that a website can overload. Pure. */

import { required } from "../../../shared/errors.ts";
import type { Traffic } from "../../../shared/events/traffic.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { usPerSecond } from "../../../shared/units.ts";
import { plain } from "../../../shared/view/captions.ts";
import { busyPlace, longQueueMin, placeGauge, readBusy } from "../../../shared/view/gauges.ts";
import type { Gauge, GaugePlace, NodeGroup, ServiceOutline } from "../../../shared/view/outline.ts";
import type { Instance } from "../../../shared/view/plan-nodes.ts";
import { foldServices, instancesOf, nodesWith, runsAny } from "../../../shared/view/plan-nodes.ts";
import type { ShelfPlace } from "../../../shared/view/shelves.ts";
import { readDurationUs, readString } from "../../../shared/view/values.ts";
import type { Caption, CaptionProps } from "../../../shared/view/view.ts";
import { layoutDefaults, monitorService, serverDefaults, serverService } from "../fact-names.ts";
import { placeLogs } from "./log-shelves.ts";
import { databaseOutlineStrings as labels } from "./outline-strings.ts";
import { placeKeys } from "./shard-shelves.ts";

/** A server with faster queries keeps up with a website's usual visitors, so a queue would only take up room. */
const queueingWorkUsMin = 5_000;
const queueSlots = { onlyServer: 300, oneOfSeveral: 30 } as const;

const servesWebsite = (plan: Plan): boolean =>
	instancesOf(plan, "web-server").some(({ config }) => readString(config, "database", "none") !== "none");

function listShards(plan: Plan): ReadonlyMap<string, readonly number[]> {
	const shards = Map.groupBy(instancesOf(plan, serverService), ({ config }) =>
		readString(config, "shard", layoutDefaults.shard),
	);
	return new Map([...shards].map(([name, servers]) => [name, servers.map(({ node }) => node)]));
}

function groupShards(plan: Plan): readonly NodeGroup[] {
	const shards = listShards(plan);
	if (shards.size < 2) return [];
	return [...shards].map(([name, nodes]) => ({ id: `shard:${name}`, ...labels.shard(name), nodes, isFolded: false }));
}

/** Behind a website or a queue, the room goes to their gauges and shelves. */
export const hasShelves = (plan: Plan): boolean =>
	nodesWith(plan, serverService).length > 1 && !servesWebsite(plan) && !runsAny(plan, "queue", "cart-server");

export function listShelves(plan: Plan): readonly ShelfPlace[] {
	const shards = listShards(plan);
	return shards.size > 1 ? placeKeys(plan, shards) : placeLogs(plan);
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
	return {
		groups: [...foldServices(plan, [monitorService], labels.monitor), ...servers],
		places: listPlaces(plan),
		shelves: hasShelves(plan) ? listShelves(plan) : [],
	};
}

const noBacklog = { length: 0, abandonedCount: 0, oldestWaitUs: 0 } as const;

function readQueue({ backlogs }: Traffic, { id, node, slots }: GaugePlace): Gauge {
	const { length, abandonedCount, oldestWaitUs } = backlogs.find((backlog) => backlog.node === node) ?? noBacklog;
	const isLong = length >= longQueueMin;
	const longTone = abandonedCount > 0 ? "bad" : "warning";
	return {
		place: id,
		value: length,
		max: slots,
		abandoned: abandonedCount,
		texts: labels.queries(length),
		tone: isLong ? longTone : "plain",
		note: isLong ? labels.waited(oldestWaitUs) : undefined,
	};
}

export function readGauges(props: CaptionProps): readonly Gauge[] {
	return listPlaces(props.plan).flatMap((place) => {
		if (place.kind !== "queue") return readBusy(props, place.node);
		return props.traffic === undefined ? [] : [readQueue(props.traffic, place)];
	});
}

/** How many queries the server's processors can do, if that is few enough to matter. */
export function describeCapacity({ plan, cluster }: CaptionProps, { node, config }: Instance): Caption | null {
	const workUs = readDurationUs(config, "work", serverDefaults.work);
	const slowdown = (cluster?.nodes[node]?.factorMilli ?? 1_000) / 1_000;
	const perSecond = (required(plan.nodes[node], "a node").cores * usPerSecond) / (workUs * slowdown);
	return workUs < queueingWorkUsMin || perSecond < 1 ? null : plain(labels.capacity(Math.round(perSecond)));
}
