/**
 * Test harness for the network alone, without nodes: injects messages, advances time as the kernel does, and records
 * the outcome.
 */

import { InFlightMessage } from "../../../src/core/network/in-flight-message.ts";
import { Network } from "../../../src/core/network/network.ts";
import type { NetworkLog } from "../../../src/core/network/network-log.ts";
import type { Command } from "../../../src/shared/command/command.ts";
import { fullRange } from "../../../src/shared/encoding/byte-range.ts";
import type { DropReason } from "../../../src/shared/events/event-schema.ts";
import type { LinkPlan, Plan } from "../../../src/shared/plan/plan.ts";
import { frontPlan, nodePlan } from "./plans.ts";

export interface GraphOptions {
	/** Number of nodes, 2 by default. In links, switch indices follow the node indices. */
	readonly nodes?: number;
	readonly switches?: number;
}

/** A plan with nodes n0, n1, ..., switches s0, s1, ... and the given links. */
export function graph(links: readonly LinkPlan[], { nodes = 2, switches = 0 }: GraphOptions = {}): Plan {
	return frontPlan({
		nodes: Array.from({ length: nodes }, (_, i) => nodePlan(`n${i}`)),
		regions: [],
		switches: Array.from({ length: switches }, (_, i) => ({ name: `s${i}`, region: -1 })),
		links,
	});
}

export interface Arrival {
	readonly atUs: number;
	readonly to: number;
	readonly from: number;
	readonly sequence: number;
	readonly copy: number;
}

export interface SendOptions {
	readonly atUs?: number;
	readonly from?: number;
	readonly to?: number;
	readonly sequence?: number;
	readonly bodyBytes?: number;
}

export class NetworkHarness implements NetworkLog {
	readonly network: Network;
	/** One line per network event: `atUs kind from#sequence.copy ...`. */
	readonly lines: string[] = [];
	readonly arrivals: Arrival[] = [];
	readonly down = new Set<number>();
	#sequence = 0;

	constructor(plan: Plan, { seed = 1, exploreRaces = false } = {}) {
		this.network = new Network(plan, seed, exploreRaces, this);
	}

	messageDropped(atUs: number, { from, sequence, copy }: InFlightMessage, link: number, reason: DropReason): void {
		this.lines.push(`${atUs} ${reason} ${from}#${sequence}.${copy} link ${link}`);
	}

	messageDuplicated(atUs: number, { from, sequence, copy }: InFlightMessage, link: number): void {
		this.lines.push(`${atUs} duplicated ${from}#${sequence}.${copy} link ${link}`);
	}

	messageHeld(atUs: number, { from, sequence, copy }: InFlightMessage, link: number): void {
		this.lines.push(`${atUs} held ${from}#${sequence}.${copy} link ${link}`);
	}

	messageForwarded(atUs: number, { from, sequence, copy }: InFlightMessage, vertex: number, link: number): void {
		this.lines.push(`${atUs} forwarded ${from}#${sequence}.${copy} vertex ${vertex} link ${link}`);
	}

	/** Runs everything before `atUs`, in windows like the kernel's. */
	runTo(atUs: number): this {
		const { network } = this;
		for (;;) {
			const nextUs = Math.min(network.nextDeliveryUs(), network.nextHopUs());
			if (nextUs >= atUs) return this;
			const endUs = Math.min(nextUs + network.lookaheadUs(), atUs);
			network.takeDeliveries(endUs, (node, { atUs: arrivedUs, from, sequence, copy }) => {
				if (this.down.has(node)) return false;
				this.arrivals.push({ atUs: arrivedUs, to: node, from, sequence, copy });
				return true;
			});
			network.advanceHops(endUs);
		}
	}

	/** @returns the sequence number */
	send({ atUs = 0, from = 0, to = 1, sequence = this.#sequence + 1, bodyBytes = 36 }: SendOptions = {}): number {
		this.#sequence = sequence;
		this.runTo(atUs);
		const message = new InFlightMessage();
		message.from = from;
		message.to = to;
		message.sequence = sequence;
		message.sentUs = atUs;
		message.body = fullRange(new Uint8Array(bodyBytes));
		this.network.send(message);
		return sequence;
	}

	apply(command: Command, atUs: number): string | null {
		this.runTo(atUs);
		return this.network.apply(command, atUs);
	}

	/** Runs until the network is idle. Returns one `atUs from#sequence.copy > to` line per delivery. */
	finish(): string[] {
		this.runTo(Number.POSITIVE_INFINITY);
		return this.arrivals.map(({ atUs, from, sequence, copy, to }) => `${atUs} ${from}#${sequence}.${copy} > ${to}`);
	}
}
