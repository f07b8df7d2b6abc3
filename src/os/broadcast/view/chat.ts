/** View model for a lesson's chat: the messages that each member has received but holds back. Pure. */
import { listMembers, selectFacts } from "../../../shared/view/members.ts";
import { listReceived } from "../../../shared/view/messages.ts";
import { readString } from "../../../shared/view/values.ts";
import type { CaptionProps, ViewProps } from "../../../shared/view/view.ts";
import { messageDelivered, messagePosted } from "../fact-names.ts";
import { type Receiver, readBroadcast } from "./model.ts";

export interface HeldMessage {
	readonly id: string;
	readonly text: string;
	/** Names of the members whose earlier messages the receiver has not yet shown. */
	readonly waitsFor: readonly string[];
}

export interface ChatMember extends Receiver {
	/** In the order in which they were posted. */
	readonly heldBack: readonly HeldMessage[];
}

export interface Chat {
	readonly members: readonly ChatMember[];
	/** Vector clocks by message id. Empty unless the members use them to order messages. */
	readonly vectors: ReadonlyMap<string, readonly number[]>;
}

const service = "broadcast";

export function usesVectorClocks({ nodes }: ViewProps["plan"]): boolean {
	const config = nodes.flatMap(({ services }) => services).find((used) => used.service === service)?.config;
	return readString(config, "order") === "causal";
}

export function buildChat(props: CaptionProps): Chat {
	const posts = selectFacts(props, messagePosted);
	return {
		members: readBroadcast(props).receivers.map((receiver) => ({
			...receiver,
			heldBack: readHeldBack(props, receiver),
		})),
		vectors: new Map(usesVectorClocks(props.plan) ? posts.map(({ key, value }) => [key, value.vector]) : []),
	};
}

function readHeldBack(props: CaptionProps, { node, isAlive }: Receiver): readonly HeldMessage[] {
	// A crash empties the queue, and a restarted member ignores all messages.
	if (!isAlive || (props.cluster?.nodes[node]?.crashes ?? 0) > 0) return [];
	const names = listMembers(props, service).map(({ name }) => name);
	const posts = selectFacts(props, messagePosted);
	const shown = [...posts, ...selectFacts(props, messageDelivered)].filter((entry) => entry.node === node);
	const shownIds = new Set(shown.map(({ key }) => key));
	const shownCounts = names.map((_, member) => shown.filter(({ value }) => value.sender === member).length);
	// A member publishes each post just before it sends the post's messages.
	const arrived = new Set(
		listReceived(props, node).map(({ from, sentIndex }) =>
			posts.findLast((post) => post.node === from && post.index < sentIndex),
		),
	);
	return posts
		.filter((post) => arrived.has(post) && !shownIds.has(post.key))
		.map(({ key, value: { sender, text, vector } }) => ({
			id: key,
			text,
			waitsFor: names.filter((_, member) => {
				const earlierCount = (vector[member] ?? 0) - (member === sender ? 1 : 0);
				return earlierCount > (shownCounts[member] ?? 0);
			}),
		}));
}
