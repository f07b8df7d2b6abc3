/**
 * The simulated network: routes each message hop by hop from send to arrival, and applies fault commands. `Transit` models a single
 * link crossing. Call order matters only for FIFO links and bandwidth queues, which messages enter in log order. Runs on the
 * kernel's thread.
 *
 * Random draws are keyed by message identity, so adding a message or removing a fault does not change the outcome for other
 * messages.
 */
import { lengthOf } from "../../shared/byte-range.ts";
import type { Command, LinkDirection as CommandDirection } from "../../shared/command.ts";
import { assert, unreachable } from "../../shared/errors.ts";
import { messageBytesMax, type Plan } from "../../shared/plan.ts";
import { usMax } from "../../shared/units.ts";
import { JitterSamplers } from "../distributions/samplers.ts";
import type { Delivery } from "../executor.ts";
import { Philox } from "../random.ts";
import { InFlightMessage } from "./flight.ts";
import { LinkDirection } from "./link-direction.ts";
import {
	isNetworkCommand,
	type NetworkCommand,
	propertiesToRestore,
	type RestoredProperty,
	restoreProperties,
	setLinkRejectionReason,
	setProperty,
} from "./network-command.ts";
import type { NetworkLog } from "./network-log.ts";
import { Partition } from "./partition.ts";
import { Routing } from "./routing.ts";
import { Transit } from "./transit.ts";

/** An in-flight message, for views. */
export interface InFlightSummary {
	readonly from: number;
	readonly to: number;
	readonly link: number;
	readonly direction: "forward" | "backward";
	readonly enteredUs: number;
	/** Arrival time at the end of this link; Infinity while a clog holds the message. */
	readonly arrivesUs: number;
	readonly sequence: number;
	readonly copy: number;
	readonly name: number;
	readonly isReply: boolean;
}

/** Receives an arriving message. Returns false if the receiver is down. */
export type DeliverySink = (node: number, delivery: Delivery) => boolean;

export class Network {
	readonly #plan: Plan;
	readonly #log: NetworkLog;
	readonly #directions: readonly LinkDirection[];
	readonly #transit: Transit;
	readonly #routing: Routing;
	readonly #partition: Partition;
	#lookaheadUs: number;

