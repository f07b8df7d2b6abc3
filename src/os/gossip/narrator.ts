/** Tells how far a rumour has spread. Pure. */

import type { Narration, Narrator } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { pluralise } from "../../shared/plural.ts";
import { formatThousands } from "../../shared/units.ts";
import { tellProblemAtEnd } from "../common/period-narration.ts";
import { rumourKnown, rumourLearned, rumourStarted } from "./fact-names.ts";
import { serviceName } from "./gossip.ts";
import { SpreadTracker } from "./spread-tracker.ts";

function narrateEndlessRumours(run: Narration): void {
	const members = run.nodesOf(serviceName);
	const tracker = new SpreadTracker(members.map(run.nameOf));
	run.onEvent("nodeBooted", (_event, { node, name }) => members.includes(node) && tracker.onBoot(name));
	run.onEvent("nodeCrashed", (_event, { name }) => tracker.onCrash(name));
	run.onFact(rumourKnown, (fact, { name, atUs }) => {
		const spread = tracker.onFact(name, fact, atUs);
		if (spread === undefined || "gone" in fact) return;
		if (name === spread.origin) {
			const text = `${who} started a rumour`;
			run.tell({ topic: "rumours", tone: "progress", text, countedText: "rumours were started" });
		}
		if (spread.missing.size > 0) return;
		run.tell({
			topic: "rumours that reached every node",
			tone: "progress",
			text: `${spread.origin}'s rumour had reached every running node`,
			commonText: "a rumour reached every running node",
			countedText: "rumours reached every running node",
			detail: `, after ${pluralise(fact.round, "round")}`,
			label: "all know it",
		});
	});
}

export const gossipNarrator: Narrator = {
	start(run) {
		if (run.plan.names.includes(rumourKnown)) narrateEndlessRumours(run);
		const members = run.nodesOf(serviceName);
		/** A crash makes a node forget the rumour. */
		const knowing = new Set<number>();
		const down = new Set<number>();
		const forgetful = new Set<number>();
		let hasReachedHalf = false;
		const tell = (text: string, label: string, importance: "normal" | "major"): void => {
			run.tell({ topic: "steps of the rumour", tone: "progress", importance, text, label });
		};
		run.onFact(rumourStarted, (_members, { node }) => {
			knowing.add(node);
			run.tell({ topic: "rumours", tone: "progress", text: `${who} started the rumour` });
		});
		run.onEvent("nodeBooted", (_event, { node }) => down.delete(node));
		run.onEvent("nodeCrashed", (_event, { node, name }) => {
			if (members.includes(node)) down.add(node);
			if (!knowing.delete(node)) return;
			run.addFaultEffect(`${name} forgot the rumour`);
			forgetful.add(node);
			if (knowing.size > 0) return;
			hasReachedHalf = false;
			run.tell({
				topic: "lost rumours",
				tone: "problem",
				importance: "major",
				text: "no node knew the rumour any more",
			});
		});
		tellProblemAtEnd(run, () => {
			if (knowing.size === 0 || knowing.size >= members.length - down.size) return null;
			const detail = `: ${formatThousands(knowing.size)} of ${pluralise(members.length, "node")} knew it`;
			return { text: "the rumour had not reached every running node", detail, label: "not all know it" };
		});
		run.onFact(rumourLearned, (_round, { node }) => {
			if (knowing.has(node)) return;
			knowing.add(node);
			if (forgetful.delete(node))
				run.tell({ topic: "nodes that learned again", tone: "recovery", text: `${who} learned the rumour again` });
			const share = `${formatThousands(knowing.size)} of ${pluralise(members.length, "node")}`;
			if (knowing.size === members.length)
				tell(`all ${pluralise(members.length, "node")} knew the rumour`, "all know it", "major");
			else if (knowing.size === members.length - down.size)
				tell(`every running node knew the rumour: ${share}`, "all running nodes know it", "major");
			else if (!hasReachedHalf && 2 * knowing.size >= members.length)
				tell(`${share} knew the rumour`, "half know it", "normal");
			hasReachedHalf ||= 2 * knowing.size >= members.length;
		});
	},
};
