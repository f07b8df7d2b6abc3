/** Aggregates recent messages into counts per link, direction and kind. Individual messages are too fast to see. Pure. */
import { Routes } from "../../../shared/drawing/message-path.ts";
import type { Plan } from "../../../shared/plan.ts";
import { planIndexOf } from "../../../shared/plan-index.ts";

export interface TrafficMessage {
	readonly from: number;
	readonly to: number;
	/** Index into `plan.names`. */
	readonly name: number;
	readonly isReply: boolean;
	/** Delivery outcome from the event log, e.g. "delivered" or "lost". */
	readonly fate: string;
}

export interface LinkTraffic {
	readonly link: number;
	/** From end b to end a. */
	readonly isBackward: boolean;
	readonly kind: "request" | "answer" | "lost";
	readonly count: number;
}

/** Recognises replies that programs send as plain messages. */
const replyNamePattern = /respon|reply|ack|pong|answer|voted|result|granted/i;

export function aggregateTraffic(plan: Plan, messages: readonly TrafficMessage[]): readonly LinkTraffic[] {
	const routes = new Routes(
		plan.nodes.length + plan.switches.length,
		plan.links.map(({ a, b, forward }) => ({ a, b, costUs: forward.floorUs })),
	);
	const { linkBetween } = planIndexOf(plan);
	const counts = new Map<string, LinkTraffic>();
	for (const { from, to, name, isReply, fate } of messages) {
		const kind = fate === "lost" ? "lost" : isReply || replyNamePattern.test(plan.names[name] ?? "") ? "answer" : "request";
		const route = routes.between(from, to);
		for (const [index, vertex] of route.slice(1).entries()) {
			const previous = route[index] as number;
			const link = linkBetween(previous, vertex);
			if (link === undefined) continue;
			const isBackward = plan.links[link]?.b === previous;
			const key = `${link} ${isBackward} ${kind}`;
			counts.set(key, { link, isBackward, kind, count: (counts.get(key)?.count ?? 0) + 1 });
		}
	}
	return [...counts.values()];
}
