/**
 * Links the program messages in a part of a log: each to the event that made its node send it, a reply to its call, and
 * a call to its timeout. Bodies come from users' programs, so any shape is tolerated. Pure.
 */

import { type DecodedEvent, decodeRecord, kindId } from "../events/event-record.ts";
import type { EventKind } from "../events/event-schema.ts";
import { messageKey } from "../events/message-pairing.ts";
import {
	hasFields,
	isProgramSend,
	type JsonFields,
	readMessageBody,
	readMessageType,
} from "../events/program-messages.ts";
import type { Plan } from "../plan/plan.ts";
import { type FiredTimer, matchTimeouts } from "./match-timeouts.ts";
import { runsProcess } from "./program-nodes.ts";

export interface Place {
	readonly index: number;
	readonly atUs: number;
}

/** An event that runs a handler. */
export interface Trigger extends Place {
	/** The message that arrived, or the call that timed out. The log does not say who waited for a timer or the disk, and not always which call timed out. */
	subject: Message | "timerOrDisk" | "unknown";
}

export interface Message extends Place {
	readonly from: number;
	readonly to: number;
	readonly type: string;
	/** The body without its type and ids. */
	readonly fields: JsonFields;
	/** Null unless a client has started a trace, which timers and the disk pass on. */
	readonly trace: string | null;
	readonly trigger: Trigger | undefined;
	readonly expectsReply: boolean;
	/** Its `msg_id`. */
	readonly id: JsonFields[string] | undefined;
	/** Set for a reply. */
	readonly call: Message | undefined;
	readonly replies: Message[];
	readonly deliveries: Place[];
	lossReason: string | null;
	/** Also null if the log does not show which of several calls timed out. */
	timeout: Place | null;
	/** Set if a client of a workload or an exercise gave up on this request. */
	deadlineUs: number | null;
}

export interface Crash extends Place {
	readonly node: number;
	lostWrites: number;
}

/** The name of the timer behind the timeout of a program's call. */
export const timeoutTimer = "program.timeout";
const clientTimeoutTimer = "maelstrom.timeout";
/** Events beyond these totals are ignored, which bounds the memory. */
const messagesMax = 100_000;
const bodyBytesMax = 16_000_000;

const kinds: readonly EventKind[] = [
	"messageSent",
	"messageDelivered",
	"messageDropped",
	"nodeBooted",
	"nodeCrashed",
	"timerFired",
	"diskWritten",
	"diskSynced",
	"diskRead",
	"diskFailed",
	"diskLost",
];

/** The first delivery of a reply to the call. */
export function answerOf(call: Message): (Place & { readonly reply: Message }) | undefined {
	const arrivals = call.replies.flatMap((reply) => reply.deliveries.map((place) => ({ ...place, reply })));
	return arrivals.sort((a, b) => a.index - b.index)[0];
}

/** The calls and fired timers of one start of a node. */
interface Start {
	readonly calls: Message[];
	readonly timers: (FiredTimer & { readonly trigger: Trigger; readonly isClient: boolean })[];
}

function linkTimeouts({ calls, timers }: Start): void {
	const openCalls = calls.map((call) => ({ sentIndex: call.index, answeredIndex: answerOf(call)?.index ?? null }));
	for (const [{ trigger, isClient }, position] of matchTimeouts(openCalls, timers)) {
		const call = calls[position] as Message;
		if (isClient) call.deadlineUs = trigger.atUs;
		else {
			call.timeout = trigger;
			trigger.subject = call;
		}
	}
}

export class ProgramTraffic {
	readonly kindIds: ReadonlySet<number> = new Set(kinds.map(kindId));
	readonly crashes: Crash[] = [];
	readonly plan: Plan;
	/** By sender and sequence number, in log order. */
	readonly #messages = new Map<string, Message>();
	/** By sender and `msg_id`. */
	readonly #calls = new Map<string, Message>();
	readonly #latestTriggers = new Map<number, Trigger>();
	readonly #starts: Start[][];
	#bodyBytes = 0;

