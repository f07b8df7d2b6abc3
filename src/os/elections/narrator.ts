/** Tells who wins each election, and who accepts the winner. Pure. */
import type { Narrator } from "../../shared/overview/narration.ts";
import { who } from "../../shared/overview/turning-point.ts";
import { usPerSecond } from "../../shared/units.ts";
import { serviceName } from "./elections.ts";
import { electionSettled, electionWon } from "./fact-names.ts";

export const electionsNarrator: Narrator = {
	services: [serviceName],
	start(run) {
		/** The leader that each node accepted last. */
		const leaders = new Map<number, number>();
		run.onEvent("nodeCrashed", (_event, { node }) => leaders.delete(node));
		run.onFact(electionWon, (round, { node }) => {
			const previous = leaders.get(node) ?? node;
			run.tell({
				topic: "elections",
				tone: previous === node ? "progress" : "recovery",
				importance: "major",
				text: `${who} ${leaders.get(node) === node ? "was elected again" : "became the leader"}`,
				pluralText: `${who} each won an election`,
				commonText: "a node won an election",
				detail: ` in round ${round}${previous === node ? "" : `, in place of ${run.nameOf(previous)}`}`,
				label: `${who} leads`,
				isStatus: true,
			});
			leaders.set(node, node);
		});
		run.onFact(electionSettled, ({ leader: name }, { node }) => {
			const leader = run.nodeOf(name);
			if (leader < 0 || leaders.get(node) === leader) return;
			leaders.set(node, leader);
			if (leader === node) return;
			run.tell({
				topic: "acceptances of a leader",
				tone: "progress",
				importance: "minor",
				text: `${who} accepted ${name} as the leader`,
				commonText: "a node accepted a leader",
				label: `${name} accepted`,
				togetherUs: usPerSecond,
			});
		});
	},
};
