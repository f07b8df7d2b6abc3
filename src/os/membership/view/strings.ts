/** UI strings for the membership view. */

import { pluralise } from "../../../shared/plural.ts";
import type { PeerState } from "./model.ts";

export const membershipStrings = {
	title: "Membership",
	description: "Each row shows what one node thinks of the others. The first row is the truth.",
	matrix: "State of each node, as other nodes see it",
	observerColumn: "seen by",
	actualStatus: "truth",
	self: "itself",
	states: { alive: "alive", suspected: "suspected", dead: "dead" } as { readonly [state: string]: string },
	cellLabel: (observer: string, subject: string, state: string, startCount: number, incarnation: number) =>
		`${observer} considers ${subject} ${state}${startCount > 0 ? `; last heard of: start ${startCount}, incarnation ${incarnation}` : "; never heard of it"}`,
	falsePositive: (text: string) => `${text}; it is up`,
	allAlive: "All running nodes consider each other alive",
	tooFew: "Fewer than two nodes are running",
	suspected: (count: number) => pluralise(count, "suspicion"),
	falselyDead: (names: readonly string[]) => `Considered dead, but up: ${names.join(", ")}`,
	undetected: (name: string, observerCount: number) =>
		`${name} is down, but ${observerCount === 1 ? "1 node considers" : `${observerCount} nodes consider`} it alive`,
	legend: { alive: "alive", suspected: "suspected", dead: "considered dead", falsePositive: "considered dead, but up" },
} as const;

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const membershipCaptionStrings = {
	falselyDead: (names: readonly string[]) =>
		`${names.length === 1 ? `${names[0]} is` : `${names.length} nodes are`} up, but considered dead`,
	undetected: (name: string, count: number) =>
		`${pluralise(count, "node has", "nodes have")} not noticed ${name}’s crash`,
	suspicions: (count: number) => `the nodes have ${pluralise(count, "suspicion")}`,
	calm: "no running node is suspected",
} as const;

export const membershipShelfStrings = {
	noun: ["other node", "other nodes"],
	legend: {
		alive: "node considered alive",
		suspected: "suspected",
		dead: "considered dead",
		falselyDead: "wrongly considered dead",
	},
	describe(subject: string, { state, startCount, incarnation }: PeerState): string {
		const opinion = state === "suspected" ? `suspects ${subject}` : `considers ${subject} ${state}`;
		return `${opinion} (${startCount > 0 ? `start ${startCount}, incarnation ${incarnation}` : "never heard from"})`;
	},
} as const;