	constructor(plan: Plan) {
		this.plan = plan;
		this.#starts = plan.nodes.map(() => [{ calls: [], timers: [] }]);
	}

	/** The messages in log order. Call it after the last event. */
	finish(): readonly Message[] {
		for (const start of this.#starts.flat()) linkTimeouts(start);
		return [...this.#messages.values()];
	}

	/** Accepts any event. */
	onEvent(words: Int32Array, start: number, index: number): void {
		const isFull = this.#messages.size >= messagesMax || this.#bodyBytes >= bodyBytesMax;
		if (isFull || !this.kindIds.has(words[start] as number)) return;
		const event = decodeRecord(words, start);
		if (typeof event === "string") return;
		const { kind, node, atUs, fields } = event;
		if (kind === "messageSent") this.#onSent(event, index);
		else if (kind === "messageDropped") {
			const message = this.#messages.get(messageKey(node, Number(fields.sequence)));
			if (message !== undefined) message.lossReason = String(fields.reason);
		} else if (kind === "nodeCrashed") this.crashes.push({ index, atUs, node, lostWrites: 0 });
		else if (kind === "diskLost") {
			const crash = this.crashes.findLast((candidate) => candidate.node === node);
			if (crash !== undefined) crash.lostWrites += Number(fields.lost) + Number(fields.torn);
		} else this.#onTrigger(event, index);
	}

	#onTrigger({ kind, node, atUs, fields }: DecodedEvent, index: number): void {
		const trigger: Trigger = { index, atUs, subject: "unknown" };
		const nodePlan = this.plan.nodes[node];
		// The timers of a process's node only play back its output.
		if (nodePlan === undefined || (kind === "timerFired" && runsProcess(nodePlan))) return;
		this.#latestTriggers.set(node, trigger);
		if (kind === "nodeBooted") this.#starts[node]?.push({ calls: [], timers: [] });
		else if (kind === "messageDelivered") {
			const message = this.#messages.get(messageKey(Number(fields.from), Number(fields.sequence)));
			message?.deliveries.push(trigger);
			trigger.subject = message ?? "unknown";
		} else {
			const timer = kind === "timerFired" ? this.plan.names[Number(fields.name)] : undefined;
			const isClient = timer === clientTimeoutTimer;
			const isTimeout = isClient || timer === timeoutTimer;
			if (kind === "timerFired")
				this.#starts[node]
					?.at(-1)
					?.timers.push({ index, sequence: Number(fields.timerSequence), isTimeout, isClient, trigger });
			trigger.subject = "timerOrDisk";
		}
	}

	#onSent(event: DecodedEvent, index: number): void {
		if (!isProgramSend(event, this.plan)) return;
		const { node, atUs, fields, body } = event;
		const value = readMessageBody(body);
		const {
			type: _type,
			msg_id: id,
			in_reply_to: inReplyTo,
			...content
		} = hasFields(value) ? value : ({} as JsonFields);
		this.#bodyBytes += body.length;
		const message: Message = {
			index,
			atUs,
			from: node,
			to: Number(fields.to),
			type: readMessageType(body),
			fields: content,
			trace: Number(fields.traceNode) < 0 ? null : `${fields.traceNode} ${fields.traceSequence}`,
			trigger: this.#latestTriggers.get(node),
			id,
			expectsReply: id != null && inReplyTo == null,
			call: inReplyTo == null ? undefined : this.#calls.get(JSON.stringify([fields.to, inReplyTo])),
			replies: [],
			deliveries: [],
			lossReason: null,
			timeout: null,
			deadlineUs: null,
		};
		this.#messages.set(messageKey(node, Number(fields.sequence)), message);
		message.call?.replies.push(message);
		if (!message.expectsReply) return;
		this.#calls.set(JSON.stringify([node, id]), message);
		this.#starts[node]?.at(-1)?.calls.push(message);
	}
}
