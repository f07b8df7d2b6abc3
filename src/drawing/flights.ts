/**
 * Positions and icons of in-flight messages on the topology, shared by the window and SVG exports. Pure.
 */

import { required } from "../shared/errors.ts";
import type { DropReason } from "../shared/events/event-schema.ts";
import { isReplyType, messageLabel } from "../shared/events/program-messages.ts";
import type { FlightWait } from "../shared/events/snapshot.ts";
import type { Plan } from "../shared/plan/plan.ts";
import { planIndexOf } from "../shared/plan/plan-index.ts";
import { Routes } from "../shared/projection/routes.ts";
import { progressOf } from "./flight-progress.ts";
import { offsetFromLine, type Point, pointAlong, segmentLengths } from "./geometry/points.ts";

/** An in-flight message, as reported by the lab service. */
export interface FlightInfo {
	readonly from: number;
	readonly to: number;
	/** Index into the plan's names. */
	readonly name: number;
	/** The type of a program message. */
	readonly type?: string | undefined;
	/** 0 or absent for the original; positive for a duplicate made by a link. */
	readonly copy?: number;
	/** The sender marked it as a reply. */
	readonly isReply?: boolean;
	/** The link that it is crossing; -1 for a lost message whose link is unknown. */
	readonly link: number;
	readonly backward: boolean;
	readonly enteredUs: number;
	/** -1 if unknown. */
	readonly arrivesUs: number;
	/** How it will leave the link, if known. */
	readonly fate: "delivered" | "lost" | "unknown" | string;
	/** The time of the loss for a message that was just lost; otherwise null. */
	readonly lostUs?: number | null;
	readonly reason?: DropReason | undefined;
	readonly waitsFor?: FlightWait | undefined;
	/** The link's minimum latency for this message, if not that of the lab. */
	readonly floorUs?: number | undefined;
}

/** Whether the message is lost already. One that the log shows to be lost later is still in transit. */
export const isLost = ({ lostUs }: Pick<FlightInfo, "lostUs">): boolean => lostUs !== undefined && lostUs !== null;

/** A message's display state. It selects the icon, so that the state is not conveyed by colour alone. */
export type MessageForm = "message" | "reply" | "lost" | "held";

export interface MessageStyle {
	readonly form: MessageForm;
	/** A duplicate made by a link. */
	readonly isCopy: boolean;
	/** Such as a heartbeat. It is drawn as a dot. */
	readonly isRoutine?: boolean;
	/** Such as a snapshot's marker. Its envelope has a colour of its own. */
	readonly isMarked?: boolean;
}

export const isCopy = ({ copy }: { readonly copy?: number }): boolean => copy !== undefined && copy > 0;

/** Recognises replies by name, because programs may also respond with plain messages. */
const replyNamePattern = /respon|reply|ack|pong|answer|voted|result|granted/i;

export function looksLikeReply(
	message: Pick<FlightInfo, "name" | "type" | "isReply">,
	plan: Pick<Plan, "names">,
): boolean {
	return (
		message.isReply === true || isReplyType(message.type) || replyNamePattern.test(messageLabel(message, plan) ?? "")
	);
}

/** Keeps the messages of both directions apart. */
const lineOffsetPx = 4;
const endMarginPx = 21;
/** Allows for jitter while the arrival time is unknown. */
const expectedLatencyFactor = 1.2;
/** Lost messages stay clear of the nodes. */
const lossRatios = { start: 0.15, unknown: 0.5, end: 0.85 };

/** How far along its link a lost message got. */
function lossRatioOf({ enteredUs, arrivesUs, lostUs, reason }: FlightInfo): number {
	if (reason === "nodeDown" || reason === "corruption") return lossRatios.end;
	if (arrivesUs <= enteredUs)
		return reason === "noRoute" || reason === "partition" ? lossRatios.start : lossRatios.unknown;
	const ratio = ((lostUs ?? arrivesUs) - enteredUs) / (arrivesUs - enteredUs);
	return Math.min(lossRatios.end, Math.max(lossRatios.start, ratio));
}

export class InFlightPositions {
	readonly #plan: Plan;
	readonly #plannedRoutes: Routes;

