/** View model for broadcast: each member's delivery order and its causal-order violations. Pure. */

import { parsePost } from "../../../shared/events/recorded-texts.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { listMembers, type Member, selectFacts } from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { messageDelivered, messagePosted } from "../fact-names.ts";

export const broadcastFacts = [messagePosted, messageDelivered];

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf">;

export interface Delivery {
	/** Sender and sequence number. */
	readonly id: string;
	readonly sender: string;
	/** The sender's index among the members; selects the hue. */
	readonly senderIndex: number;
	readonly text: string;
	readonly isAnswer: boolean;
	readonly isOwn: boolean;
	/** A causal predecessor that this member had not yet received; null if none. */
	readonly missingCause: Pick<Delivery, "sender" | "text" | "isAnswer"> | null;
	readonly eventIndex: number;
}

export interface Receiver extends Member {
	/** In delivery order, including the member's own posts. */
	readonly deliveries: readonly Delivery[];
	readonly violationCount: number;
}

export interface BroadcastModel {
	readonly receivers: readonly Receiver[];
	readonly postCount: number;
	/** Total over all posts, excluding delivery to the sender. */
	readonly deliveryCount: number;
	readonly expectedDeliveries: number;
}

export function readBroadcast(props: ModelInput): BroadcastModel {
	const members = listMembers(props, "broadcast");
	const memberIndexByNode = new Map(members.map(({ node }, memberIndex) => [node, memberIndex]));
	const posted = selectFacts(props, messagePosted);
	const delivered = selectFacts(props, messageDelivered);
	const posts = new Map(posted.map((entry) => [entry.key, entry]));
	const checked = checkCausalOrder(posted, delivered);
	const describe = (key: string): Pick<Delivery, "sender" | "senderIndex" | "text" | "isAnswer"> => {
		const post = posts.get(key);
		const senderIndex = memberIndexByNode.get(post?.node ?? -1) ?? 0;
		const text = post?.value.text ?? "";
		return { sender: members[senderIndex]?.name ?? "", senderIndex, text, isAnswer: parsePost(text).isAnswer };
	};
	const receivers = members.map((member): Receiver => {
		const memberDeliveries = checked.filter(({ entry }) => entry.node === member.node);
		const deliveries = memberDeliveries.map(
			({ entry, missing }): Delivery => ({
				id: entry.key,
				...describe(entry.key),
				isOwn: posts.get(entry.key)?.node === entry.node,
				missingCause: missing === null ? null : describe(missing),
				eventIndex: entry.index,
			}),
		);
		return {
			...member,
			deliveries,
			violationCount: deliveries.filter(({ missingCause }) => missingCause !== null).length,
		};
	});
	return {
		receivers,
		postCount: posted.length,
		deliveryCount: delivered.length,
		expectedDeliveries: posted.length * Math.max(0, members.length - 1),
	};
}

/** The messages of one node, in their order of delivery. */
interface History {
	readonly keys: string[];
	readonly has: Set<string>;
	/** The length of the prefix of another history that this node is known to have, so that the replay is linear. */
	readonly sharedCounts: Map<History, number>;
}

interface CheckedDelivery {
	readonly entry: FactEntry;
	/** Key of a causal predecessor that was not delivered first; null if none. */
	readonly missing: string | null;
}

/**
 * Replays posts and deliveries in event order. A message depends on everything its sender had received before posting
 * it. Only the latest facts are retained, so messages whose post was evicted are not treated as dependencies.
 */
function checkCausalOrder(posted: readonly FactEntry[], delivered: readonly FactEntry[]): readonly CheckedDelivery[] {
	const histories = new Map<number, History>();
	/** The causes of a message are the first `count` keys in its sender's history. */
	const causes = new Map<string, { readonly sender: History; readonly count: number }>();
	const posts = new Set(posted);
	const entries = [...posted, ...delivered].sort((a, b) => a.index - b.index);
	return entries.map((entry) => {
		const own: History = histories.get(entry.node) ?? { keys: [], has: new Set(), sharedCounts: new Map() };
		histories.set(entry.node, own);
		// Posting counts as delivery to the sender.
		if (posts.has(entry)) causes.set(entry.key, { sender: own, count: own.keys.length });
		const cause = causes.get(entry.key);
		if (cause === undefined) return { entry, missing: null };
		let shared = own.sharedCounts.get(cause.sender) ?? 0;
		while (shared < cause.count && own.has.has(cause.sender.keys[shared] ?? "")) shared++;
		own.sharedCounts.set(cause.sender, shared);
		own.keys.push(entry.key);
		own.has.add(entry.key);
		return { entry, missing: shared < cause.count ? (cause.sender.keys[shared] ?? null) : null };
	});
}
