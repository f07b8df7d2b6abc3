/** Captions for gossip: in which round each node learned the rumour. Pure. */

import type { Caption, CaptionProps, CaptionSource, Captions } from "../view.ts";
import { lessonGossipStrings as labels } from "./lesson-strings.ts";
import { gossipFacts, readRumour } from "./model.ts";

export function readForLesson(props: CaptionProps): Captions {
	const liveMembers = (readRumour(props)?.members ?? []).filter(({ isAlive }) => isAlive);
	return {
		byNode: new Map(liveMembers.map(({ node, round }) => [node, describeRound(round)])),
		dimmed: new Set(liveMembers.flatMap(({ node, round }) => (round === null ? [node] : []))),
	};
}

function describeRound(round: number | null): Caption {
	if (round === null) return { text: labels.uninformed, tone: "plain" };
	return { text: round === 0 ? labels.origin : labels.informed(round), tone: "good" };
}

export const captions: CaptionSource = {
	services: ["gossip"],
	factNames: gossipFacts,
	read: readForLesson,
	readForLesson,
};
