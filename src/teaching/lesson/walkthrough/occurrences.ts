/** Collects the events of a run that a walkthrough's selectors could mean, and pairs each message with its end. Pure. */

import type { PlainValue } from "../../../shared/codec.ts";
import { type DecodedEvent, kindId } from "../../../shared/events/event-record.ts";
import type { EventKind } from "../../../shared/events/event-schema.ts";
import { decidesFate, messageKey, messageStepOf } from "../../../shared/events/message-pairing.ts";
import { decodeOrNull } from "../../../shared/events/preview.ts";
import { eventName } from "../../../shared/events/program-messages.ts";
import { labelBody, type MessageShapes } from "../../../shared/plan/body-shape.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { OccurrenceKind, Selector } from "./selector.ts";

/** Later events are ignored, which bounds the memory and the search. */
const occurrencesMax = 100_000;

/** A position in the log. */
export interface LogPosition {
	readonly index: number;
	readonly atUs: number;
}

/** A message, timer, fact or other event. A message's position is that of its send event. */
export interface Occurrence extends LogPosition {
	readonly kind: OccurrenceKind;
	readonly name: string;
	readonly node: number;
	/** -1 unless it is a message. */
	readonly to: number;
	readonly body: PlainValue;
	/** With the names that its service gives to the positions of a message. */
	readonly labelledBody: PlainValue;
	/** A message's sender and sequence number; otherwise the index. */
	readonly id: string;
	/** The id of the message that a reply answers. */
	readonly request: string | undefined;
	readonly trace: string | undefined;
	/** A message's first delivery, or else its loss. */
	end: (LogPosition & { readonly isLost: boolean; readonly isCutOff: boolean }) | undefined;
}

function eventKindsOf({ kind, name }: Selector): readonly EventKind[] {
	if (kind === "message" || kind === "reply") return ["messageSent", "messageDelivered", "messageDropped"];
	return [kind === "timer" ? "timerFired" : kind === "fact" ? "factStated" : (name as EventKind)];
}

/** Tests the parts of a selector that depend on no name and no field. */
export function isCandidate(selector: Selector, { kind, name, node, to }: Occurrence): boolean {
	return (
		kind === selector.kind &&
		(selector.name === null || name === selector.name) &&
		(selector.nodes?.includes(node) ?? true) &&
		(selector.receivers?.includes(to) ?? true)
	);
}

export interface CollectorOptions {
	readonly selectors: readonly Selector[];
	readonly hiddenNodes: ReadonlySet<number>;
	readonly shapes: MessageShapes;
	/** Earlier events are ignored, also messages that were sent earlier. */
	readonly afterUs: number;
}

export class OccurrenceCollector {
	/** In the order of the log. */
	readonly occurrences: Occurrence[] = [];
	/** The names that the run has, also those that no selector means. */
	readonly namesByKind = new Map<OccurrenceKind, Set<string>>();
	readonly kindIds: ReadonlySet<number>;
	readonly #plan: Plan;
	readonly #options: CollectorOptions;
	readonly #messagesById = new Map<string, Occurrence>();

	constructor(plan: Plan, options: CollectorOptions) {
		this.#plan = plan;
		this.#options = options;
		this.kindIds = new Set(options.selectors.flatMap(eventKindsOf).map((kind) => kindId(kind)));
	}

	add(event: DecodedEvent, index: number): void {
		const { kind, atUs, node, fields } = event;
		if (atUs < this.#options.afterUs) return;
		this.#noteEnd(event, index);
		const { selectors, hiddenNodes, shapes } = this.#options;
		const occurrence = this.#describe(event, index);
		if (node < 0 || hiddenNodes.has(node) || hiddenNodes.has(occurrence.to)) return;
		const names = this.namesByKind.get(occurrence.kind) ?? new Set();
		this.namesByKind.set(occurrence.kind, names.add(occurrence.name));
		if (this.occurrences.length >= occurrencesMax || !selectors.some((each) => isCandidate(each, occurrence))) return;
		const body = occurrence.kind === "event" ? fields : decodeOrNull(event.body);
		const shape =
			kind === "messageSent" && Object.hasOwn(shapes, occurrence.name) ? shapes[occurrence.name] : undefined;
		const kept = {
			...occurrence,
			body,
			labelledBody: labelBody(body, occurrence.kind === "reply" ? shape?.answer : shape?.body),
		};
		this.occurrences.push(kept);
		if (kind === "messageSent") this.#messagesById.set(kept.id, kept);
	}

	#noteEnd(event: DecodedEvent, index: number): void {
		const step = messageStepOf(event);
		const message = step && this.#messagesById.get(step.key);
		if (step === undefined || message === undefined) return;
		const fate = message.end === undefined ? "underWay" : message.end.isLost ? "lost" : "delivered";
		if (!decidesFate(step, fate)) return;
		const isCutOff = step.reason === "cut" || step.reason === "noRoute";
		message.end = { index, atUs: event.atUs, isLost: step.kind === "lost", isCutOff };
	}

	/** Leaves out the body, because most events are not kept. */
	#describe(event: DecodedEvent, index: number): Occurrence {
		const { kind, atUs, node, fields } = event;
		const common = {
			index,
			atUs,
			node,
			body: null,
			labelledBody: null,
			end: undefined,
			name: eventName(event, this.#plan) ?? "",
		};
		if (kind === "messageSent") {
			const isReply = fields.inReplyTo !== 0;
			return {
				...common,
				kind: isReply ? "reply" : "message",
				to: Number(fields.to),
				id: messageKey(node, Number(fields.sequence)),
				request: isReply ? messageKey(Number(fields.to), Number(fields.inReplyTo)) : undefined,
				trace: Number(fields.traceNode) < 0 ? undefined : `${fields.traceNode}:${fields.traceSequence}`,
			};
		}
		const local = { ...common, to: -1, id: String(index), request: undefined, trace: undefined };
		if (kind === "timerFired") return { ...local, kind: "timer" };
		return kind === "factStated" ? { ...local, kind: "fact" } : { ...local, kind: "event", name: kind };
	}
}
