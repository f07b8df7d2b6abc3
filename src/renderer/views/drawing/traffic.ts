/**
 * Aggregates recent messages into counts per link, direction and kind. Individual messages are too fast to see. Pure.
 */
import { looksLikeReply } from "../../../drawing/flights.ts";
import type { DropReason } from "../../../shared/events/event-schema.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { type NetworkView, Routes, sideOf } from "../../../shared/projection/routes.ts";

export interface TrafficMessage {
	readonly from: number;
	readonly to: number;
	/** Index into `plan.names`. */
	readonly name: number;
	readonly isReply: boolean;
	/** Delivery outcome from the event log, e.g. "delivered" or "lost". */
	readonly fate: string;
	readonly reason?: DropReason | null;
	readonly lostOnLink?: number | undefined;
}

/** A message of the log, which also knows the fates that are still to come. */
export interface TimedMessage extends TrafficMessage {
	readonly endUs: number;
}

export interface LinkTraffic {
	readonly link: number;
	/** From end b to end a. */
	readonly isBackward: boolean;
	readonly kind: "request" | "answer" | "lost";
	readonly count: number;
	/** For lost messages: one of them. */
	readonly loss?: Pick<TrafficMessage, "from" | "to" | "name"> & { readonly reason: DropReason | undefined };
}

/**
 * The link direction on which a lost message is shown: where the log lost it, or else at the fault that stopped it.
 * @param route direction indices
 */
function lossDirection(
	{ reason, lostOnLink }: TrafficMessage,
	route: readonly number[],
	isUsable: (direction: number) => boolean,
): number | undefined {
	if (lostOnLink !== undefined) return route.find((direction) => direction >> 1 === lostOnLink) ?? lostOnLink * 2;
	if (reason === "nodeDown") return route.at(-1);
	return reason === "tooLarge" ? route[0] : route.find((direction) => !isUsable(direction));
}

/** Only links that are usable in `network` carry traffic, and a lost message is shown on one link. */
export function aggregateTraffic(
	plan: Plan,
	messages: readonly TrafficMessage[],
	network?: NetworkView,
): readonly LinkTraffic[] {
	const plannedRoutes = new Routes(plan);
	const currentRoutes = new Routes(plan, network);
	const isUsable = (direction: number): boolean =>
		(network?.links[direction >> 1]?.[sideOf(direction)] ?? "up") === "up";
	const counts = new Map<string, LinkTraffic>();
	const add = (direction: number, traffic: Pick<LinkTraffic, "kind" | "loss">): void => {
		const key = `${direction} ${traffic.kind} ${traffic.loss?.reason} ${traffic.loss?.name}`;
		const count = (counts.get(key)?.count ?? 0) + 1;
		counts.set(key, { link: direction >> 1, isBackward: sideOf(direction) === "backward", ...traffic, count });
	};
	for (const message of messages) {
		const { from, to, name, fate, reason } = message;
		const route = currentRoutes.directionsBetween(from, to);
		if (fate === "lost") {
			const triedRoute = route.length > 0 ? route : plannedRoutes.directionsBetween(from, to);
			const direction = lossDirection(message, triedRoute, isUsable);
			if (direction !== undefined)
				add(direction, { kind: "lost", loss: { from, to, name, reason: reason ?? undefined } });
			continue;
		}
		for (const direction of route) {
			if (!isUsable(direction)) break;
			add(direction, { kind: looksLikeReply(message, plan) ? "answer" : "request" });
		}
	}
	return [...counts.values()];
}

export interface Traffic {
	/** For a run that plays: all recent messages. */
	readonly flowing: readonly LinkTraffic[];
	/** For a paused run, in which an icon reads as a message in transit: none that has arrived. */
	readonly still: readonly LinkTraffic[];
}

export function trafficAt(plan: Plan, recent: readonly TimedMessage[], atUs: number, network?: NetworkView): Traffic {
	const messages = recent.map((message) => (message.endUs > atUs ? { ...message, fate: "underWay" } : message));
	const undelivered = messages.filter(({ fate }) => fate !== "delivered");
	return { flowing: aggregateTraffic(plan, messages, network), still: aggregateTraffic(plan, undelivered, network) };
}
