/** UI strings for the deadlock view. */
import { pluralise } from "../../../shared/plural.ts";

export const deadlockStrings = {
	title: "Deadlock",
	description: "Arrows lead from waiting nodes to lock holders. A cycle is a deadlock.",
	cycle: (names: readonly string[]) => `Deadlock: ${[...names, names[0] ?? ""].join(" → ")}`,
	noCycle: "No deadlock",
	stranded: (count: number) => `${pluralise(count, "node waits", "nodes wait")} for a node that is not up`,
	waitingCount: (count: number) => `${pluralise(count, "node")} waiting`,
	graph: "Wait-for graph",
	graphText: (edges: readonly string[]) => (edges.length === 0 ? "No node waits" : edges.join("; ")),
	edge: (from: string, to: string) => `${from} waits for ${to}`,
	locksTitle: "Locks of each node",
	node: "Node",
	columns: { heldLocks: "holds", requestedLock: "requests", holder: "held by", state: "state" },
	noHolder: {
		granted: "itself: grant not received",
		stopped: (owner: string) => `none: ${owner} is not up`,
		free: "none",
	},
	running: "running",
	waitingFor: (duration: string) => `waiting ${duration}`,
	deadlockedFor: (duration: string) => `deadlocked ${duration}`,
	detectionsTitle: "Detected deadlocks",
	detectionCount: (count: number) => `${count} in total`,
	detectedBy: "Detected by",
	detectionColumns: { length: "nodes", probes: "probe messages", expected: "expected", at: "time" },
	timeoutOnly: "none: only a timeout",
	noDetections: "None yet",
} as const;

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const deadlockCaptionStrings = {
	waitsFor: (name: string) => `waits for ${name}`,
	waiting: "waits for a lock",
	holds: (count: number) => `holds ${pluralise(count, "lock")}`,
	deadlocked: (count: number) => `${count} nodes wait for each other`,
	recent: "a deadlock has just formed",
	none: "there is no deadlock",
} as const;

export const deadlockShelfStrings = {
	noun: ["lock", "locks"],
	legend: {
		held: "holds this lock",
		needed: "needs this lock",
		wait: "waits for",
		cycle: "waits in a cycle",
		stopped: "waits for a stopped node",
	},
	holds: (lock: string, owner: string) => `holds lock ${lock}, which ${owner} manages`,
	needs: (lock: string, owner: string) => `needs lock ${lock}, which ${owner} manages`,
	waitsFor: (from: string, to: string) => `${from} waits for ${to}`,
	waited: "Waiting time",
} as const;
