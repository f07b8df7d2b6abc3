/**
 * Derives node roles from the fact table: which nodes claim to be leader, and how many nodes suspect each node or consider it dead.
 * Pure.
 */
import type { FactName } from "../fact.ts";
import type { Plan } from "../plan.ts";
import type { FactEntry } from "./latest-facts.ts";
import type { ProjectionSnapshot } from "./snapshot.ts";

/** The facts that carry role information. Services declare them in `src/os/standing.ts`. */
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
	readonly suspectedBy: ReadonlyMap<number, number>;
}

export const noNodeRoles: NodeRoles = { leaders: new Set(), suspectedBy: new Map() };

type IsRunning = (node: number) => boolean;

export class NodeRoleResolver {
	readonly #elected: ReadonlySet<string>;
	readonly #roles: ReadonlySet<string>;
	readonly #opinions: ReadonlySet<string>;

	constructor({ elected, roles, opinions }: RoleFacts) {
		this.#elected = new Set(elected);
		this.#roles = new Set(roles);
		this.#opinions = new Set(opinions);
	}

	/** Indices of the fact names to query. */
	namesIn(plan: Plan): readonly number[] {
		return indexesOf(plan, (name) => this.#isLeadershipFact(name) || this.#opinions.has(name));
	}

	/** Whether any service of this lab publishes leadership. */
	hasLeaders(plan: Plan): boolean {
		return indexesOf(plan, (name) => this.#isLeadershipFact(name)).length > 0;
	}

	resolve(plan: Plan, entries: readonly FactEntry[], nodes: ProjectionSnapshot["nodes"]): NodeRoles {
		const isRunning: IsRunning = (node) => nodes[node]?.status === "up" || nodes[node]?.status === "paused";
		const entriesNamed = (names: ReadonlySet<string>): readonly FactEntry[] => entries.filter(({ name }) => names.has(plan.names[name] ?? ""));
		return {
			leaders: leadersOf({ roles: entriesNamed(this.#roles), elected: entriesNamed(this.#elected) }, isRunning),
			suspectedBy: suspicionsOf(plan, entriesNamed(this.#opinions), isRunning),
		};
	}

	/** What a fact says about its node's leadership; null if nothing. */
	leadershipIn(name: string, value: FactEntry["value"]): "elected" | "leads" | "follows" | null {
		if (this.#elected.has(name)) return "elected";
		if (!this.#roles.has(name)) return null;
		return fieldOf(value, "role") === "leader" ? "leads" : "follows";
	}

	#isLeadershipFact(name: string): boolean {
		return this.#elected.has(name) || this.#roles.has(name);
	}
}

function indexesOf({ names }: Plan, isWanted: (name: string) => boolean): readonly number[] {
	return names.flatMap((name, index) => (isWanted(name) ? [index] : []));
}

function leadersOf(
	{ roles, elected }: { readonly roles: readonly FactEntry[]; readonly elected: readonly FactEntry[] },
	isRunning: IsRunning,
): ReadonlySet<number> {
	if (roles.length > 0) return new Set(roles.filter(({ value, node }) => fieldOf(value, "role") === "leader" && isRunning(node)).map(({ node }) => node));
	const latest = elected.toSorted((a, b) => b.index - a.index)[0];
	return new Set(latest !== undefined && isRunning(latest.node) ? [latest.node] : []);
}

/** Ignores the opinions of nodes that are not running. */
function suspicionsOf(plan: Plan, opinions: readonly FactEntry[], isRunning: IsRunning): ReadonlyMap<number, number> {
	const indexes = new Map(plan.nodes.map(({ name }, index) => [name, index]));
	const counts = new Map<number, number>();
	for (const entry of opinions) {
		if (!isRunning(entry.node)) continue;
		const state = fieldOf(entry.value, "state");
		const peer = indexes.get(entry.key);
		if (peer === undefined || peer === entry.node || (state !== "suspected" && state !== "dead")) continue;
		counts.set(peer, (counts.get(peer) ?? 0) + 1);
	}
	return counts;
}

function fieldOf(value: FactEntry["value"], name: string): unknown {
	return typeof value === "object" && value !== null ? (value as { readonly [name: string]: unknown })[name] : undefined;
}
