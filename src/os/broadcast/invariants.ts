/**
 * The invariants of causal broadcast. They compute from facts what each member had delivered when it sent a message,
 * and do not use the vectors of the messages. Pure folds.
 */

import type { ClusterView, Fact, Invariant, InvariantFold, NodeEvent } from "../../core/node-api.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import { RecentMap } from "../../shared/overview/recent-map.ts";
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { memberNamer, numberedAction } from "../common/group/member-names.ts";
import { readBroadcastConfig } from "./config.ts";
import { messageDelivered, messagePosted } from "./fact-names.ts";

export function keyOf(sender: number, number: number): string {
	return `${sender} ${number}`;
}

interface MessageId {
	readonly sender: number;
	readonly number: number;
}

const idOf = ({ sender, number }: MessageId): string => keyOf(sender, number);

type MessageNamer = (message: MessageId) => string;

function messageNamer(cluster: ClusterView): MessageNamer {
	const nameOf = memberNamer(cluster, "broadcast");
	return ({ sender, number }) => numberedAction(nameOf(sender), number, "message");
}

/** What a member has delivered: all messages of each sender up to a number, and single later ones. */
class Delivered {
	readonly #upTo = new Map<number, number>();
	readonly #beyond = new Set<string>();
	/** All messages that the member has delivered, and their causes: highest numbers by sender. */
	readonly past = new Map<number, number>();

	has(message: MessageId): boolean {
		return message.number <= (this.#upTo.get(message.sender) ?? 0) || this.#beyond.has(idOf(message));
	}

	add(message: MessageId): void {
		const { sender } = message;
		this.#beyond.add(idOf(message));
		let upTo = this.#upTo.get(sender) ?? 0;
		while (this.#beyond.delete(idOf({ sender, number: upTo + 1 }))) upTo++;
		this.#upTo.set(sender, upTo);
	}

	/** The messages of a sender up to this one that were not delivered here. */
	gapsUpTo({ sender, number: highest }: MessageId): readonly MessageId[] {
		const gaps: MessageId[] = [];
		for (let number = (this.#upTo.get(sender) ?? 0) + 1; number <= highest; number++)
			if (!this.has({ sender, number })) gaps.push({ sender, number });
		return gaps;
	}

	learn(past: ReadonlyMap<number, number>): void {
		for (const [sender, number] of past) this.past.set(sender, Math.max(number, this.past.get(sender) ?? 0));
	}

	/** The first of these causes that was not delivered here. */
	missing(past: ReadonlyMap<number, number>, except: MessageId): MessageId | undefined {
		for (const [sender, highest] of past) {
			for (let number = (this.#upTo.get(sender) ?? 0) + 1; number <= highest; number++) {
				const message = { sender, number };
				if (!this.has(message) && idOf(message) !== idOf(except)) return message;
			}
		}
		return undefined;
	}
}

class CausalOrder implements InvariantFold {
	readonly #nodes = new Map<string, Delivered>();
	readonly #pasts = new RecentMap<string, ReadonlyMap<number, number>>();
	#isAnyDelivered = false;
	readonly #describe: MessageNamer;

	constructor(cluster: ClusterView) {
		this.#describe = messageNamer(cluster);
	}

	undecided(): string | null {
		return this.#isAnyDelivered ? null : "no member delivered a message of another one";
	}

	#of(node: string): Delivered {
		const known = this.#nodes.get(node) ?? new Delivered();
		this.#nodes.set(node, known);
		return known;
	}

	onFact(fact: Fact): string | null {
		const { node } = fact;
		const delivered = this.#of(node);
		if (isFact(fact, messagePosted)) {
			const message = fact.value;
			delivered.learn(new Map([[message.sender, message.number]]));
			delivered.add(message);
			this.#pasts.set(idOf(message), new Map(delivered.past));
			return null;
		}
		if (!isFact(fact, messageDelivered)) return null;
		const message = fact.value;
		this.#isAnyDelivered = true;
		const past = this.#pasts.get(idOf(message)) ?? new Map();
		const missing = delivered.missing(past, message);
		delivered.learn(past);
		delivered.add(message);
		return missing === undefined
			? null
			: `${node} delivered ${this.#describe(message)} before ${this.#describe(missing)}, which is one of its causes`;
	}
}

/**
 * With `resend`, a member can crash after it has saved a post or a delivery and before it has published the fact. The
 * post then shows in its deliveries, and the delivery in the vector of the member's next post.
 */
class AllDelivered implements InvariantFold {
	readonly #missing = new Map<string, number>();
	readonly #delivered = new Map<string, Delivered>();
	readonly #cluster: ClusterView;
	readonly #describe: MessageNamer;
	/** The members that have crashed, and whose vectors count their deliveries without gaps. */
	readonly #recovering = new Set<string>();
	#hasUnpublishedStep = false;

	constructor(cluster: ClusterView) {
		this.#cluster = cluster;
		this.#describe = messageNamer(cluster);
	}

	differsFromFirstVersion(): boolean {
		return this.#hasUnpublishedStep;
	}

	onNodeEvent({ node, kind }: NodeEvent): null {
		if (kind !== "crashed") return null;
		const member = this.#cluster.nodesWith("broadcast").find(({ name }) => name === node);
		if (member !== undefined && readBroadcastConfig(member.config).order !== "plain") this.#recovering.add(node);
		return null;
	}

	onFact(fact: Fact): string | null {
		const { node } = fact;
		const delivered = this.#delivered.get(node) ?? new Delivered();
		this.#delivered.set(node, delivered);
		if (isFact(fact, messagePosted)) {
			this.#setMissing(fact.value, fact.value.members - 1);
			if (this.#recovering.delete(node)) this.#addUnpublished(delivered, fact.value);
		}
		if (!isFact(fact, messageDelivered)) return null;
		if (delivered.has(fact.value)) return `${node} delivered ${this.#describe(fact.value)} twice`;
		this.#add(delivered, fact.value);
		return null;
	}

	#addUnpublished(delivered: Delivered, post: FactValue<typeof messagePosted>): void {
		const gaps = post.vector.flatMap((number, sender) =>
			sender === post.sender ? [] : delivered.gapsUpTo({ sender, number }),
		);
		this.#hasUnpublishedStep ||= gaps.length > 0;
		for (const message of gaps) this.#add(delivered, message);
	}

	#add(delivered: Delivered, message: MessageId): void {
		delivered.add(message);
		const missing = this.#missing.get(idOf(message));
		this.#hasUnpublishedStep ||= missing === undefined;
		this.#setMissing(message, (missing ?? this.#cluster.nodesWith("broadcast").length - 1) - 1);
	}

	#setMissing(message: MessageId, missing: number): void {
		if (missing === 0) this.#missing.delete(idOf(message));
		else this.#missing.set(idOf(message), missing);
	}

	end(): string | null {
		if (this.#missing.size === 0) return null;
		return `${pluraliseUngrouped(this.#missing.size, "message has", "messages have")} not reached all members`;
	}
}

export const broadcastInvariants: readonly Invariant[] = [
	{
		name: "broadcast.causalOrder",
		shows:
			"Each member delivers a message only after all messages that its sender had delivered or sent before it (Birman, Schiper, Stephenson 1991).",
		facts: [messagePosted, messageDelivered],
		start: (cluster) => new CausalOrder(cluster),
	},
	{
		name: "broadcast.everyoneIsTold",
		shows: "Every member delivers every message exactly once before the run ends.",
		version: 2,
		facts: [messagePosted, messageDelivered],
		isAboutEnd: true,
		start: (cluster) => new AllDelivered(cluster),
	},
];
