/** Captions for elections: the leader that each node follows. Pure. */

import type { Caption, CaptionProps, CaptionSource, Captions } from "../view.ts";
import { lessonElectionStrings as labels } from "./lesson-strings.ts";
import { electionFacts, readElectionMembers } from "./model.ts";

export function readForLesson(props: CaptionProps): Captions {
	const members = readElectionMembers(props).filter(({ isAlive, eventIndex }) => isAlive && eventIndex >= 0);
	const leaders = new Set(members.flatMap(({ node, isLeader }) => (isLeader ? [node] : [])));
	// A paused leader is drawn without its caption, so it does not make another leader look wrong.
	const hasRivals = members.filter(({ isLeader, status }) => isLeader && status === "up").length > 1;
	return {
		leaders,
		byNode: new Map(
			members.map(({ node, leader, isLeader, isElecting }): [number, Caption] => {
				if (isElecting || leader === "") return [node, { text: labels.electing, tone: "plain" }];
				return [
					node,
					isLeader
						? { text: labels.leader, tone: hasRivals ? "bad" : "good" }
						: { text: labels.follows(leader), tone: "plain" },
				];
			}),
		),
	};
}

export const captions: CaptionSource = {
	services: ["elections"],
	factNames: electionFacts,
	read: readForLesson,
	readForLesson,
};