	constructor(plan: Plan) {
		this.#plan = plan;
		this.#plannedRoutes = new Routes(plan);
	}

	formOf(flight: FlightInfo): MessageForm {
		if (isLost(flight)) return "lost";
		if (flight.waitsFor === "heal") return "held";
		return looksLikeReply(flight, this.#plan) ? "reply" : "message";
	}

	styleOf(flight: FlightInfo): MessageStyle {
		return { form: this.formOf(flight), isCopy: isCopy(flight) };
	}

	/**
	 * The message's position at `atUs`, or undefined if it is not visible.
	 * @param pathOf a link's path from its end `a` to `b`; empty if the link is not drawn
	 */
	at(flight: FlightInfo, pathOf: (link: number) => readonly Point[], atUs: number): Point | undefined {
		const vertices = this.#routeOf(flight);
		const ratio = this.#progressRatio(flight, atUs);
		if (ratio === undefined) return undefined;
		const points = vertices.slice(1).flatMap((vertex, hop) => {
			const previous = required(vertices[hop], "the start of a hop");
			const link = flight.link >= 0 ? flight.link : planIndexOf(this.#plan).linkBetween(previous, vertex);
			if (link === undefined) return [];
			return this.#plan.links[link]?.b === vertex ? pathOf(link) : pathOf(link).toReversed();
		});
		return points.length < 2 ? undefined : pointBeside(points, ratio);
	}

	/** Like `at`, but on one line that stands for the message's whole route. Each link has its share of the latency. */
	onLane(flight: FlightInfo, points: readonly Point[], atUs: number): Point | undefined {
		const ratio = this.#progressRatio(flight, atUs);
		if (ratio === undefined) return undefined;
		const routes = this.#plannedRoutes;
		const directions = routes.directionsBetween(flight.from, flight.to);
		const hop = directions.findIndex((direction) => direction >> 1 === flight.link);
		if (hop < 0) return pointBeside(points, ratio);
		const latencyUsOf = (hops: readonly number[]): number => hops.reduce((us, each) => us + routes.floorUsOf(each), 0);
		const coveredUs = latencyUsOf(directions.slice(0, hop)) + latencyUsOf(directions.slice(hop, hop + 1)) * ratio;
		return pointBeside(points, coveredUs / latencyUsOf(directions));
	}

	nameOf({ name }: FlightInfo): string {
		return this.#plan.names[name] ?? "";
	}

	/** Fraction of the route to show as covered. */
	#progressRatio(flight: FlightInfo, atUs: number): number | undefined {
		const { enteredUs, arrivesUs, link, backward } = flight;
		if (isLost(flight)) return lossRatioOf(flight);
		const floorUs = flight.floorUs ?? this.#plan.links[link]?.[backward ? "backward" : "forward"].floorUs ?? 0;
		const endUs = arrivesUs < 0 ? undefined : arrivesUs;
		const ratio = progressOf({ sentUs: enteredUs, endUs }, atUs, floorUs * expectedLatencyFactor);
		if (ratio === undefined || endUs === undefined || flight.fate !== "lost") return ratio;
		// A message that will be lost on the way gets only that far.
		return ratio * Math.min(1, (endUs - enteredUs) / Math.max(1, floorUs));
	}

	#routeOf({ link, backward, from, to }: FlightInfo): readonly number[] {
		const crossedLink = link < 0 ? undefined : this.#plan.links[link];
		if (crossedLink === undefined) return this.#plannedRoutes.between(from, to);
		return backward ? [crossedLink.b, crossedLink.a] : [crossedLink.a, crossedLink.b];
	}
}

/** The point at `ratio` between the two nodes, which would otherwise hide the message, and to the right of the path. */
function pointBeside(points: readonly Point[], ratio: number): Point {
	const lengths = segmentLengths(points);
	const margin = Math.min(0.3, endMarginPx / lengths.reduce((sum, length) => sum + length, 1));
	const along = margin + ratio * (1 - 2 * margin);
	const point = pointAlong(points, along, lengths);
	return offsetFromLine(point, pointAlong(points, along + 0.01, lengths), point, lineOffsetPx);
}
