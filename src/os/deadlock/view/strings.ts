/** UI strings for the captions and shelves of deadlock detection. */

import { pluralise } from "../../../shared/plural.ts";
import type { DetectedCycle } from "./model.ts";

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const deadlockCaptionStrings = {
	inCycle: "waits in a cycle",
	usesLocks: "takes locks",
	cycle: "deadlock",
	waitsFor: (name: string) => `waits for ${name}`,
	waiting: "waits for a lock",
	holds: (count: number) => `holds ${pluralise(count, "lock")}`,
	deadlocked: (count: number) => `${count} nodes wait for each other`,
	stranded: (count: number) => `${pluralise(count, "node waits", "nodes wait")} for a node that is not up`,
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
	lastDetection: "Last detection",
	detection: (time: string, { length, probeCount, expectedProbes }: DetectedCycle) =>
		length === 0
			? `only a timeout, at ${time}`
			: `a cycle of ${length} nodes at ${time}, with ${pluralise(probeCount, "probe")} (${expectedProbes} expected)`,
	waited: "Waiting time",
} as const;