	constructor(plan: Plan, seed: number, exploreRaces: boolean, log: NetworkLog) {
		this.#plan = plan;
		this.#log = log;
		const samplers = new JitterSamplers();
		this.#directions = plan.links.flatMap((link, index) => [
			new LinkDirection({ index: 2 * index, link: index, from: link.a, to: link.b }, link.forward, samplers),
			new LinkDirection({ index: 2 * index + 1, link: index, from: link.b, to: link.a }, link.backward, samplers),
		]);
		this.#transit = new Transit({ directions: this.#directions, philox: new Philox(seed), exploreRaces, log });
		this.#routing = new Routing(this.#directions, plan.nodes.length, plan.nodes.length + plan.switches.length);
		this.#partition = new Partition(plan.nodes.length);
		this.#lookaheadUs = this.#smallestFloor();
	}

	/** The smallest minimum latency of any direction that is not cut, or Infinity. No message sent now can arrive sooner. */
	lookaheadUs(): number {
		return this.#lookaheadUs;
	}

	/** Time of the next delivery, or Infinity. */
	nextDeliveryUs(): number {
		return this.#transit.deliveries.nextUs;
	}

	/** Time of the next internal event (an arrival at a switch or a deferred drop), or Infinity. */
	nextHopUs(): number {
		return this.#transit.events.nextUs;
	}

	/** Sends a message at `flight.sentUs`. Call in log order, after its `messageSent` event and after `advanceHops(flight.sentUs)`. */
	send(flight: InFlightMessage): void {
		const atUs = flight.sentUs;
		this.#transit.breakTie(flight);
		if (lengthOf(flight.body) > messageBytesMax) this.#log.messageDropped(atUs, flight, -1, "tooLarge");
		else if (this.#partition.separates(flight.from, flight.to)) this.#log.messageDropped(atUs, flight, -1, "partition");
		else {
			const next = this.#routing.next(flight.from, flight.to);
			if (next < 0) this.#log.messageDropped(atUs, flight, -1, "noRoute");
			else this.#transit.enter(flight, this.#directions[next] as LinkDirection, atUs);
		}
	}

	/** Processes internal events strictly before `beforeUs`, in key order. */
	advanceHops(beforeUs: number): void {
		const { events } = this.#transit;
		while (events.nextUs < beforeUs) {
			const flight = events.pop();
			if (flight.fate === "corruption") this.#log.messageDropped(flight.atUs, flight, flight.direction >> 1, "corruption");
			else if (flight.fate === "nodeDown") this.#log.messageDropped(flight.atUs, flight, -1, "nodeDown");
			else this.#forward(flight);
		}
	}

	/**
	 * Passes every delivery strictly before `endUs` to the sink, in key order. A rejected one is logged as `nodeDown` when
	 * `advanceHops` reaches its time.
	 */
	takeDeliveries(endUs: number, sink: DeliverySink): void {
		const { deliveries } = this.#transit;
		while (deliveries.nextUs < endUs) {
			const flight = deliveries.pop();
			if (!sink(flight.to, flight)) this.#transit.bounce(flight);
		}
	}

	/**
	 * Takes back a delivery whose node stopped before handling it. It is logged as `nodeDown` at its `atUs`, which must not precede
	 * the log's latest event.
	 */
	returnDelivery(delivery: Delivery): void {
		assert(delivery instanceof InFlightMessage, "a returned delivery is an InFlightMessage");
		this.#transit.bounce(delivery);
	}

	/** Number of in-flight messages, including duplicates. */
	get inFlightCount(): number {
		return this.#transit.count;
	}

	/** Up to `limit` in-flight messages: moving ones in key order, then those held by clogs. */
	inFlight(limit = Number.POSITIVE_INFINITY): InFlightSummary[] {
		return this.#transit.flights(limit).map((flight) => ({
			from: flight.from,
			to: flight.to,
			link: flight.direction >> 1,
			direction: (flight.direction & 1) === 0 ? "forward" : "backward",
			enteredUs: flight.enteredUs,
			arrivesUs: flight.atUs,
			sequence: flight.sequence,
			copy: flight.copy,
			name: flight.name,
			isReply: flight.inReplyTo !== 0,
		}));
	}

	/** The link properties that a heal command would reset. */
	restoredBy(command: NetworkCommand): readonly RestoredProperty[] {
		if (command.kind === "heal") return propertiesToRestore(this.#plan, this.#bothDirections(command.link), command.direction);
		if (command.kind !== "healAll") return [];
		return this.#plan.links.flatMap((_, link) => propertiesToRestore(this.#plan, this.#bothDirections(link), "both"));
	}

	/** Why the command cannot be applied in the current state, or null. Has no side effects. */
	rejectionReason(command: Command): string | null {
		if (!isNetworkCommand(command)) return null;
		switch (command.kind) {
			case "setLink":
				return setLinkRejectionReason(this.#plan, command);
			case "partition":
				return this.#partition.rejectionReason(command.groups, this.#plan.nodes);
			case "drop":
				return this.#messageRejectionReason(command, 0);
			case "delay":
				return this.#messageRejectionReason(command, command.byUs);
			default:
				return null;
		}
	}

	/**
	 * Applies a command at a window boundary: after all events before `atUs` and before any at `atUs`. Messages that it drops or holds
	 * are logged during the call, in key order.
	 * @returns the rejection reason if nothing was changed, otherwise null
	 */
	apply(command: Command, atUs: number): string | null {
		if (!isNetworkCommand(command)) return null;
		const reason = this.rejectionReason(command);
		if (reason !== null) return reason;
		assert(this.nextDeliveryUs() >= atUs && this.nextHopUs() >= atUs, "no network event is pending before a command");
		this.#execute(command, atUs);
		if (command.kind === "drop" || command.kind === "delay") return null;
		this.#routing.topologyChanged();
		this.#lookaheadUs = this.#smallestFloor();
		return null;
	}

	/** Forwards a message from a switch along the currently shortest path. */
	#forward(flight: InFlightMessage): void {
		const { atUs, vertex } = flight;
		const next = this.#routing.next(vertex, flight.to);
		if (next < 0) {
			this.#log.messageDropped(atUs, flight, -1, "noRoute");
			return;
		}
		const direction = this.#directions[next] as LinkDirection;
		this.#log.messageForwarded(atUs, flight, vertex, direction.link);
		flight.hops++;
		this.#transit.enter(flight, direction, atUs);
	}

	#execute(command: NetworkCommand, atUs: number): void {
		switch (command.kind) {
			case "cut":
				for (const direction of this.#directionsOf(command)) this.#cut(direction, atUs);
				return;
			case "clog":
				for (const direction of this.#directionsOf(command)) if (direction.state !== "clogged") this.#transit.clog(direction, atUs);
				return;
			case "heal":
				for (const direction of this.#directionsOf(command)) this.#heal(direction, atUs);
				return;
			case "healAll":
				this.#partition.clear();
				for (const direction of this.#directions) this.#heal(direction, atUs);
				return;
			case "partition":
				this.#partition.set(command.groups);
				this.#transit.drop((flight) => this.#partition.separates(flight.from, flight.to), atUs, "partition");
				return;
			case "setLink":
				for (const direction of this.#directionsOf(command)) setProperty(direction, command.property, command.value);
				return;
			case "drop":
				this.#transit.drop((flight) => flight.from === command.from && flight.sequence === command.sequence, atUs, "command");
				return;
			case "delay":
				this.#transit.delay((flight) => flight.from === command.from && flight.sequence === command.sequence, command.byUs);
				return;
			default:
				unreachable(command);
		}
	}

	#directionsOf({ link, direction }: { readonly link: number; readonly direction: CommandDirection }): LinkDirection[] {
		const both = this.#bothDirections(link);
		return direction === "both" ? [...both] : [both[direction === "forward" ? 0 : 1]];
	}

	#bothDirections(link: number): readonly [LinkDirection, LinkDirection] {
		return [this.#directions[2 * link] as LinkDirection, this.#directions[2 * link + 1] as LinkDirection];
	}

	#cut(direction: LinkDirection, atUs: number): void {
		this.#transit.drop((flight) => flight.direction === direction.index, atUs, "cut");
		direction.state = "cut";
		direction.clear();
	}

	#heal(direction: LinkDirection, atUs: number): void {
		const planned = this.#plan.links[direction.link] as Plan["links"][number];
		restoreProperties(direction, (direction.index & 1) === 0 ? planned.forward : planned.backward);
		if (direction.state === "clogged") this.#transit.release(direction, atUs);
		else direction.state = "live";
	}

	#messageRejectionReason({ from, sequence }: { readonly from: number; readonly sequence: number }, delayUs: number): string | null {
		const flights = this.#transit.flights().filter((flight) => flight.from === from && flight.sequence === sequence);
		if (flights.length === 0)
			return `message ${sequence} of ${this.#plan.nodes[from]?.name ?? `node ${from}`} is not on its way: it has arrived, was lost or was never sent`;
		if (!Number.isSafeInteger(delayUs) || delayUs < 0) return `a delay of ${delayUs} us; it must be a whole number of microseconds, 0 at least`;
		const latestUs = Math.max(...flights.map(({ atUs, sentUs }) => (atUs === Number.POSITIVE_INFINITY ? sentUs : atUs)));
		return latestUs + delayUs <= usMax ? null : `a delay of ${delayUs} us leads beyond the end of time`;
	}

	#smallestFloor(): number {
		let smallest = Number.POSITIVE_INFINITY;
		for (const direction of this.#directions) if (direction.carries && direction.floorUs < smallest) smallest = direction.floorUs;
		return smallest;
	}
}
