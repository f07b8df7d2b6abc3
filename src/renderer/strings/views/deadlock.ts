/** UI strings for the deadlock view. */
import { plural } from "../words.ts";

export const deadlockStrings = {
	title: "Deadlock",
	description: "Arrows lead from waiting nodes to lock holders. A cycle is a deadlock.",
	cycle: (names: readonly string[]) => `Deadlock: ${[...names, names[0] ?? ""].join(" → ")}`,
	noCycle: "No deadlock",
	waiting: (count: number) => `${plural(count, "node")} waiting`,
	graph: "Wait-for graph",
	graphText: (edges: readonly string[]) => (edges.length === 0 ? "No node waits" : edges.join("; ")),
	edge: (from: string, to: string) => `${from} waits for ${to}`,
	members: "Locks of each node",
	node: "Node",
	columns: { holds: "holds", wants: "requests", held: "held by", state: "state" },
	free: "none: grant in transit",
	runs: "running",
	waits: (duration: string) => `waiting ${duration}`,
	stuck: (duration: string) => `deadlocked ${duration}`,
	found: "Detected deadlocks",
	foundCount: (count: number) => `${count} in total`,
	by: "Detected by",
	foundColumns: { length: "nodes", probes: "probe messages", expected: "expected", at: "time" },
	timeoutOnly: "none: only a timeout",
	nothingFound: "None yet",
} as const;
