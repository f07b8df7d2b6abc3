/** UI strings for the atomic commit view. */

import { pluralise } from "../../../shared/plural.ts";

export const commitStrings = {
	title: "Commit",
	description: "All nodes must commit a transaction, or all must abort it.",
	protocols: { "two-phase": "two-phase commit", "three-phase": "three-phase commit", paxos: "Paxos Commit" } as {
		readonly [protocol: string]: string;
	},
	blocked: (count: number, duration: string, reason: string) =>
		`${pluralise(count, "vote")} blocked: ${reason}. No decision for ${duration}`,
	/** By the status of the coordinator. */
	blockedReasons: {
		down: (name: string) => `${name} is down`,
		booting: (name: string) => `${name} is starting`,
		paused: (name: string) => `${name} is paused`,
		off: (name: string) => `${name} is off`,
		up: (name: string) => `cut off from ${name}`,
	},
	/** By the status of the member. */
	absences: {
		down: "is down",
		booting: "is starting",
		paused: "is paused",
		off: "is off",
		up: "is cut off from the coordinator",
	},
	absent: (name: string, absence: string, otherCount: number) =>
		`${name} ${absence}${otherCount === 0 ? "" : `, and ${pluralise(otherCount, "other node")} cannot take part either`}`,
	notAtomic: (numbers: readonly number[]) =>
		`Not atomic: some nodes committed ${numbers.map((number) => `T${number}`).join(", ")}, others aborted`,
	allAtomic: "All transactions are atomic so far",
	outcomeCounts: (committed: number, aborted: number) => `${committed} committed, ${aborted} aborted`,
	transactionId: (number: number) => `T${number}`,
	states: {
		none: "–",
		asking: "asks for votes",
		votedYes: "prepared",
		votedNo: "voted no",
		precommitted: "precommitted",
		commit: "committed",
		abort: "aborted",
	},
	inDoubt: (state: string, duration: string) => `${state}, no decision for ${duration}`,
	blockedState: "blocked",
	messages: (number: number) => `Messages of T${number}`,
	formulas: { "two-phase": "4 (N − 1)", "three-phase": "6 (N − 1)", paxos: "N (F+3) − 2 + N − 1" } as {
		readonly [protocol: string]: string;
	},
} as const;

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const commitCaptionStrings = {
	recovering: "recovering",
	work: (isCoordinator: boolean) => (isCoordinator ? "coordinates transactions" : "votes on transactions"),
	state: (transaction: number, state: string) => `T${transaction}: ${state}`,
	blocked: (count: number) => `${pluralise(count, "vote is", "votes are")} blocked`,
	stopped: "no new transaction can start",
	notAtomic: (count: number) => `${pluralise(count, "transaction is", "transactions are")} not atomic`,
} as const;

export const commitShelfStrings = {
	noun: ["transaction", "transactions"],
	legend: {
		committed: "committed transaction",
		aborted: "aborted",
		torn: "aborted, but committed elsewhere",
		open: "not decided yet",
		blocked: "voted yes, coordinator silent",
		wait: "awaits the decision",
		stuck: "gets no decision",
	},
	waitsFor: (participant: string, coordinator: string) => `${participant} waits for the decision of ${coordinator}`,
} as const;
