/**
 * Derives node roles from the fact table: which nodes claim to be leader, and how many nodes suspect each node or
 * consider it dead. Pure.
 */

import type { ProjectionSnapshot } from "../events/snapshot.ts";
import type { FactName } from "../fact.ts";
import type { Plan } from "../plan/plan.ts";
import type { FactEntry } from "./latest-facts.ts";

/** The names of the facts that determine node roles. Services declare them in `src/os/role-facts.ts`. */
export interface RoleFacts {
	/** Published by the winner of an election; the latest one counts. */
	readonly elected: readonly FactName[];
	/** A node's own role; it leads while the role is `leader`. */
	readonly roles: readonly FactName<{ readonly role: string }>[];
	/** A node's view of the peer whose name is the key. */
	readonly opinions: readonly FactName<{ readonly key: string; readonly state: "alive" | "suspected" | "dead" }>[];
}

export interface NodeRoles {
	readonly leaders: ReadonlySet<number>;
	/** For each node, the number of nodes that suspect it or consider it dead. */
	readonly suspicionCounts: ReadonlyMap<number, number>;
}

export const noNodeRoles: NodeRoles = { leaders: new Set(), suspicionCounts: new Map() };

type IsRunning = (node: number) => boolean;

export class NodeRoleResolver {
	readonly #electedNames: ReadonlySet<string>;
	readonly #roleNames: ReadonlySet<string>;
	readonly #peerStateNames: ReadonlySet<string>;

	constructor({ elected, roles, opinions }: RoleFacts) {
		this.#electedNames = new Set(elected);
		this.#roleNames = new Set(roles);
		this.#peerStateNames = new Set(opinions);
	}

	/** The indices, in the plan's names, of the facts that `resolve` needs. */
	factNameIndexes(plan: Plan): readonly number[] {
		return findNameIndexes(plan, (name) => this.#isLeadershipFact(name) || this.#peerStateNames.has(name));
	}

	/** Whether any service of this lab publishes leadership. */
	publishesLeadership(plan: Plan): boolean {
		return findNameIndexes(plan, (name) => this.#isLeadershipFact(name)).length > 0;
	}

	resolve(plan: Plan, entries: readonly FactEntry[], nodes: ProjectionSnapshot["nodes"]): NodeRoles {
		const isRunning: IsRunning = (node) => nodes[node]?.status === "up" || nodes[node]?.status === "paused";
		const entriesNamed = (names: ReadonlySet<string>): readonly FactEntry[] =>
			entries.filter(({ name }) => names.has(plan.names[name] ?? ""));
		return {
			leaders: findLeaders(
				{ roles: entriesNamed(this.#roleNames), elected: entriesNamed(this.#electedNames) },
				isRunning,
			),
			suspicionCounts: countSuspicions(plan, entriesNamed(this.#peerStateNames), isRunning),
		};
	}

	/** Classifies a fact as an election win, a leader's role or another role; null if it is unrelated to leadership. */
	classifyLeadership(name: string, value: FactEntry["value"]): "elected" | "leads" | "follows" | null {
		if (this.#electedNames.has(name)) return "elected";
		if (!this.#roleNames.has(name)) return null;
		return readField(value, "role") === "leader" ? "leads" : "follows";
	}

	#isLeadershipFact(name: string): boolean {
		return this.#electedNames.has(name) || this.#roleNames.has(name);
	}
}

function findNameIndexes({ names }: Plan, matches: (name: string) => boolean): readonly number[] {
	return names.flatMap((name, index) => (matches(name) ? [index] : []));
}

function findLeaders(
	{ roles, elected }: { readonly roles: readonly FactEntry[]; readonly elected: readonly FactEntry[] },
	isRunning: IsRunning,
): ReadonlySet<number> {
	if (roles.length > 0)
		return new Set(
			roles
				.filter(({ value, node }) => readField(value, "role") === "leader" && isRunning(node))
				.map(({ node }) => node),
		);
	const latest = elected.toSorted((a, b) => b.index - a.index)[0];
	return new Set(latest !== undefined && isRunning(latest.node) ? [latest.node] : []);
}

/** Counts the running nodes that suspect each node or consider it dead. */
function countSuspicions(
	plan: Plan,
	peerStates: readonly FactEntry[],
	isRunning: IsRunning,
): ReadonlyMap<number, number> {
	const nodeIndexByName = new Map(plan.nodes.map(({ name }, index) => [name, index]));
	const counts = new Map<number, number>();
	for (const entry of peerStates) {
		if (!isRunning(entry.node)) continue;
		const state = readField(entry.value, "state");
		const peer = nodeIndexByName.get(entry.key);
		if (peer === undefined || peer === entry.node || (state !== "suspected" && state !== "dead")) continue;
		counts.set(peer, (counts.get(peer) ?? 0) + 1);
	}
	return counts;
}

function readField(value: FactEntry["value"], name: string): unknown {
	return typeof value === "object" && value !== null
		? (value as { readonly [name: string]: unknown })[name]
		: undefined;
}
