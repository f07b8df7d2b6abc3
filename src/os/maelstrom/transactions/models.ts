/**
 * The consistency models of the transaction checker, under the names that Maelstrom's `--consistency-models` accepts.
 * Pure.
 *
 * @source Adya, Weak Consistency (1999); Cerone and Gotsman, Analysing Snapshot Isolation (2016)
 */

/** From the weakest to the strongest. Each level forbids the cycles of the levels before it. */
export const isolationLevels = ["uncommitted", "committed", "snapshot", "serial"] as const;
export type Isolation = (typeof isolationLevels)[number];

/** The order in time that transactions must keep: none, that of each client, or that of all clients. */
export const orderings = ["none", "process", "realtime"] as const;
export type Ordering = (typeof orderings)[number];

export interface ModelRule {
	readonly isolation: Isolation;
	readonly ordering: Ordering;
}

export const modelRules = {
	"read-uncommitted": { isolation: "uncommitted", ordering: "none" },
	"read-committed": { isolation: "committed", ordering: "none" },
	// It differs from serializability only in reads by predicate, which the workloads do not have.
	"repeatable-read": { isolation: "serial", ordering: "none" },
	"snapshot-isolation": { isolation: "snapshot", ordering: "none" },
	serializable: { isolation: "serial", ordering: "none" },
	"strong-session-read-uncommitted": { isolation: "uncommitted", ordering: "process" },
	"strong-session-read-committed": { isolation: "committed", ordering: "process" },
	"strong-session-snapshot-isolation": { isolation: "snapshot", ordering: "process" },
	"strong-session-serializable": { isolation: "serial", ordering: "process" },
	"strong-read-uncommitted": { isolation: "uncommitted", ordering: "realtime" },
	"strong-read-committed": { isolation: "committed", ordering: "realtime" },
	"strong-snapshot-isolation": { isolation: "snapshot", ordering: "realtime" },
	"strict-serializable": { isolation: "serial", ordering: "realtime" },
} as const satisfies { readonly [name: string]: ModelRule };

export type ConsistencyModel = keyof typeof modelRules;
export const consistencyModels = Object.keys(modelRules) as readonly ConsistencyModel[];
export const defaultConsistencyModel: ConsistencyModel = "strict-serializable";

const aliases: ReadonlyMap<string, ConsistencyModel> = new Map([
	["conflict-serializable", "serializable"],
	["strong-serializable", "strict-serializable"],
	["PL-1", "read-uncommitted"],
	["PL-2", "read-committed"],
	["PL-2.99", "repeatable-read"],
	["PL-SI", "snapshot-isolation"],
	["PL-3", "serializable"],
	["PL-SS", "strict-serializable"],
	["strong-session-PL-1", "strong-session-read-uncommitted"],
	["strong-session-PL-2", "strong-session-read-committed"],
	["strong-PL-1", "strong-read-uncommitted"],
	["strong-PL-2", "strong-read-committed"],
]);

/** Maelstrom accepts these too. Checking a weaker model instead would pass programs that break them. */
const uncheckedModels: readonly string[] = [
	"1SR",
	"PL-2+",
	"PL-2L",
	"PL-3U",
	"PL-CS",
	"PL-FCV",
	"PL-MSR",
	"PRAM",
	"causal",
	"causal-cerone",
	"consistent-view",
	"cursor-stability",
	"forward-consistent-view",
	"linearizable",
	"monotonic-atomic-view",
	"monotonic-reads",
	"monotonic-snapshot-read",
	"monotonic-view",
	"monotonic-writes",
	"parallel-snapshot-isolation",
	"prefix",
	"read-atomic",
	"read-your-writes",
	"sequential",
	"session-serializable",
	"update-atomic",
	"update-serializable",
	"view-serializable",
	"writes-follow-reads",
];

/** @returns the model with this name or alias, or null if the checker has none */
export function findConsistencyModel(name: string): ConsistencyModel | null {
	return consistencyModels.find((model) => model === name) ?? aliases.get(name) ?? null;
}

/** Explains why `findConsistencyModel` found no model, in whole sentences. */
export function modelRefusal(name: string): string {
	const reason = uncheckedModels.includes(name)
		? `Quorate cannot check the consistency model "${name}".`
		: `There is no consistency model "${name}".`;
	return `${reason} Choose from ${consistencyModels.join(", ")}.`;
}

/** Whether a transaction reads from one state, so that a write which it misses must come after that state. */
export const forbidsMissedWrites = ({ isolation }: ModelRule): boolean =>
	isolation === "snapshot" || isolation === "serial";
