/**
 * Folds the event log into the state that views draw; live, replayed and imported runs all use `apply`. Reads records
 * in place, and its memory depends on the plan, not on the length of the run. Independent of kernel and views. Pure.
 */

import { type MeasuredService, requestSpansOf } from "../check/service-measures.ts";
import {
	bodyOf,
	decodeRecord,
	offsetOf,
	readUs,
	recordAtWord,
	recordKindWord,
	recordNodeWord,
} from "../events/event-record.ts";
import { dropReasons, type EventKind, eventSchema, logLevels } from "../events/event-schema.ts";
import { faultChangeOf, type NodeFaults, noNodeFaults } from "../events/node-faults.ts";
import { decodeOrNull, oneLine } from "../events/preview.ts";
import { ignoredErrorRateText, parseStopReason } from "../events/recorded-texts.ts";
import {
	type FaultView,
	type MessageCounts,
	type NodeView,
	nodeStatuses,
	type ProgramFailure,
	type ProjectionSnapshot,
	programFailures,
} from "../events/snapshot.ts";
import type { Plan } from "../plan/plan.ts";
import { BalancerBeliefs } from "./balancer-beliefs.ts";
import { BalancerQueues } from "./balancer-queues.ts";
import { ClientRequestFold } from "./client-requests.ts";
import { DrainStates } from "./drain-states.ts";
import { eventText } from "./event-text.ts";
import { HardwareChanges } from "./hardware-changes.ts";
import { NetworkState } from "./network-state.ts";
import { NodeRateFold } from "./node-rates.ts";
import { isMissingProgramValue } from "./program-nodes.ts";
import { VisitorRates } from "./visitor-rates.ts";

const faultsMax = 200;
const errorCharsMax = 160;

const kindIds = Object.fromEntries(Object.entries(eventSchema).map(([kind, { id }]) => [kind, id])) as {
	readonly [K in EventKind]: number;
};
const controlIdMax = Math.max(
	...Object.values(eventSchema).map((schema) => (schema.class === "control" ? schema.id : 0)),
);

const offsets = {
	crashIncarnation: offsetOf("nodeCrashed", "incarnation"),
	bootIncarnation: offsetOf("nodeBooted", "incarnation"),
	factorMilli: offsetOf("nodeSlowed", "factorMilli"),
	askedUs: offsetOf("computeFinished", "askedUs"),
	startedUs: offsetOf("computeFinished", "startedUs"),
	dropReason: offsetOf("messageDropped", "reason"),
	dropLink: offsetOf("messageDropped", "link"),
	dropTo: offsetOf("messageDropped", "to"),
	logLevel: offsetOf("logLine", "level"),
};

const statusDown = nodeStatuses.indexOf("down");
const statusBooting = nodeStatuses.indexOf("booting");
const statusUp = nodeStatuses.indexOf("up");
const statusPaused = nodeStatuses.indexOf("paused");
const statusOff = nodeStatuses.indexOf("off");
const errorLevel = logLevels.indexOf("error");

interface NodeError {
	readonly atUs: number;
	readonly text: string;
	readonly programFailure: ProgramFailure | undefined;
}

export class Projection {
	readonly #plan: Plan;
	#virtualUs = 0;
	#eventCount = 0;
	#sentCount = 0;
	#deliveredCount = 0;
	#duplicatedCount = 0;
	#commandsApplied = 0;
	#commandsRefused = 0;
	readonly #droppedByReason = new Float64Array(dropReasons.length);

	readonly #status: Uint8Array;
	readonly #incarnation: Int32Array;
	#restartedUs = new Map<number, number>();
	readonly #factorMilli: Int32Array;
	#nodeFaults = new Map<number, NodeFaults>();
	#hardware: HardwareChanges;
	#drains: DrainStates;
	#visitorRates: VisitorRates;
	#beliefs: BalancerBeliefs;
	#queues: BalancerQueues;
	#ignoringErrorRate = new Set<number>();
	readonly #crashes: Float64Array;
	readonly #messagesIn: Float64Array;
	readonly #messagesOut: Float64Array;
	#errors: (NodeError | undefined)[];
	#rates: NodeRateFold;
	#requests: ClientRequestFold;

	#network: NetworkState;
	readonly #linkDropped: Float64Array;
	#faults: FaultView[] = [];

