/** The workers, pools and breakers of a lab's web servers, and the worst of their problems. Pure. */
import type { PlainValue } from "../../../shared/codec.ts";
import type { FactValue } from "../../../shared/fact.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { latestByNode, listMembers, type Member, selectMemoryFacts } from "../../../shared/view/members.ts";
import type { LabCondition } from "../../../shared/view/select-for-plan.ts";
import { readNames, readString } from "../../../shared/view/values.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { databaseDependency, dependencyChanged, queueChanged, workersChanged } from "../fact-names.ts";

export const webService = "web-server";
export const callFactNames = [workersChanged, dependencyChanged, queueChanged];

/** More servers of one group are drawn as their sum. */
const separateServersMax = 3;

export type BreakerState = NonNullable<FactValue<typeof dependencyChanged>["breaker"]>;

/** A server without dependencies publishes only its queue, and has 0 `workers` here. */
export interface Server extends Member, FactValue<typeof workersChanged> {
	/** Empty if it has published nothing since its start. */
	readonly events: readonly number[];
	/** In the order of the calls. */
	readonly dependencies: readonly Dependency[];
}

export interface Dependency extends Omit<FactValue<typeof dependencyChanged>, "breaker"> {
	/** One for each server that has one. */
	readonly breakers: readonly BreakerState[];
	readonly events: readonly number[];
}

/** One server, or the sum of a large group. */
export interface Row extends Omit<Server, keyof Member> {
	readonly members: readonly [Member, ...Member[]];
}

/** The worst first. */
const problemKinds = ["workers", "open", "half-open", "pool"] as const;

export interface Problem {
	readonly kind: (typeof problemKinds)[number];
	/** The dependency; empty for the workers. */
	readonly key: string;
	/** The names of all servers that have the problem. */
	readonly servers: readonly string[];
}

export const configOf = (node: Plan["nodes"][number] | undefined): PlainValue =>
	node?.services.find(({ service }) => service === webService)?.config ?? null;

export function listDependencyKeys(config: PlainValue): readonly string[] {
	const database = readString(config, "database", "none") === "none" ? [] : [databaseDependency];
	const required = [...readNames(config, "calls"), ...database, ...readNames(config, "queue")];
	return [...new Set([...required, ...readNames(config, "optionalCalls")])];
}

const callsServices = (config: PlainValue): boolean =>
	readNames(config, "calls").length + readNames(config, "optionalCalls").length > 0;

const hasDependencies = ({ nodes }: Plan): boolean =>
	nodes.some((node) => listDependencyKeys(configOf(node)).length > 0);

/** Unless a server calls a service, a lab with one of these is about the cache, the queue or a failover. */
const otherSubjects = ["cache", "queue", "db-monitor"];

const hasOtherSubject = ({ nodes }: Plan): boolean =>
	nodes.some(({ services }) => services.some(({ service }) => otherSubjects.includes(service)));

export const labsWithCalls: Required<LabCondition> = {
	isSubjectOf: (plan) =>
		plan.nodes.map(configOf).some(callsServices) || (hasDependencies(plan) && !hasOtherSubject(plan)),
	isExtraIn: hasDependencies,
};

/** The web servers that have dependencies or publish their queue. A crash erases all numbers of a server. */
export function readServers(props: CaptionProps): readonly Server[] {
	const workers = latestByNode(selectMemoryFacts(props, workersChanged));
	const queues = latestByNode(selectMemoryFacts(props, queueChanged));
	const states = Map.groupBy(selectMemoryFacts(props, dependencyChanged), ({ node }) => node);
	return listMembers(props, webService).flatMap((member) => {
		const config = configOf(props.plan.nodes[member.node]);
		const keys = listDependencyKeys(config);
		if (keys.length === 0 && readString(config, "publish") !== "on") return [];
		const dependencies = keys
			.flatMap((key) => states.get(member.node)?.find(({ value }) => value.key === key) ?? [])
			.map(({ index, value: { breaker, ...counts } }) => ({
				...counts,
				breakers: breaker === null ? [] : [breaker],
				events: [index],
			}));
		const fact = workers.get(member.node) ?? queues.get(member.node);
		const events = fact === undefined ? [] : [fact.index];
		return [{ ...member, workers: 0, working: 0, waiting: 0, ...fact?.value, events, dependencies }];
	});
}

function sum<Field extends string>(items: readonly Readonly<Record<Field, number>>[], field: Field): number {
	return items.reduce((total, item) => total + item[field], 0);
}

function sumDependencies(key: string, parts: readonly Dependency[]): Dependency {
	return {
		key,
		pool: parts.some(({ pool }) => pool === 0) ? 0 : sum(parts, "pool"),
		busy: sum(parts, "busy"),
		waiting: sum(parts, "waiting"),
		calls: sum(parts, "calls"),
		attempts: sum(parts, "attempts"),
		failed: sum(parts, "failed"),
		refused: sum(parts, "refused"),
		breakers: parts.flatMap(({ breakers }) => breakers),
		events: parts.flatMap(({ events }) => events),
	};
}

function sumServers(members: readonly [Server, ...Server[]]): Row {
	const all = members.flatMap(({ dependencies }) => dependencies);
	return {
		members,
		workers: sum(members, "workers"),
		working: sum(members, "working"),
		waiting: sum(members, "waiting"),
		events: members.flatMap(({ events }) => events),
		dependencies: [...Map.groupBy(all, ({ key }) => key)].map(([key, parts]) => sumDependencies(key, parts)),
	};
}

/** Servers belong to one group if their names differ only in a number. */
export function listRows(servers: readonly Server[]): readonly Row[] {
	const groups = Map.groupBy(servers, ({ name }) => name.replaceAll(/\d+/g, "#"));
	return [...groups.values()].flatMap((group) =>
		group.length > separateServersMax
			? [sumServers(group as [Server, ...Server[]])]
			: group.map((server) => sumServers([server])),
	);
}

export const isPoolFull = ({ pool, busy }: Dependency): boolean => pool > 0 && busy >= pool;

function listKeysWith(kind: Problem["kind"], { workers, waiting, dependencies }: Server): readonly string[] {
	if (kind === "workers") return workers > 0 && waiting > 0 ? [""] : [];
	const affected = dependencies.filter((one) => (kind === "pool" ? isPoolFull(one) : one.breakers.includes(kind)));
	return affected.map(({ key }) => key);
}

export function findWorstProblem(servers: readonly Server[]): Problem | null {
	for (const kind of problemKinds) {
		const [key] = servers.flatMap((server) => listKeysWith(kind, server));
		if (key === undefined) continue;
		const affected = servers.filter((server) => listKeysWith(kind, server).includes(key));
		return { kind, key, servers: affected.map(({ name }) => name) };
	}
	return null;
}
