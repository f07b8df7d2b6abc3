/** Why a shard cannot serve at one time, from its facts and the faults. The narrator and the storyteller share it. Pure. */
import { unlessInvalid } from "../../shared/errors.ts";
import type { FactValue } from "../../shared/fact.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { type Faults, serversText, settingsOf, silenceClause } from "../common/story.ts";
import { Layout, readMonitorConfig, readServerConfig } from "./config.ts";
import { monitorService, type roleChanged, serverService, type View } from "./fact-names.ts";

/** A session of another version can have invalid settings. Its layout is then empty, so nothing is reported. */
export function layoutOf({ nodes }: Plan): Layout {
	const all = nodes.flatMap(({ name, services }) => services.map((one) => ({ ...one, name })));
	const nodesWith = (wanted: string): typeof all => all.filter(({ service }) => service === wanted);
	return unlessInvalid(() => new Layout({ nodesWith })) ?? new Layout({ nodesWith: () => [] });
}

export interface Situation {
	readonly plan: Plan;
	readonly layout: Layout;
	readonly log: Faults;
	readonly atUs: number;
	/** The latest of each server, and the monitor's latest of each shard. */
	readonly roles: ReadonlyMap<string, FactValue<typeof roleChanged>>;
	readonly views: ReadonlyMap<string, View>;
}

/** Its sentence is "`subject` has `lack`: `detail`." */
export interface Obstacle {
	readonly code: string;
	readonly node: string;
	readonly subject: string;
	readonly lack: string;
	readonly detail: string;
	/** The replicas for which a primary waits. */
	readonly awaited?: readonly string[];
}

export const silenceOf = (now: Situation, from: string, to: string): string | null =>
	silenceClause(now, { from, to }, now.atUs);

/** The running servers that consider themselves the shard's primary. */
export const primariesOf = ({ layout, roles, log, atUs }: Situation, shard: string): readonly string[] =>
	layout.serversOf(shard).filter((name) => roles.get(name)?.role === "primary" && log.stopOf(name, atUs) === null);

export function whyNoPrimary(now: Situation, shard: string): Obstacle | null {
	const { layout, log, atUs } = now;
	if (primariesOf(now, shard).length > 0) return null;
	const { monitor } = layout;
	const servers = layout.serversOf(shard);
	const { primary, inSync } = now.views.get(shard) ?? layout.firstViewOf(shard);
	const stopped = servers.filter((name) => log.stopOf(name, atUs) !== null);
	const isBlank = primary !== null && now.roles.get(primary)?.isBlank === true;
	const stops = [...Map.groupBy(stopped, (name) => log.stopOf(name, atUs))].map(
		([stop, names]) => `${serversText(names)} ${names.length === 1 ? "is" : "are"} ${stop}`,
	);
	if (isBlank) stops.push(`${primary} has lost its data`);
	const node =
		monitor !== null && stopped.length < servers.length ? monitor : (primary ?? layout.firstPrimaryOf(shard));
	const subject = layout.isSharded ? `shard ${shard}` : "the database";
	const obstacle = (code: string, lack: string, ...clauses: readonly string[]): Obstacle => {
		return { code, node, subject, lack, detail: [stops.join(", "), ...clauses].filter(Boolean).join(", and ") };
	};
	if (stopped.length === servers.length)
		return obstacle("db.noServer", "no running server", servers.length === 1 ? "it has no replica" : "");
	const starting = obstacle("db.noPrimary", "no primary", `${primary} has not taken up that role yet`);
	if (primary !== null && !stopped.includes(primary) && !isBlank) return starting;
	const monitorStop = monitor === null ? "missing" : log.stopOf(monitor, atUs);
	if (monitor === null || monitorStop !== null)
		return obstacle("db.noMonitor", "no primary, and no monitor to promote one", `the monitor is ${monitorStop}`);
	const settings = settingsOf(now, { node: monitor, service: monitorService }, readMonitorConfig);
	const { promote, acrossRegions, timeoutUs } = settings;
	const reached = servers.filter((name) => silenceOf(now, monitor, name) === null);
	const lack = "no primary, and no replica that the monitor can promote";
	if (reached.length === 0) return obstacle("db.noCandidate", lack, "the other servers are out of its reach");
	const candidates = reached.filter((name) => promote !== "in-sync" || inSync.includes(name));
	if (candidates.length === 0) return obstacle("db.noCandidate", lack, "no replica that answers is in sync");
	const regionOf = (server: string): number | undefined => now.plan.nodes.find(({ name }) => name === server)?.region;
	if (!acrossRegions && candidates.every((name) => regionOf(name) !== regionOf(layout.firstPrimaryOf(shard))))
		return obstacle("db.noCandidate", lack, "it may not promote one in another region");
	const wait = `the monitor waits ${formatAccountDuration(timeoutUs)} before it promotes a replica`;
	return obstacle("db.noPrimary", "no primary", wait);
}