	/** @param services without them, the snapshots have no requests of clients */
	constructor(plan: Plan, services: Iterable<MeasuredService> = []) {
		const nodeCount = plan.nodes.length;
		this.#plan = plan;
		// Other nodes than spares start as booting, so that none appears down before its first boot.
		this.#status = Uint8Array.from(plan.nodes, ({ startsOff }) => (startsOff ? statusOff : statusBooting));
		this.#incarnation = new Int32Array(nodeCount);
		this.#factorMilli = new Int32Array(nodeCount).fill(1_000);
		this.#hardware = new HardwareChanges(plan);
		this.#drains = new DrainStates(plan);
		this.#visitorRates = new VisitorRates(plan);
		this.#beliefs = new BalancerBeliefs(plan);
		this.#queues = new BalancerQueues(plan);
		this.#crashes = new Float64Array(nodeCount);
		this.#messagesIn = new Float64Array(nodeCount);
		this.#messagesOut = new Float64Array(nodeCount);
		this.#errors = plan.nodes.map(() => undefined);
		this.#rates = new NodeRateFold(plan);
		this.#requests = new ClientRequestFold(plan, requestSpansOf([...services]));
		this.#network = new NetworkState(plan);
		this.#linkDropped = new Float64Array(plan.links.length);
	}

