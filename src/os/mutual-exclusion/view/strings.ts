/** UI strings for the mutual exclusion view. */
import { pluralise } from "../../../shared/plural.ts";

export const mutexStrings = {
	title: "Mutual exclusion",
	description: "Only one node at a time may be in the critical section. The others wait.",
	algorithms: {
		central: "a coordinator decides",
		"token-ring": "the node with the token may enter",
		"ricart-agrawala": "all nodes must agree",
		maekawa: "a quorum must agree",
	} as { readonly [algorithm: string]: string },
	inside: (name: string) => `${name} is inside`,
	multipleInside: (names: readonly string[]) => `${names.join(" and ")} are inside at the same time`,
	empty: "No node is inside",
	queue: "Waiting, longest first",
	emptyQueue: "no node waits",
	down: (name: string) => `${name} is down and will not answer`,
	messages: "Messages per entry, on average",
	formulas: { central: "3", "token-ring": "1 to ∞", "ricart-agrawala": "2(N − 1)", maekawa: "3√N to 5√N" } as {
		readonly [algorithm: string]: string;
	},
	entries: (count: number) => `${pluralise(count, "entry", "entries")} so far`,
} as const;

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const mutexCaptionStrings = {
	inside: "in critical section",
	blocked: "every running node waits for the critical section",
	violated: (count: number) => `${count} nodes are in the critical section`,
} as const;

export const mutexShelfStrings = {
	noun: ["request", "requests"],
	turnNoun: ["turn", "turns"],
	turns: "The shared lock",
	lockNote: (isTaken: boolean, waiting: number) =>
		`${isTaken ? "in use" : "free"}${waiting > 0 ? `; ${pluralise(waiting, "node waits", "nodes wait")}` : ""}`,
	legend: {
		held: "has its permission",
		pending: "not yet",
		missing: "cannot answer",
		stuck: "waits for",
		moved: "had the lock",
		new: "has the lock",
		bad: "has the lock, but not alone",
	},
	consents: {
		given: (name: string) => `${name} has agreed`,
		refused: (name: string) => `${name} voted for another node`,
		"asked-back": (name: string) => `${name} asks for its vote back, because another node asked earlier`,
		"given-back": (name: string) => `${name} has its vote back and will vote again later`,
		none: (name: string) => `${name} has not answered`,
	},
	waitsFor: (from: string, to: string) => `${from} waits for ${to}, which cannot answer`,
	waited: "Waiting time",
	entries: "Entries",
	lastMessages: "Messages for the last entry",
} as const;
