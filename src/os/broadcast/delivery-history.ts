/**
 * The messages that each member has delivered, according to the facts. With `resend`, a member can crash after it has
 * saved a post or a delivery and before it has published the fact. Such a step is inferred from later facts. Pure.
 */
import type { ClusterView, NodeEvent } from "../../core/node-api.ts";
import type { FactValue } from "../../shared/fact.ts";
import { readBroadcastConfig } from "./config.ts";
import type { messagePosted } from "./fact-names.ts";

export interface MessageId {
	readonly sender: number;
	readonly number: number;
}

export function keyOf(sender: number, number: number): string {
	return `${sender} ${number}`;
}

export const idOf = ({ sender, number }: MessageId): string => keyOf(sender, number);

/** The highest message numbers, by sender. */
export type Frontier = ReadonlyMap<number, number>;

class MemberHistory {
	/** All messages of a sender up to this number are delivered. */
	readonly #upTo = new Map<number, number>();
	readonly #beyond = new Set<string>();
	/** By sender: the highest number whose delivery a crash may have left unpublished. */
	readonly #uncertainUpTo = new Map<number, number>();
	/** Whether the member delivers each sender's messages without gaps. */
	#isOrdered = true;

	has(message: MessageId): boolean {
		return message.number <= (this.#upTo.get(message.sender) ?? 0) || this.#beyond.has(idOf(message));
	}

	mayHaveSaved({ sender, number }: MessageId): boolean {
		return number <= (this.#uncertainUpTo.get(sender) ?? 0);
	}

	/** The messages of a sender up to this one that are not known to be delivered. */
	gapsUpTo({ sender, number: highest }: MessageId): readonly MessageId[] {
		const gaps: MessageId[] = [];
		for (let number = (this.#upTo.get(sender) ?? 0) + 1; number <= highest; number++)
			if (!this.has({ sender, number })) gaps.push({ sender, number });
		return gaps;
	}

	/** @param sent the messages that can have arrived before the crash */
	onCrash(sent: Frontier, isOrdered: boolean): void {
		this.#isOrdered = isOrdered;
		for (const [sender, number] of sent) this.#uncertainUpTo.set(sender, number);
	}

	/** @returns the unpublished deliveries that this one reveals */
	onDelivery(message: MessageId): readonly MessageId[] {
		this.#add(message);
		return this.#isOrdered ? this.#settle(message) : [];
	}

	/** @returns the unpublished posts and deliveries that the post's vector reveals */
	onPost(post: FactValue<typeof messagePosted>): readonly MessageId[] {
		this.#add(post);
		if (this.#uncertainUpTo.size === 0) return [];
		return post.vector.flatMap((number, sender) => this.#settle({ sender, number }, sender === post.sender));
	}

	/** @param latest the highest message of its sender that the member has delivered */
	#settle(latest: MessageId, isOwn = false): readonly MessageId[] {
		const uncertainUpTo = this.#uncertainUpTo.get(latest.sender);
		if (uncertainUpTo === undefined) return [];
		const isGapless = this.#isOrdered || isOwn;
		if (isGapless) this.#uncertainUpTo.delete(latest.sender);
		else this.#uncertainUpTo.set(latest.sender, Math.min(uncertainUpTo, latest.number));
		const revealed = isGapless ? this.gapsUpTo(latest) : [latest].filter((message) => !this.has(message));
		for (const message of revealed) this.#add(message);
		return revealed;
	}

	#add(message: MessageId): void {
		const { sender } = message;
		if (this.has(message)) return;
		this.#beyond.add(idOf(message));
		let upTo = this.#upTo.get(sender) ?? 0;
		while (this.#beyond.delete(keyOf(sender, upTo + 1))) upTo++;
		this.#upTo.set(sender, upTo);
	}
}

export class DeliveryHistory {
	readonly members: readonly string[];
	readonly #cluster: ClusterView;
	readonly #histories = new Map<string, MemberHistory>();
	readonly #posted = new Map<number, number>();

	constructor(cluster: ClusterView) {
		this.#cluster = cluster;
		this.members = cluster.nodesWith("broadcast").map(({ name }) => name);
	}

	/** All messages that are known to exist. */
	get posted(): Frontier {
		return this.#posted;
	}

	of(node: string): MemberHistory {
		const history = this.#histories.get(node) ?? new MemberHistory();
		this.#histories.set(node, history);
		return history;
	}

	register({ sender, number }: MessageId): void {
		if (number > (this.#posted.get(sender) ?? 0)) this.#posted.set(sender, number);
	}

	onNodeEvent({ node, kind }: NodeEvent): void {
		if (kind !== "crashed") return;
		const member = this.#cluster.nodesWith("broadcast").find(({ name }) => name === node);
		if (member === undefined) return;
		const { resend, order } = readBroadcastConfig(member.config);
		const sent = new Map(this.members.map((_, sender) => [sender, this.#posted.get(sender) ?? 0]));
		if (resend) this.of(node).onCrash(sent, order !== "plain");
	}
}
