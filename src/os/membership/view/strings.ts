/** UI strings for the captions and shelves of membership. */

import { pluralise } from "../../../shared/plural.ts";
import type { PeerState } from "./model.ts";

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
