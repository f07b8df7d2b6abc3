/** Captions for gossip: which nodes know the rumour. Pure. */
import { lessonGossipStrings as labels } from "../../strings/views/lesson-drawings.ts";
import type { Caption, CaptionSource } from "../view.ts";
import { gossipFacts, rumourOf } from "./model.ts";

export const gossipCaptions: CaptionSource = {
	factNames: gossipFacts,
	read(props) {
		const liveMembers = (rumourOf(props)?.listeners ?? []).filter(({ isAlive }) => isAlive);
		const informed = liveMembers.filter(({ round }) => round !== null);
		return {
			lines: new Map(informed.map(({ node }): [number, Caption] => [node, { text: labels.knows, tone: "good" }])),
			dimmed: new Set(liveMembers.flatMap(({ node, round }) => (round === null ? [node] : []))),
		};
	},
};
