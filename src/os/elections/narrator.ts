/** Tells who wins each election, and who accepts the winner. Pure. */

import type { Narrator } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { listText } from "../../shared/narration/turning-point-text.ts";
import { usPerSecond } from "../../shared/units.ts";
import { tellProblemAtEnd } from "../common/period-narration.ts";
import { electionSettled, electionWon } from "./fact-names.ts";

export const electionsNarrator: Narrator = {
	start(run) {
		/** The leader that each node accepted last. */
		const leaders = new Map<number, number>();
		run.onEvent("nodeCrashed", (_event, { node }) => leaders.delete(node));
		const leaderNames = (): string[] =>
			[...leaders].flatMap(([node, leader]) =>
				node === leader && run.faults.on(node, "paused") === null ? [run.nameOf(node)] : [],
			);
		run.watchReason(() => {
			const { length } = leaderNames();
			if (length === 1) return null;
			if (length === 0) return { text: "there is no leader", pastText: "there was no leader" };
			return {
				text: `${length} nodes consider themselves the leader`,
				pastText: `${length} nodes considered themselves the leader`,
			};
		});
		tellProblemAtEnd(run, () => {
			const names = leaderNames();
			if (names.length === 0) return { text: "no running node was the leader", label: "no leader" };
			return names.length === 1
				? null
				: { text: `${listText(names.sort())} each considered itself the leader`, label: "several leaders" };
		});
		run.onFact(electionWon, (round, { node }) => {
			const previous = leaders.get(node) ?? node;
			const isReplacement = previous !== node && run.faults.silencing(previous, { observer: node }) !== null;
			run.tell({
				topic: "elections",
				tone: isReplacement ? "recovery" : "progress",
				importance: "major",
				text: `${who} ${leaders.get(node) === node ? "was elected again" : "became the leader"}`,
				pluralText: `${who} each won an election`,
				commonText: "a node won an election",
				countedText: "elections were won",
				detail: ` in round ${round}${isReplacement ? `, while it could not reach ${run.nameOf(previous)}` : ""}`,
				label: `${who} leads`,
				isStatus: true,
			});
			leaders.set(node, node);
			run.checkReasons();
		});
		run.onFact(electionSettled, ({ leader: name }, { node }) => {
			const leader = run.nodeOf(name);
			if (leader < 0 || leaders.get(node) === leader) return;
			leaders.set(node, leader);
			run.checkReasons();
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
