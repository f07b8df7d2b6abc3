/** Tells who enters the critical section, what an entry costs, and when two nodes are inside. Pure. */

import type { Narration, Narrator } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { listText } from "../../shared/narration/turning-point-text.ts";
import { pluralise } from "../../shared/plural.ts";
import { narrateRecoveries } from "../common/group/recovery-narration.ts";
import { PendingWork } from "../common/period-narration.ts";
import { entryWanted, sectionEntered, sectionLeft } from "./fact-names.ts";
import { serviceName } from "./mutual-exclusion.ts";

/** Under contention this is routine, so only the latest time is shown. If no entry follows it, the nodes are stuck. */
function narrateStandstills(run: Narration): void {
	const memberCount = run.nodesOf(serviceName).length;
	const waiting = new Set<number>();
	run.onEvent("nodeCrashed", (_event, { node }) => waiting.delete(node));
	run.onFact(sectionEntered, (_nothing, { node }) => waiting.delete(node));
	run.onFact(entryWanted, (_request, { node }) => {
		if (waiting.add(node).size < Math.max(2, memberCount)) return;
		run.tell({
			topic: "times when all nodes waited",
			tone: "progress",
			importance: "minor",
			text: `all ${memberCount} nodes were waiting, and none was in the critical section`,
			label: "all waiting",
			isRecurring: true,
		});
	});
}

function narrateWaits(run: Narration): void {
	const pending = new PendingWork(run, {
		predicate: "still waited for the critical section",
		subjectNoun: "nodes",
		label: "still waiting",
	});
	run.onFact(entryWanted, (_request, source) => pending.begin(source.node, source.name, source));
	run.onFact(sectionEntered, (_nothing, { node }) => pending.end(node));
	run.onEvent("nodeCrashed", (_event, { node }) => pending.end(node));
}

export const mutualExclusionNarrator: Narrator = {
	start(run) {
		narrateStandstills(run);
		narrateWaits(run);
		narrateRecoveries(run, serviceName);
		const inside = new Set<number>();
		let hasAsked = false;
		let hasLeft = false;
		run.onEvent("nodeCrashed", (_event, { node }) => {
			if (!inside.delete(node)) return;
			run.tell({
				topic: "crashes in the critical section",
				tone: "problem",
				text: `${who} was inside the critical section when it crashed`,
				label: "crashed inside",
			});
		});
		run.onFact(entryWanted, () => {
			if (hasAsked) return;
			hasAsked = true;
			run.tell({
				topic: "first requests",
				tone: "progress",
				importance: "minor",
				text: `${who} was the first to ask for the critical section`,
				label: "first request",
			});
		});
		run.onFact(sectionEntered, (_nothing, { node }) => {
			const others = [...inside];
			inside.add(node);
			run.tell({
				topic: "entries",
				tone: "progress",
				text: `${who} entered the critical section`,
				commonText: "a node entered the critical section",
				label: `${who} entered`,
				isStatus: true,
			});
			if (others.length === 0) return;
			run.tell({
				topic: "overlapping entries",
				tone: "problem",
				importance: "major",
				text: `${listText([...inside].map(run.nameOf))} were in the critical section together`,
				commonText: "a node entered while another was inside",
				label: "two nodes inside",
				nodes: [node, ...others],
			});
		});
		run.onFact(sectionLeft, ({ messages }, { node }) => {
			inside.delete(node);
			if (hasLeft) return;
			hasLeft = true;
			const text = `${who} was the first to leave; its entry had cost ${pluralise(messages, "message")}`;
			run.tell({ topic: "first exits", tone: "progress", importance: "minor", text, label: `${who} left` });
		});
	},
};
