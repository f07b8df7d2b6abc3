/** Answers the queries of a story from the events of a recorded branch. Every scan is bounded. Pure. */

import type { PlainValue } from "../../shared/codec.ts";
import {
	type DecodedEvent,
	decodeRecord,
	kindId,
	readUs,
	recordAtWord,
	recordKindWord,
} from "../../shared/events/event-record.ts";
import type { EventKind } from "../../shared/events/event-schema.ts";
import { decidesFate, type MessageStep, messageKey, messageStepOf } from "../../shared/events/message-pairing.ts";
import { decodeOrNull } from "../../shared/events/preview.ts";
import {
	eventName,
	hasFields,
	isProgramSend,
	readCallIds,
	readMessageBody,
} from "../../shared/events/program-messages.ts";
import { isMalformedFact, type ValidatedFactName } from "../../shared/fact.ts";
import { type NetworkObstacle, type NodeStop, Reachability } from "../../shared/narration/reachability.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type {
	LoggedEvent,
	LoggedFact,
	LoggedMessage,
	LoggedSpan,
	StoryLog,
	TimeRange,
} from "../../shared/story/story-log.ts";

export interface RecordedEvent {
	readonly index: number;
	readonly words: Int32Array;
	readonly start: number;
}

/** The events of a range, in log order. Its bounds are inclusive. */
export type EventSource = (range: {
	readonly fromUs?: number;
	readonly fromIndex?: number;
	readonly toUs: number;
}) => Iterable<RecordedEvent>;

export interface RecordedLogOptions {
	readonly plan: Plan;
	readonly source: EventSource;
	readonly untilUs: number;
	/** The faults, repairs and boots up to `untilUs`. */
	readonly faultEvents: readonly DecodedEvent[];
}

type Mutable<Value> = { -readonly [Key in keyof Value]: Value[Key] };
type Message = Mutable<LoggedMessage>;
type IndexedEvent = DecodedEvent & { readonly index: number };

const scannedEventsMax = 2_000_000;
const resultsMax = 50_000;
/** Events that are read beyond a range, to learn what became of its messages and spans. */
const lookAheadEvents = 50_000;
const messageKinds = ["messageSent", "messageDelivered", "messageDropped", "messageHeld"] as const;

const idOf = (node: number | string | undefined, sequence: number | string | undefined): string =>
	`${node}:${sequence}`;

export class RecordedLog implements StoryLog {
	/** The number of times that a limit has cut a result short. */
	truncationCount = 0;
	readonly #options: RecordedLogOptions;
	readonly #nodeByName: ReadonlyMap<string, number>;
	readonly #messages = new Map<string, Message>();
	readonly #spans = new Map<string, Mutable<LoggedSpan>>();
	#faults: { readonly atUs: number; readonly reachability: Reachability } | null = null;

	constructor(options: RecordedLogOptions) {
		this.#options = options;
		this.#nodeByName = new Map(options.plan.nodes.map(({ name }, node) => [name, node]));
	}

	get source(): EventSource {
		return this.#options.source;
	}

	/** -1 for an unknown name. */
	nodeOf(name: string): number {
		return this.#nodeByName.get(name) ?? -1;
	}

	nameOf(node: number): string {
		return this.#options.plan.nodes[node]?.name ?? "";
	}

	messages(range: TimeRange, name?: string): readonly LoggedMessage[] {
		const { plan } = this.#options;
		const isWanted = (event: DecodedEvent): boolean => name === undefined || eventName(event, plan) === name;
		const found = this.#scanMessages(range, isWanted);
		return found.filter((message) => message.atUs <= range.toUs && (name === undefined || message.name === name));
	}

