/** Tells when messages are posted, held back, or delivered before a message that they follow. Pure. */

import type { Narrator } from "../../shared/narration/narration.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { quoted } from "../../shared/narration/turning-point-text.ts";
import { PendingWork } from "../common/period-narration.ts";
import { heldBackMeasure } from "./broadcast.ts";
import { messageDelivered, messagePosted } from "./fact-names.ts";

interface Post {
	readonly text: string;
	/** The members that have delivered it, the sender included. */
	readonly receivers: Set<number>;
	readonly members: number;
}

export const broadcastNarrator: Narrator = {
	start(run) {
		const posts = new RecentMap<string, Post>();
		const heldCounts = new Map<number, number>();
		const pending = new PendingWork(run, {
			predicate: "had not been delivered everywhere",
			subjectNoun: "messages",
			label: "messages undelivered",
		});
		run.onFact(messagePosted, ({ key, text: content, members }, source) => {
			const text = quoted(content, 40);
			run.tell({
				topic: "posts",
				tone: "progress",
				importance: "minor",
				text: `${who} posted ${text}`,
				commonText: "a node posted a message",
				countedText: "messages were posted",
			});
			posts.set(key, { text, receivers: new Set([source.node]), members });
			if (members > 1) pending.begin(key, text, source);
		});
		run.onFact(messageDelivered, ({ key }, { node }) => {
			const post = posts.get(key);
			if (post === undefined || post.receivers.add(node).size !== post.members) return;
			posts.delete(key);
			pending.end(key);
			run.tell({
				topic: "complete deliveries",
				tone: "progress",
				importance: "minor",
				text: `${post.text} was delivered everywhere`,
				commonText: "a message was delivered everywhere",
				countedText: "messages were delivered everywhere",
			});
		});
		run.onEvent("nodeCrashed", (_event, { node }) => heldCounts.delete(node));
		run.onMeasured(heldBackMeasure, (count, { node }) => {
			const isHeld = count > (heldCounts.get(node) ?? 0);
			heldCounts.set(node, count);
			if (!isHeld) return;
			run.tell({
				topic: "messages held back",
				tone: "progress",
				text: `${who} held a message back to wait for an earlier one`,
				commonText: "a node held a message back to wait for an earlier one",
				countedText: "messages were held back to wait for earlier ones",
				label: "message held back",
			});
		});
	},
};