	clone(): Projection {
		const copy = new Projection(this.#plan);
		copy.#virtualUs = this.#virtualUs;
		copy.#eventCount = this.#eventCount;
		copy.#sentCount = this.#sentCount;
		copy.#deliveredCount = this.#deliveredCount;
		copy.#duplicatedCount = this.#duplicatedCount;
		copy.#commandsApplied = this.#commandsApplied;
		copy.#commandsRefused = this.#commandsRefused;
		copy.#droppedByReason.set(this.#droppedByReason);
		copy.#status.set(this.#status);
		copy.#incarnation.set(this.#incarnation);
		copy.#restartedUs = new Map(this.#restartedUs);
		copy.#factorMilli.set(this.#factorMilli);
		copy.#nodeFaults = new Map(this.#nodeFaults);
		copy.#hardware = this.#hardware.clone();
		copy.#ignoringErrorRate = new Set(this.#ignoringErrorRate);
		copy.#drains = this.#drains.clone();
		copy.#visitorRates = this.#visitorRates.clone();
		copy.#beliefs = this.#beliefs.clone();
		copy.#queues = this.#queues.clone();
		copy.#crashes.set(this.#crashes);
		copy.#messagesIn.set(this.#messagesIn);
		copy.#messagesOut.set(this.#messagesOut);
		copy.#errors = [...this.#errors];
		copy.#rates = this.#rates.clone();
		copy.#requests = this.#requests.clone();
		copy.#network = this.#network.clone();
		copy.#linkDropped.set(this.#linkDropped);
		copy.#faults = [...this.#faults];
		return copy;
	}

	get events(): number {
		return this.#eventCount;
	}

	get network(): NetworkState {
		return this.#network;
	}

	/** Advances time without an event. */
	advanceTo(virtualUs: number): void {
		if (virtualUs > this.#virtualUs) this.#virtualUs = virtualUs;
		this.#rates.advanceTo(virtualUs);
	}

	/**
	 * Applies the record at `start`; records must come in log order.
	 * @param index the event's index in the log; needed if events are skipped
	 */
	apply(words: Int32Array, start: number, index = this.#eventCount): void {
		const atUs = readUs(words, start + recordAtWord);
		const node = words[start + recordNodeWord] as number;
		this.#virtualUs = atUs;
		this.#rates.advanceTo(atUs);
		this.#eventCount = index + 1;
		const kind = words[start + recordKindWord] as number;
		switch (kind) {
			case kindIds.messageSent:
				this.#sentCount++;
				this.#messagesOut[node] = (this.#messagesOut[node] as number) + 1;
				this.#rates.onSent(node);
				return;
			case kindIds.messageDelivered:
				this.#deliveredCount++;
				this.#messagesIn[node] = (this.#messagesIn[node] as number) + 1;
				this.#rates.onDelivered(node);
				return;
			case kindIds.computeFinished:
				this.#applyCompute(words, start, node, atUs);
				return;
			case kindIds.spanStarted:
				this.#requests.onSpanStarted(words, start, node, atUs);
				this.#queues.onSpanStarted(words, start, node);
				return;
			case kindIds.spanFinished:
				this.#requests.onSpanFinished(words, start, node, atUs);
				this.#queues.onSpanFinished(words, start, node);
				return;
			case kindIds.messageDropped:
				this.#applyDrop(words, start, node);
				return;
			case kindIds.messageDuplicated:
				this.#duplicatedCount++;
				return;
			case kindIds.logLine:
				if (words[start + offsets.logLevel] === errorLevel) this.#recordError(words, start, node, atUs);
				if (this.#nodeFaults.has(node) && decodeOrNull(bodyOf(words, start)) === ignoredErrorRateText)
					this.#ignoringErrorRate.add(node);
				this.#drains.onLogLine(words, start, node);
				this.#beliefs.onLogLine(words, start, node);
				return;
			case kindIds.measured:
				this.#hardware.onMeasured(words, start, node);
				return;
			case kindIds.answered:
				this.#drains.onAnswer(words, start, node);
				return;
			case kindIds.diskFailed:
				this.#recordError(words, start, node, atUs);
				return;
			default:
				if (kind <= controlIdMax) this.#applyControl(kind, words, start, index);
		}
	}

	messages(): MessageCounts {
		const dropped: { [reason in (typeof dropReasons)[number]]?: number } = {};
		for (const [index, reason] of dropReasons.entries())
			if ((this.#droppedByReason[index] as number) > 0) dropped[reason] = this.#droppedByReason[index] as number;
		return { sent: this.#sentCount, delivered: this.#deliveredCount, dropped, duplicated: this.#duplicatedCount };
	}

	snapshot(): ProjectionSnapshot {
		return {
			virtualUs: this.#virtualUs,
			events: this.#eventCount,
			messages: this.messages(),
			nodes: this.#plan.nodes.map((_, node) => this.#nodeView(node)),
			links: this.#network.links.map((link, index) => ({ ...link, dropped: this.#linkDropped[index] as number })),
			partition: this.#network.partition,
			faults: [...this.#faults],
			commandsApplied: this.#commandsApplied,
			commandsRefused: this.#commandsRefused,
		};
	}

	#nodeView(node: number): NodeView {
		const { name, role } = this.#plan.nodes[node] as Plan["nodes"][number];
		const status = nodeStatuses[this.#status[node] as number] as NodeView["status"];
		const error = this.#errors[node];
		const faults = this.#nodeFaults.get(node);
		const hardware = this.#hardware.of(node);
		const drain = this.#drains.of(node);
		const visitorRate = this.#visitorRates.of(node);
		const beliefs = this.#beliefs.of(node);
		const queued = this.#queues.of(node);
		const requests = this.#requests.of(node, this.#virtualUs);
		return {
			name,
			role,
			status,
			incarnation: this.#incarnation[node] as number,
			...(this.#restartedUs.has(node) ? { restartedUs: this.#restartedUs.get(node) as number } : {}),
			...(status === "down" && { downSinceUs: this.#rates.crashedUsOf(node) }),
			factorMilli: this.#factorMilli[node] as number,
			...(faults === undefined ? {} : { faults }),
			...(hardware === undefined ? {} : { hardware }),
			...(this.#ignoringErrorRate.has(node) ? { ignoresErrorRate: true } : {}),
			...(drain === undefined ? {} : { drain }),
			...(visitorRate === undefined ? {} : { visitorRate }),
			...(beliefs === undefined ? {} : { beliefs }),
			...(queued > 0 && { queued }),
			...(requests === undefined ? {} : { requests }),
			...this.#rates.of(node, status),
			messagesIn: this.#messagesIn[node] as number,
			messagesOut: this.#messagesOut[node] as number,
			crashes: this.#crashes[node] as number,
			...(status === "down" && error?.programFailure !== undefined && { programFailure: error.programFailure }),
			lastError: error?.text ?? "",
			lastErrorUs: error?.atUs ?? -1,
		};
	}

	#applyCompute(words: Int32Array, start: number, node: number, atUs: number): void {
		const askedUs = readUs(words, start + offsets.askedUs);
		const startedUs = readUs(words, start + offsets.startedUs);
		this.#rates.onWorkFinished(node, { askedUs, startedUs, atUs });
	}

	#applyDrop(words: Int32Array, start: number, from: number): void {
		const reason = words[start + offsets.dropReason] as number;
		const to = words[start + offsets.dropTo] as number;
		const loggedLink = words[start + offsets.dropLink] as number;
		// A message never enters a link that is already cut or blocked, so its event names no link.
		const isStopped = dropReasons[reason] === "noRoute" || dropReasons[reason] === "partition";
		const link = loggedLink < 0 && isStopped ? this.#network.obstacleBetween(from, to) >> 1 : loggedLink;
		this.#droppedByReason[reason] = (this.#droppedByReason[reason] as number) + 1;
		if (link >= 0) this.#linkDropped[link] = (this.#linkDropped[link] as number) + 1;
	}

	/** Control events are rare, so this path need not be fast. */
	#applyControl(kind: number, words: Int32Array, start: number, index: number): void {
		const atUs = readUs(words, start + recordAtWord);
		const node = words[start + recordNodeWord] as number;
		this.#hardware.apply(words, start);
		switch (kind) {
			case kindIds.commandApplied:
				this.#commandsApplied++;
				return; // its effects follow as separate events
			case kindIds.commandRefused:
				this.#commandsRefused++;
				break;
			case kindIds.nodeBooted:
				this.#rates.onLifecycle(node, "booted", atUs);
				this.#status[node] = statusUp;
				this.#incarnation[node] = words[start + offsets.bootIncarnation] as number;
				if (this.#incarnation[node] === 1) return;
				this.#restartedUs.set(node, atUs);
				break;
			case kindIds.nodeCrashed:
				this.#rates.onLifecycle(node, "crashed", atUs);
				this.#drains.onCrash(node);
				this.#visitorRates.onCrash(node);
				this.#beliefs.onCrash(node);
				this.#queues.onCrash(node);
				this.#requests.onCrash(node, atUs);
				this.#hardware.onCrash(node);
				this.#status[node] = statusDown;
				this.#crashes[node] = (this.#crashes[node] as number) + 1;
				this.#recordError(words, start, node, atUs);
				break;
			case kindIds.nodeRestarting:
			case kindIds.nodeSwitchedOn:
				this.#status[node] = statusBooting;
				break;
			case kindIds.nodePaused:
				this.#rates.onLifecycle(node, "paused", atUs);
				this.#status[node] = statusPaused;
				break;
			case kindIds.nodeResumed:
				this.#rates.onLifecycle(node, "resumed", atUs);
				this.#status[node] = statusUp;
				break;
			case kindIds.asked:
				this.#visitorRates.onAsked(words, start, node);
				break;
			case kindIds.nodeSlowed:
				this.#factorMilli[node] = words[start + offsets.factorMilli] as number;
				break;
			default: {
				const event = decodeRecord(words, start);
				if (typeof event === "string") return;
				const change = faultChangeOf(event);
				if (change === null) this.#network.apply(event);
				else this.#nodeFaults.set(node, { ...noNodeFaults, ...this.#nodeFaults.get(node), ...change });
			}
		}
		this.#recordFault(words, start, index);
	}

	#recordError(words: Int32Array, start: number, node: number, atUs: number): void {
		const event = decodeRecord(words, start);
		if (
			typeof event === "string" ||
			node < 0 ||
			node >= this.#errors.length ||
			isMissingProgramValue(event, this.#plan)
		)
			return;
		const body = decodeOrNull(event.body);
		const detail = typeof body === "string" ? body : "";
		const reason = event.fields.reason === undefined ? "" : String(event.fields.reason);
		const isUnintendedCrash = event.kind === "nodeCrashed" && parseStopReason(detail) === null;
		const programFailure = programFailures.find((failure) => isUnintendedCrash && failure === reason);
		const text = [reason, detail].filter((part) => part !== "").join(": ");
		this.#errors[node] = { atUs, text: oneLine(text, errorCharsMax), programFailure };
	}

	#recordFault(words: Int32Array, start: number, index: number): void {
		const event = decodeRecord(words, start);
		if (typeof event === "string") return;
		if (this.#faults.length >= faultsMax * 2) this.#faults = this.#faults.slice(-faultsMax);
		this.#faults.push({ index, atUs: event.atUs, kind: event.kind, text: eventText(event, this.#plan) });
	}
}
