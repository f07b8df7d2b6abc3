/** The workers, pools and breakers of a lab's web servers, and the worst of their problems. Pure. */

import type { FactValue } from "../../../shared/fact.ts";
import { latestByNode, listMembers, type Member, selectMemoryFacts } from "../../../shared/view/members.ts";
import { readString } from "../../../shared/view/values.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { dependencyChanged } from "../../common/fact-names.ts";
import { configOf, listDependencyKeys, webService } from "../../common/view/web-settings.ts";
import { queueChanged, workersChanged } from "../fact-names.ts";

export const callFactNames = [workersChanged, dependencyChanged, queueChanged];

export type BreakerState = NonNullable<FactValue<typeof dependencyChanged>["breaker"]>;

/** A server without dependencies publishes only its queue, and has 0 `workers` here. */
export interface Server extends Member, FactValue<typeof workersChanged> {
	/** Undefined if it has published nothing since its start. */
	readonly event: number | undefined;
	/** In the order of the calls. */
	readonly dependencies: readonly Dependency[];
}

export interface Dependency extends FactValue<typeof dependencyChanged> {
	readonly event: number;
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
			.map(({ index, value }) => ({ ...value, event: index }));
		const fact = workers.get(member.node) ?? queues.get(member.node);
		return [{ ...member, workers: 0, working: 0, waiting: 0, ...fact?.value, event: fact?.index, dependencies }];
	});
}

export const isPoolFull = ({ pool, busy }: Dependency): boolean => pool > 0 && busy >= pool;

function listKeysWith(kind: Problem["kind"], { workers, waiting, dependencies }: Server): readonly string[] {
	if (kind === "workers") return workers > 0 && waiting > 0 ? [""] : [];
	const affected = dependencies.filter((one) => (kind === "pool" ? isPoolFull(one) : one.breaker === kind));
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
