/** Captions for elections: the leader that each node follows. Pure. */
import { lessonElectionStrings as labels } from "../../../strings/views/lesson-drawings.ts";
import { electionFacts, electorsOf } from "../../../views/elections/model.ts";
import type { SaidLine, SaidSource } from "../said-types.ts";

export const electionsSaid: SaidSource = {
	facts: electionFacts,
	read(props) {
		const electors = electorsOf(props).filter(({ isThere, index }) => isThere && index >= 0);
		const leaders = new Set(electors.flatMap(({ node, leads }) => (leads ? [node] : [])));
		return {
			leaders,
			lines: new Map(
				electors.map(({ node, leader, leads, isElecting }): [number, SaidLine] => {
					if (isElecting || leader === "") return [node, { text: labels.electing, tone: "plain" }];
					return [node, leads ? { text: labels.leads, tone: leaders.size > 1 ? "bad" : "good" } : { text: labels.follows(leader), tone: "plain" }];
				}),
			),
		};
	},
};