	pathOf(span: LoggedSpan, untilUs = span.endUs ?? this.#options.untilUs): readonly LoggedMessage[] {
		const spanIds = new Set([span.id]);
		const lastIndex = span.endUs !== null && untilUs >= span.endUs ? span.endIndex : null;
		const range = { fromUs: span.atUs, toUs: Math.min(untilUs, span.endUs ?? untilUs) };
		return this.#scanMessages(range, ({ kind, index, node, fields }) => {
			if (kind === "messageSent") return spanIds.has(idOf(fields.spanNode, fields.spanSequence));
			// A loop can start its next span within this one's trace.
			const isChild = spanIds.has(idOf(fields.parentNode, fields.parentSequence));
			if (isChild && (lastIndex === null || index < lastIndex)) spanIds.add(idOf(node, fields.spanSequence));
			return false;
		});
	}

	spans(range: TimeRange, name?: string): readonly LoggedSpan[] {
		const found: LoggedSpan[] = [];
		const open = new Map<string, Mutable<LoggedSpan>>();
		for (const event of this.#read(range, ["spanStarted", "spanFinished"], () => open.size > 0)) {
			const id = idOf(event.node, event.fields.spanSequence);
			const span = open.get(id);
			if (event.kind === "spanFinished" && span !== undefined) {
				const attributes = decodeOrNull(event.body);
				span.status = event.fields.status === "ok" ? "ok" : "error";
				span.endUs = event.atUs;
				span.endIndex = event.index;
				span.attributes = hasFields(attributes) ? attributes : {};
				open.delete(id);
			}
			if (event.kind !== "spanStarted" || event.atUs > range.toUs || this.#isFull(found.length)) continue;
			if (name !== undefined && eventName(event, this.#options.plan) !== name) continue;
			const started = this.#spans.get(id) ?? this.#toSpan(event, id);
			this.#spans.set(id, started);
			found.push(started);
			if (started.endUs === null) open.set(id, started);
		}
		return found;
	}

	facts<Value extends PlainValue>(range: TimeRange, name: ValidatedFactName<Value>): readonly LoggedFact<Value>[] {
		const nameIndex = this.#options.plan.names.indexOf(name);
		const found: LoggedFact<Value>[] = [];
		for (const { index, atUs, node, fields, body } of this.#read(range, ["factStated"])) {
			if (fields.name !== nameIndex) continue;
			const value = decodeOrNull(body);
			if (!isMalformedFact(name, value)) found.push({ index, atUs, node: this.nameOf(node), value: value as Value });
			if (this.#isFull(found.length)) break;
		}
		return found;
	}

	events(range: TimeRange, kind: EventKind): readonly LoggedEvent[] {
		const found: LoggedEvent[] = [];
		for (const { index, atUs, node, fields, body } of this.#read(range, [kind])) {
			found.push({ index, atUs, node: this.nameOf(node), fields, body: () => decodeOrNull(body) });
			if (this.#isFull(found.length)) break;
		}
		return found;
	}

	/** Null if the recording lacks it. */
	eventAt(index: number): DecodedEvent | null {
		const [event] = this.#options.source({ fromIndex: index, toUs: this.#options.untilUs });
		const decoded = event?.index === index ? decodeRecord(event.words, event.start) : "";
		return typeof decoded === "string" ? null : decoded;
	}

	stopOf(node: string, atUs: number): NodeStop | null {
		return this.#faultsAt(atUs).on(this.nodeOf(node), "down", "paused");
	}

	obstacleOf({ from, to }: { readonly from: string; readonly to: string }, atUs: number): NetworkObstacle | null {
		return this.#faultsAt(atUs).blocking({ from: this.nodeOf(from), to: this.nodeOf(to) });
	}

	/** The time of the first fault or repair after a time; infinite if there is none. */
	nextChangeUs(afterUs: number): number {
		return this.#options.faultEvents.find(({ atUs }) => atUs > afterUs)?.atUs ?? Number.POSITIVE_INFINITY;
	}

	#isFull(count: number): boolean {
		if (count >= resultsMax) this.truncationCount++;
		return count >= resultsMax;
	}

	#faultsAt(atUs: number): Reachability {
		if (this.#faults?.atUs === atUs) return this.#faults.reachability;
		const reachability = new Reachability(this.#options.plan);
		for (const event of this.#options.faultEvents) if (event.atUs <= atUs) reachability.apply(event);
		this.#faults = { atUs, reachability };
		return reachability;
	}

	/** @param needsMore whether to read on beyond the range */
	*#read(range: TimeRange, kinds: readonly EventKind[], needsMore?: () => boolean): Generator<IndexedEvent> {
		const { source, untilUs } = this.#options;
		const kindIds = new Set(kinds.map(kindId));
		const fromUs = Math.max(0, Math.floor(range.fromUs));
		const toUs = needsMore === undefined ? Math.min(untilUs, Math.floor(range.toUs)) : untilUs;
		let budget = scannedEventsMax;
		if (fromUs > toUs) return;
		for (const { index, words, start } of source({ fromUs, toUs })) {
			if (budget-- <= 0) {
				if (readUs(words, start + recordAtWord) <= range.toUs) this.truncationCount++;
				return;
			}
			if (!kindIds.has(words[start + recordKindWord] as number)) continue;
			const event = decodeRecord(words, start);
			if (typeof event === "string") continue;
			if (event.atUs > range.toUs) {
				if (needsMore?.() !== true) return;
				budget = Math.min(budget, lookAheadEvents);
			}
			yield { ...event, index };
		}
	}

	/**
	 * @param isWanted gets the sends and the starts of spans in the range
	 * @returns the wanted messages and the replies to them
	 */
	#scanMessages(range: TimeRange, isWanted: (event: IndexedEvent) => boolean): readonly LoggedMessage[] {
		const found = new Map<string, Message>();
		/** Those that may still get a reply, by the id that the reply would name. */
		const calls = new Map<string, Message>();
		const travelling = new Set<Message>();
		const needsMore = (): boolean => calls.size + travelling.size > 0;
		for (const event of this.#read(range, [...messageKinds, "spanStarted"], needsMore)) {
			const { kind, node, fields } = event;
			const isInRange = event.atUs <= range.toUs;
			if (kind === "spanStarted") {
				if (isInRange) isWanted(event);
			} else if (kind === "messageSent") {
				const ids = this.#callIdsOf(event);
				const call = calls.get(ids.answered ?? "");
				if (call === undefined && !(isInRange && isWanted(event) && !this.#isFull(found.size))) continue;
				const id = messageKey(node, Number(fields.sequence));
				const message = this.#messages.get(id) ?? this.#toMessage(event, ids);
				this.#messages.set(id, message);
				found.set(id, message);
				travelling.add(message);
				if (ids.own !== null) calls.set(ids.own, message);
				if (call === undefined) continue;
				calls.delete(ids.answered ?? "");
				call.reply = message;
				message.call = call;
			} else {
				const step = messageStepOf(event);
				const message = step && found.get(step.key);
				if (step === undefined || message === undefined) continue;
				recordFate(message, step, event.atUs);
				if (step.kind !== "held") travelling.delete(message);
			}
		}
		return [...found.values()];
	}

	/** A program numbers its calls in their bodies. */
	#callIdsOf(event: DecodedEvent): CallIds {
		const { node, fields } = event;
		if (!isProgramSend(event, this.#options.plan))
			return {
				own: fields.expects === "reply" ? idOf(node, fields.sequence) : null,
				answered: fields.inReplyTo === 0 ? null : idOf(fields.to, fields.inReplyTo),
			};
		const { id, inReplyTo } = readCallIds(event.body);
		return {
			own: id === undefined || inReplyTo !== undefined ? null : `${node} ${fields.to} ${id}`,
			answered: inReplyTo === undefined ? null : `${fields.to} ${node} ${inReplyTo}`,
		};
	}

	#toMessage(event: IndexedEvent, { own, answered }: CallIds): Message {
		const { index, atUs, node, fields, body } = event;
		const { plan } = this.#options;
		return {
			index,
			atUs,
			from: this.nameOf(node),
			to: this.nameOf(Number(fields.to)),
			sequence: Number(fields.sequence),
			name: eventName(event, plan) ?? "message",
			expectsReply: own !== null,
			isReply: answered !== null,
			spanId: Number(fields.spanNode) < 0 ? null : idOf(fields.spanNode, fields.spanSequence),
			fate: "inTransit",
			loss: null,
			endUs: null,
			reply: null,
			call: null,
			body: () => (isProgramSend(event, plan) ? readMessageBody(body) : decodeOrNull(body)),
		};
	}

	#toSpan(event: IndexedEvent, id: string): Mutable<LoggedSpan> {
		const { index, atUs, node, fields } = event;
		return {
			index,
			atUs,
			id,
			parentId: fields.parentSequence === 0 ? null : idOf(fields.parentNode, fields.parentSequence),
			node: this.nameOf(node),
			sequence: Number(fields.spanSequence),
			name: eventName(event, this.#options.plan) ?? "",
			status: "open",
			endUs: null,
			endIndex: null,
			attributes: {},
		};
	}
}

/** The id by which a reply names a message, and the id that the message names itself. */
interface CallIds {
	readonly own: string | null;
	readonly answered: string | null;
}

function recordFate(message: Message, step: MessageStep, atUs: number): void {
	if (step.kind === "held" && message.fate === "inTransit") message.fate = "held";
	if (!decidesFate(step, message.fate)) return;
	message.fate = step.kind === "lost" ? "lost" : "delivered";
	message.loss = step.reason;
	message.endUs = atUs;
}
