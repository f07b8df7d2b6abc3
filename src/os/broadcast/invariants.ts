/**
 * The invariants of causal broadcast. They compute from facts what each member had delivered when it sent a message,
 * and use the vector of a message only after its sender has crashed. Pure folds.
 */

import type { ClusterView, Fact, Invariant, InvariantFold, NodeEvent } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { memberNamer, numberedAction } from "../common/group/member-names.ts";
import { DeliveryHistory, type Frontier, idOf, type MessageId } from "./delivery-history.ts";
import { messageDelivered, messagePosted } from "./fact-names.ts";

const noPostReason = "no member posted a message";

type MessageNamer = (message: MessageId) => string;

function messageNamer(cluster: ClusterView): MessageNamer {
	const nameOf = memberNamer(cluster, "broadcast");
	return ({ sender, number }) => numberedAction(nameOf(sender), number, "message");
}

class CausalOrder implements InvariantFold {
	readonly #history: DeliveryHistory;
	/** By member: its delivered messages and their causes. */
	readonly #memberPasts = new Map<string, Map<number, number>>();
	readonly #messagePasts = new RecentMap<string, Frontier>();
	/** By member and cause: the violation, if it turns out that the member had not saved the cause before its crash. */
	readonly #suspicions = new RecentMap<string, string>();
	readonly #describe: MessageNamer;
	#isAnyDelivered = false;

	constructor(cluster: ClusterView) {
		this.#history = new DeliveryHistory(cluster);
		this.#describe = messageNamer(cluster);
	}

	undecided(): string | null {
		return this.#isAnyDelivered ? null : "no member delivered a message of another one";
	}

	onNodeEvent(event: NodeEvent): null {
		this.#history.onNodeEvent(event);
		return null;
	}

	onFact(fact: Fact): string | null {
		const { node } = fact;
		if (isFact(fact, messagePosted)) {
			this.#history.register(fact.value);
			this.#learn(node, fact.value, this.#history.of(node).onPost(fact.value));
			this.#messagePasts.set(idOf(fact.value), new Map(this.#memberPasts.get(node)));
		}
		return isFact(fact, messageDelivered) ? this.#onDelivery(node, fact.value) : null;
	}

	#onDelivery(node: string, message: MessageId): string | null {
		const member = this.#history.of(node);
		this.#isAnyDelivered = true;
		this.#history.register(message);
		this.#learn(node, message, member.onDelivery(message));
		for (const [sender, number] of this.#messagePasts.get(idOf(message)) ?? []) {
			for (const cause of member.gapsUpTo({ sender, number })) {
				const violation = `${node} delivered ${this.#describe(message)} before ${this.#describe(cause)}, which is one of its causes`;
				if (!member.mayHaveSaved(cause)) return violation;
				this.#suspicions.set(`${node} ${idOf(cause)}`, violation);
			}
		}
		return this.#suspicions.get(`${node} ${idOf(message)}`) ?? null;
	}

	#learn(node: string, published: MessageId, unpublished: readonly MessageId[]): void {
		const past = this.#memberPasts.get(node) ?? new Map<number, number>();
		this.#memberPasts.set(node, past);
		for (const message of [...unpublished, published]) {
			const causes = this.#messagePasts.get(idOf(message));
			for (const [sender, number] of [...(causes ?? []), [message.sender, message.number] as const])
				past.set(sender, Math.max(number, past.get(sender) ?? 0));
		}
	}
}

class AllDelivered implements InvariantFold {
	readonly #history: DeliveryHistory;
	readonly #describe: MessageNamer;
	#undecided: string | null = noPostReason;

	constructor(cluster: ClusterView) {
		this.#history = new DeliveryHistory(cluster);
		this.#describe = messageNamer(cluster);
	}

	undecided(): string | null {
		return this.#undecided;
	}

	onNodeEvent(event: NodeEvent): null {
		this.#history.onNodeEvent(event);
		return null;
	}

	onFact(fact: Fact): string | null {
		const member = this.#history.of(fact.node);
		this.#undecided = null;
		if (isFact(fact, messagePosted)) {
			this.#history.register(fact.value);
			member.onPost(fact.value);
		}
		if (!isFact(fact, messageDelivered)) return null;
		if (member.has(fact.value)) return `${fact.node} delivered ${this.#describe(fact.value)} twice`;
		this.#history.register(fact.value);
		member.onDelivery(fact.value);
		return null;
	}

	end(): string | null {
		const missing = new Set<string>();
		let doubt: string | null = null;
		for (const [index, node] of this.#history.members.entries()) {
			const member = this.#history.of(node);
			for (const [sender, number] of this.#history.posted) {
				for (const message of sender === index ? [] : member.gapsUpTo({ sender, number })) {
					if (!member.mayHaveSaved(message)) missing.add(idOf(message));
					else doubt ??= `${node} may have delivered ${this.#describe(message)} just before it crashed`;
				}
			}
		}
		if (missing.size > 0)
			return `${pluraliseUngrouped(missing.size, "message has", "messages have")} not reached all members`;
		this.#undecided ??= doubt;
		return null;
	}
}

export const broadcastInvariants: readonly Invariant[] = [
	{
		name: "broadcast.causalOrder",
		shows:
			"Each member delivers a message only after all messages that its sender had delivered or sent before it (Birman, Schiper, Stephenson 1991).",
		version: 2,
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