/** For a client that reaches none of the shard's primaries. */
export function whyOutOfReach(now: Situation, shard: string, node: string): Obstacle | null {
	const { monitor } = now.layout;
	const primaries = primariesOf(now, shard);
	const [primary] = primaries.toSorted((a, b) => (now.roles.get(b)?.epoch ?? 0) - (now.roles.get(a)?.epoch ?? 0));
	if (primary === undefined || primaries.some((name) => silenceOf(now, node, name) === null)) return null;
	const own = { code: "db.outOfReach", node, subject: node, lack: `no connection to the primary ${primary}` };
	if (now.layout.serversOf(shard).length === 1)
		return { ...own, detail: "the database has no other server for this data" };
	if (monitor === null || now.log.stopOf(monitor, now.atUs) !== null)
		return { ...own, detail: "no monitor is running that could promote a replica" };
	const isWatched = silenceOf(now, monitor, primary) === null;
	return {
		...own,
		detail: isWatched ? "the monitor still reaches it, so there is no failover" : "the monitor has not replaced it yet",
	};
}

/** Why a primary cannot acknowledge a write. */
export function whyWaiting(now: Situation, node: string): Obstacle | null {
	const { monitor } = now.layout;
	const { acknowledge, shard, replicaTimeoutUs } = settingsOf(now, { node, service: serverService }, readServerConfig);
	const replicas = now.layout.serversOf(shard).filter((name) => name !== node);
	const silent = replicas.filter((name) => silenceOf(now, node, name) !== null);
	const awaited = silent.filter((name) => acknowledge !== "in-sync" || now.roles.get(node)?.inSync.includes(name));
	const [first] = awaited;
	if (first === undefined || acknowledge === "primary") return null;
	const cause = (name: string): string => {
		const stop = now.log.stopOf(name, now.atUs);
		return stop === null ? `it cannot reach ${name}` : `${name} is ${stop}`;
	};
	const common = { node, subject: node, awaited, lack: "to wait for a replica" };
	if (acknowledge === "one-replica") {
		const detail = "one replica must confirm each write, and none can answer";
		return silent.length < replicas.length ? null : { ...common, code: "db.noConfirmation", detail };
	}
	if (monitor !== null && silenceOf(now, node, monitor) === null) {
		const detail = `${cause(first)}, and a silent replica stays in the in-sync set for ${formatAccountDuration(replicaTimeoutUs)}`;
		return { ...common, code: "db.awaitsReplica", detail };
	}
	const detail = `${cause(first)}, and ${monitor === null ? "there is no monitor" : cause(monitor)}`;
	const lack = "to wait for a replica that only the monitor can remove from the in-sync set";
	return { ...common, code: "db.cannotRemove", lack, detail };
}

export function hasReplicas(plan: Plan): boolean {
	const layout = layoutOf(plan);
	return layout.shards.some((shard) => layout.serversOf(shard).length > 1);
}
