/**
 * Positions and icons of in-flight messages on the topology, shared by the window and SVG exports. Pure; routes are
 * cached.
 */

import { isReplyType, messageLabel } from "../events/program-messages.ts";
import type { Plan } from "../plan/plan.ts";
import { planIndexOf } from "../plan/plan-index.ts";
import { distance, offsetFromLine, type Point, pointAlong, progressOf, Routes } from "./message-path.ts";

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
	/** The link that it is crossing; -1 if the times cover the whole route. */
	readonly link: number;
	readonly backward: boolean;
	readonly enteredUs: number;
	/** -1 if unknown. */
	readonly arrivesUs: number;
	/** The outcome, if known. */
	readonly fate: "delivered" | "lost" | "unknown" | string;
	/** The time of the loss for a message that was just lost; otherwise null. */
	readonly lostUs?: number | null;
}

/** A message's display state. It selects the icon, so that the state is not conveyed by colour alone. */
export type MessageForm = "message" | "reply" | "lost" | "held";

export interface MessageStyle {
	readonly form: MessageForm;
	/** A duplicate made by a link. */
	readonly isCopy: boolean;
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

export class InFlightPositions {
	readonly #plan: Plan;
	readonly #routes: Routes;
	/** Expected latency of each link: its minimum latency (`floorUs`) plus 20%. */
	readonly #expectedLinkUs: readonly number[];

	constructor(plan: Plan) {
		const { nodes, switches, links } = plan;
		this.#plan = plan;
		this.#routes = new Routes(
			nodes.length + switches.length,
			links.map(({ a, b, forward }) => ({ a, b, costUs: forward.floorUs })),
		);
		this.#expectedLinkUs = links.map(({ forward }) => forward.floorUs * 1.2 + 1);
	}

	formOf(flight: FlightInfo): MessageForm {
		if (flight.fate === "lost") return "lost";
		if (flight.arrivesUs < 0 && flight.link >= 0) return "held";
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
		const ratio = this.#progressRatio(flight, vertices, atUs);
		if (ratio === undefined) return undefined;
		const points = vertices.slice(1).flatMap((vertex, hop) => {
			const link =
				flight.link >= 0 ? flight.link : (planIndexOf(this.#plan).linkBetween(vertices[hop] as number, vertex) ?? -1);
			return this.#plan.links[link]?.b === vertex ? pathOf(link) : pathOf(link).toReversed();
		});
		return points.length < 2 ? undefined : pointBeside(points, ratio);
	}

	/** Fraction of the route to show as covered. */
	#progressRatio(
		{ enteredUs, arrivesUs, lostUs, fate, link }: FlightInfo,
		vertices: readonly number[],
		atUs: number,
	): number | undefined {
		if (lostUs !== undefined && lostUs !== null) {
			// Live: show where it was lost, or half-way if unknown.
			const ratio = arrivesUs > enteredUs ? (lostUs - enteredUs) / (arrivesUs - enteredUs) : 0.5;
			return Math.min(0.8, Math.max(0.15, ratio));
		}
		const expectedUs = link >= 0 ? (this.#expectedLinkUs[link] ?? 1) : this.#expectedRouteUs(vertices);
		const ratio = progressOf(
			{ sentUs: enteredUs, endUs: arrivesUs < 0 ? undefined : arrivesUs, outcome: "inFlight" },
			atUs,
			expectedUs,
		);
		// A lost message stops short of the receiver.
		return ratio !== undefined && fate === "lost" ? ratio * 0.72 : ratio;
	}

	/** Expected end-to-end latency. */
	#expectedRouteUs(vertices: readonly number[]): number {
		const { linkBetween } = planIndexOf(this.#plan);
		return vertices
			.slice(1)
			.reduce(
				(sum, vertex, i) => sum + (this.#expectedLinkUs[linkBetween(vertices[i] as number, vertex) ?? -1] ?? 1_000),
				1,
			);
	}

	#routeOf({ link, backward, from, to }: FlightInfo): readonly number[] {
		const crossedLink = link < 0 ? undefined : this.#plan.links[link];
		if (crossedLink === undefined) return this.#routes.between(from, to);
		return backward ? [crossedLink.b, crossedLink.a] : [crossedLink.a, crossedLink.b];
	}
}

/** The point at `ratio` between the two nodes, which would otherwise hide the message, and to the right of the path. */
function pointBeside(points: readonly Point[], ratio: number): Point {
	const lengths = points.slice(1).map((point, i) => distance(points[i] as Point, point));
	const margin = Math.min(0.3, endMarginPx / lengths.reduce((sum, length) => sum + length, 1));
	const along = margin + ratio * (1 - 2 * margin);
	const point = pointAlong(points, along, lengths);
	return offsetFromLine(point, pointAlong(points, along + 0.01, lengths), point, lineOffsetPx);
}
