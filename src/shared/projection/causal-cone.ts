/**
 * The causal cone of an event: the nodes, links and messages in its causal past or future, for highlighting. Everything
 * else is concurrent. Pure; the caller walks the log and feeds a `ConeBuilder`.
 * @source Lamport: Time, Clocks, and the Ordering of Events in a Distributed System (CACM 1978)
 */
import { messageKey } from "../events/message-pairing.ts";
import type { Plan } from "../plan/plan.ts";
import { planIndexOf } from "../plan/plan-index.ts";

/** `both`: the node or link is involved in both the past and the future. */
export const coneSides = ["past", "future", "both"] as const;
export type ConeSide = (typeof coneSides)[number];
/** A message is either a cause or an effect of the event, never both. */
export const coneMessageSides = ["past", "future"] as const;
export type ConeMessageSide = (typeof coneMessageSides)[number];

/** The serialisable form of a `CausalCone`. */
export interface SerialisedCone {
	readonly nodes: readonly { readonly node: number; readonly side: ConeSide }[];
	readonly links: readonly { readonly link: number; readonly side: ConeSide }[];
	readonly messages: readonly { readonly from: number; readonly sequence: number; readonly side: ConeMessageSide }[];
	/** The nodes of each side, nearest first, excluding the event's own node. */
	readonly nearest: { readonly [side in ConeMessageSide]: readonly number[] };
}

export interface CausalCone {
	/** By node index; absent nodes are entirely concurrent. */
	readonly nodes: ReadonlyMap<number, ConeSide>;
	/** The links crossed by delivered messages of the cone. */
	readonly links: ReadonlyMap<number, ConeSide>;
	/** By `messageKey`. */
	readonly messages: ReadonlyMap<string, ConeMessageSide>;
	/** The nodes of each side, nearest first, excluding the event's own node. */
	readonly nearest: { readonly [side in ConeMessageSide]: readonly number[] };
}

export function deserialiseCone({ nodes, links, messages, nearest }: SerialisedCone): CausalCone {
	return {
		nodes: new Map(nodes.map(({ node, side }) => [node, side])),
		links: new Map(links.map(({ link, side }) => [link, side])),
		messages: new Map(messages.map(({ from, sequence, side }) => [messageKey(from, sequence), side])),
		nearest,
	};
}

/** Undefined if the message is concurrent. */
export function coneSideOfMessage(
	cone: CausalCone,
	{ from, sequence }: { readonly from: number; readonly sequence: number },
): ConeMessageSide | undefined {
	return cone.messages.get(messageKey(from, sequence));
}

interface MessageRoute {
	readonly from: number;
	/** -1 if unknown or not reached. */
	readonly to: number;
	/** The switches and regions that forwarded it, in route order. */
	readonly via: readonly number[];
}

export class ConeBuilder {
	readonly #plan: Plan;
	readonly #nodes = new Map<number, ConeSide>();
	readonly #links = new Map<number, ConeSide>();
	readonly #messages = new Map<string, SerialisedCone["messages"][number]>();
	readonly #nearest = { past: new Set<number>(), future: new Set<number>() };
	#ownNode = -1;
	readonly #messagesMax: number;

	constructor(plan: Plan, { messagesMax }: { readonly messagesMax: number }) {
		this.#plan = plan;
		this.#messagesMax = messagesMax;
	}

	/** Whether all nodes and links are already on this side, so that walking further would add none. */
	isSaturated(side: ConeMessageSide): boolean {
		const { nodes, links } = this.#plan;
		return coversAll(this.#nodes, nodes.length, side) && coversAll(this.#links, links.length, side);
	}

	/** @param side `both` marks the event's own node */
	addNode(node: number, side: ConeSide): void {
		if (node < 0 || node >= this.#plan.nodes.length) return;
		if (side === "both") this.#ownNode = node;
		else if (node !== this.#ownNode) this.#nearest[side].add(node);
		mergeSide(this.#nodes, node, side);
	}

	addLink(link: number, side: ConeSide): void {
		if (link >= 0 && link < this.#plan.links.length) mergeSide(this.#links, link, side);
	}

	addMessage({ from, sequence, side }: SerialisedCone["messages"][number]): void {
		if (this.#messages.size < this.#messagesMax)
			this.#messages.set(messageKey(from, sequence), { from, sequence, side });
	}

	/** Adds the links that a delivered message crossed. */
	addRoute({ from, to, via }: MessageRoute, side: ConeMessageSide): void {
		const { linkBetween } = planIndexOf(this.#plan);
		const route = to < 0 ? [from, ...via] : [from, ...via, to];
		for (let i = 1; i < route.length; i++) {
			const link = linkBetween(route[i - 1] as number, route[i] as number);
			if (link !== undefined) mergeSide(this.#links, link, side);
		}
	}

	build(): SerialisedCone {
		return {
			nodes: [...this.#nodes].map(([node, side]) => ({ node, side })),
			links: [...this.#links].map(([link, side]) => ({ link, side })),
			messages: [...this.#messages.values()],
			nearest: { past: [...this.#nearest.past], future: [...this.#nearest.future] },
		};
	}
}

function mergeSide(sides: Map<number, ConeSide>, key: number, side: ConeSide): void {
	const existing = sides.get(key);
	sides.set(key, existing === undefined || existing === side ? side : "both");
}

function coversAll(sides: ReadonlyMap<number, ConeSide>, count: number, side: ConeMessageSide): boolean {
	if (sides.size < count) return false;
	for (const existing of sides.values()) if (existing !== side && existing !== "both") return false;
	return true;
}
