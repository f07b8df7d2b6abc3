/** Captions for gossip: in which round each node learned the rumour. Pure. */

import { captionEach, good, plain, summarised } from "../../shared/view/captions.ts";
import { listMembers } from "../../shared/view/members.ts";
import type { Caption, CaptionProps, CaptionSource, Captions } from "../../shared/view/view.ts";
import { lessonGossipStrings as labels } from "./view/lesson-strings.ts";
import { gossipFacts, readRumour } from "./view/model.ts";
import { gossipCaptionStrings } from "./view/strings.ts";
import { findWasted } from "./view/wasted-calls.ts";

export { profiles } from "./profile.ts";

export function readForLesson(props: CaptionProps): Captions {
	// Before the run, no node has published anything. The first member will start with the rumour.
	const liveMembers =
		readRumour(props)?.members.filter(({ isAlive }) => isAlive) ??
		listMembers(props, "gossip").map(({ node }, index) => ({ node, round: index === 0 ? 0 : null }));
	return {
		byNode: new Map(liveMembers.map(({ node, round }) => [node, describeRound(round)])),
		// The ring leaves no room for a legend.
		fill: { nodes: liveMembers.flatMap(({ node, round }) => (round === null ? [] : [node])), legend: [] },
	};
}

function describeRound(round: number | null): Caption {
	if (round === null) return { text: labels.uninformed, tone: "plain" };
	return { text: round === 0 ? labels.origin : labels.informed(round), tone: "good" };
}

function read(props: CaptionProps): Captions {
	const members = readRumour(props)?.members;
	if (members === undefined) return { byNode: new Map() };
	const texts = gossipCaptionStrings;
	const informed = members.flatMap(({ node, round }) => (round === null ? [] : [node]));
	const downCount = members.filter(({ status }) => status === "down").length;
	const legend = [
		{ mark: "filled", text: texts.filled(informed.length) },
		{ mark: "hollow", text: texts.hollow(members.length - informed.length - downCount) },
		...(downCount > 0 ? [{ mark: "down", text: texts.down(downCount) } as const] : []),
	] as const;
	return {
		byNode: captionEach(members, ({ round }) =>
			round === null ? plain(texts.uninformed) : summarised(good(texts.informed), texts.informedSummary),
		),
		fill: { nodes: informed, legend },
		conclusion: { text: texts.spread(informed.length, members.length) },
	};
}

export const captions: CaptionSource = {
	services: ["gossip"],
	factNames: gossipFacts,
	read,
	readForLesson,
	findWasted,
};
