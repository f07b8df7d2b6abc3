/** Captions for gossip: which nodes know the rumour. Pure. */
import { lessonGossipStrings as labels } from "../../../strings/views/lesson-drawings.ts";
import { gossipFacts, rumourOf } from "../../../views/gossip/model.ts";
import type { SaidLine, SaidSource } from "../said-types.ts";

export const gossipSaid: SaidSource = {
	facts: gossipFacts,
	read(props) {
		const listeners = (rumourOf(props)?.listeners ?? []).filter(({ isThere }) => isThere);
		const informed = listeners.filter(({ round }) => round !== null);
		return {
			lines: new Map(informed.map(({ node }): [number, SaidLine] => [node, { text: labels.knows, tone: "good" }])),
			pale: new Set(listeners.flatMap(({ node, round }) => (round === null ? [node] : []))),
		};
	},
};
