/** Captions for gossip: which nodes know the rumour. Pure. */

import type { Caption, CaptionSource } from "../view.ts";
import { lessonGossipStrings as labels } from "./lesson-strings.ts";
import { gossipFacts, readRumour } from "./model.ts";

export const gossipCaptions: CaptionSource = {
	factNames: gossipFacts,
	read(props) {
		const liveMembers = (readRumour(props)?.members ?? []).filter(({ isAlive }) => isAlive);
		const informed = liveMembers.filter(({ round }) => round !== null);
		return {
			byNode: new Map(informed.map(({ node }): [number, Caption] => [node, { text: labels.informed, tone: "good" }])),
			dimmed: new Set(liveMembers.flatMap(({ node, round }) => (round === null ? [node] : []))),
		};
	},
};
