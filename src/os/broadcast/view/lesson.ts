/** Broadcast as a group chat: the messages that each member has shown, in its order, and those that it holds back. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { bad, captionEach, plain } from "../../../shared/view/captions.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { placeOnEach } from "../../../shared/view/node-shelves.ts";
import type { LabOutline } from "../../../shared/view/outline.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Shelf, Token } from "../../../shared/view/shelves.ts";
import type { CaptionProps, Captions } from "../../../shared/view/view.ts";
import { buildChat, type Chat, type ChatMember } from "./chat.ts";
import { lessonChatStrings as labels } from "./lesson-strings.ts";
import type { Delivery } from "./model.ts";

const chatShelf = "chat";
/** One for each message. A held message takes the row in which it would be shown. */
const rowNames = ["", ""];

export function outlineForLesson(outline: LabOutline, plan: Plan): LabOutline {
	const members = nodesWith(plan, "broadcast");
	const look = { slots: rowNames.length, rowNames, ...labels.messages, showsGaps: true, hasNote: true };
	// A ring of three has a label above its top, for which a timeline below the drawing leaves no room.
	const columns = [members.slice(0, 1), members.slice(1)];
	const tiers = members.length === 3 ? ({ kind: "columns", nodes: columns } as const) : outline.tiers;
	return { ...outline, ...(tiers && { tiers }), shelves: placeOnEach(chatShelf, members, look) };
}

export function readForLesson(props: CaptionProps): Captions {
	const chat = buildChat(props);
	const { members, vectors } = chat;
	const byNode = captionEach(members, ({ deliveries, violationCount }) => {
		if (violationCount > 0) return bad(labels.early(violationCount));
		if (vectors.size === 0) return null;
		return plain(labels.seen(members.map(({ name }) => deliveries.filter(({ sender }) => sender === name).length)));
	});
	return { byNode, shelves: members.map((member) => shelveMessages(member, chat)) };
}

function lookOf({ isOwn, missingCause }: Delivery): Pick<Token, "state" | "legend"> {
	if (missingCause !== null) return { state: "bad", legend: labels.legend.early };
	return isOwn ? { state: "new", legend: labels.legend.own } : { state: "held", legend: labels.legend.received };
}

function shelveMessages({ node, deliveries, heldBack }: ChatMember, { vectors }: Chat): Shelf {
	const shown = deliveries.map((delivery): Omit<Token, "slot"> => {
		const { text, sender, eventIndex } = delivery;
		const look = lookOf(delivery);
		const description = labels.describe(text, sender, look.legend);
		return { ...look, text, description, event: eventIndex };
	});
	const held = heldBack.slice(0, 1).map(
		({ id, text }): Omit<Token, "slot"> => ({
			text: labels.withVector(text, vectors.get(id)),
			state: "pending",
			hue: 1,
			legend: labels.legend.held,
			description: labels.describeHeld(text),
			event: undefined,
		}),
	);
	const [first] = heldBack;
	return {
		place: placeId(chatShelf, node),
		tokens: [...shown, ...held].slice(-rowNames.length).map((token, slot) => ({ ...token, slot })),
		note: first && { texts: labels.waitsFor(heldBack.length, first.waitsFor), tone: "warning" },
	};
}
