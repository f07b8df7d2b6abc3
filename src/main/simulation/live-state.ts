/**
 * Run state that only the UI needs: in-flight and lost messages, node clocks, latest facts, traffic and node contents.
 * Headless runs skip it. Read-only; runs on the cluster thread.
 */

import type { Executor } from "../../core/executor.ts";
import type { Kernel } from "../../core/kernel.ts";
import { type InFlightSummary, summariseFlight } from "../../core/network/network.ts";
import { sampleFastFlights } from "../../drawing/fast-flights.ts";
import { readMessageType } from "../../shared/events/program-messages.ts";
import type { Traffic } from "../../shared/events/traffic.ts";
import { programMessageName } from "../../shared/program/message.ts";
import { type FactQueryResult, LatestFacts } from "../../shared/projection/latest-facts.ts";
import { MessageTypes } from "../../shared/projection/message-types.ts";
import { BatchedTraffic } from "./batched-traffic.ts";
import type { NodeContents, RenderState } from "./cluster-protocol.ts";
import { lossVisibleUs, RecentLosses } from "./recent-losses.ts";
import { createTrafficFold } from "./traffic-folds.ts";

const reportedFlightsMax = 2_000;
const reportedInboxMax = 1_000;

const emptyContents: NodeContents = {
	services: null,
	disks: null,
	atUs: 0,
	wallUs: 0,
	wallReads: null,
	timers: [],
	timersOmitted: 0,
	inbox: [],
	inboxOmitted: 0,
	thread: null,
};

export class LiveState {
	readonly #kernel: Kernel;
	readonly #facts = new LatestFacts();
	readonly #traffic: BatchedTraffic | undefined;
	readonly #losses: RecentLosses;
	readonly #messageTypes: MessageTypes | null;
	/** In-flight messages of the previous report. */
	#flights: readonly InFlightSummary[] = [];

	constructor(kernel: Kernel) {
		this.#kernel = kernel;
		this.#losses = new RecentLosses(kernel.plan);
		kernel.log.observe(this.#facts);
		kernel.log.observe(this.#losses);
		const fold = createTrafficFold(kernel.plan, "full");
		this.#traffic = fold && new BatchedTraffic(fold);
		if (this.#traffic !== undefined) kernel.log.observe(this.#traffic);
		this.#messageTypes = MessageTypes.forPlan(kernel.plan);
		if (this.#messageTypes !== null) kernel.log.observe(this.#messageTypes);
	}

	/**
	 * @param paceRatio simulated seconds per wall second
	 * @param isSampled lists only a sample of the messages that are too fast to follow
	 */
	renderState(paceRatio: number, { isSampled = false }: { readonly isSampled?: boolean } = {}): RenderState {
		const { nowUs, plan } = this.#kernel;
		const lost = this.#losses.pruneAndList(nowUs - lossVisibleUs * paceRatio, this.#flights);
		this.#flights = this.#listInTransit();
		const wallClocksUs = plan.nodes.map((_, node) => this.#kernel.wallUs(node));
		const flights = isSampled ? sampleFastFlights(this.#flights, paceRatio) : this.#flights;
		return {
			wallClocksUs,
			flights: this.#withTypes(flights),
			lost: this.#withTypes(lost),
		};
	}

	/** A message that has left the network is in transit until its receiver handles it. */
	#listInTransit(): readonly InFlightSummary[] {
		const flights = [...this.#kernel.inFlight(reportedFlightsMax)];
		for (const node of this.#kernel.plan.nodes.keys()) {
			const roomCount = reportedFlightsMax - flights.length;
			if (roomCount <= 0) break;
			flights.push(...this.#kernel.inbox(node).slice(0, roomCount).map(summariseFlight));
		}
		return flights;
	}

	#withTypes<Flight extends InFlightSummary>(flights: readonly Flight[]): readonly Flight[] {
		const types = this.#messageTypes;
		return types === null
			? flights
			: flights.map((flight) => ({ ...flight, type: types.typeOf(flight.from, flight.sequence) }));
	}

	/**
	 * The latest published facts with the given names.
	 * @param nameIndices indices into the plan's names
	 */
	latestFacts(nameIndices: readonly number[]): FactQueryResult {
		return this.#facts.query(new Set(nameIndices));
	}

	traffic(): Traffic | undefined {
		return this.#traffic?.at(this.#kernel.nowUs);
	}
}

/** @param node an invalid index gives empty contents */
export function inspectNodeContents(kernel: Kernel, executor: Executor, node: number): NodeContents {
	if (!Number.isInteger(node) || node < 0 || node >= kernel.plan.nodes.length) return emptyContents;
	const { services, wallReads = null, timers, timersOmitted } = kernel.inspectNode(node) ?? emptyContents;
	const waiting = kernel.inbox(node);
	const inbox = waiting.slice(0, reportedInboxMax).map(({ from, sequence, name, atUs, body }) => {
		const isFromProgram = kernel.plan.names[name] === programMessageName;
		return {
			from,
			sequence,
			name,
			atUs,
			...(isFromProgram && { type: readMessageType(body.bytes.subarray(body.start, body.end)) }),
		};
	});
	const { nowUs: atUs } = kernel;
	const inboxOmitted = waiting.length - inbox.length;
	return {
		services,
		disks: kernel.inspectDisks(node),
		atUs,
		wallUs: kernel.wallUs(node),
		wallReads,
		timers,
		timersOmitted,
		inbox,
		inboxOmitted,
		thread: services === null ? null : (executor.threadUsage?.(node) ?? null),
	};
}
