/** Reads the messages of a range. It counts them in their raw records, and decodes them only if they are few. Pure. */
import type { TimeSpan } from "../../../drawing/state-timeline/timeline-data.ts";
import {
	kindId,
	offsetOf,
	offsetsOf,
	readUs,
	recordAtWord,
	recordKindWord,
	recordLengthWord,
	recordNodeWord,
} from "../../../shared/events/event-record.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { usPerSecond } from "../../../shared/units.ts";
import type { ServiceTables } from "../../context.ts";
import { type EventSource, type RecordedEvent, RecordedLog } from "../recorded-log.ts";
import { describeMessages, type Message } from "./message.ts";

export interface CloseUpSource {
	readonly plan: Plan;
	readonly services: ServiceTables;
	readonly source: EventSource;
	/** The time that the branch has reached. */
	readonly untilUs: number;
	isClient(node: number): boolean;
}

/** The user's choice of lanes. Null or undefined selects all nodes. */
export type SelectedNodes = readonly number[] | null | undefined;

/** What the record of a send says without decoding. */
export interface Send {
	readonly index: number;
	readonly from: number;
	readonly to: number;
	readonly nameIndex: number;
	readonly traceNode: number;
	readonly traceSequence: number;
}

export interface RangeMessages {
	/** The wanted ones in log order, with their fates as of the end of the range. */
	readonly messages: readonly Message[];
	/** Of all that were sent in the range. */
	readonly sentCount: number;
}

export const messagesMax = 400;
const defaultEventsMax = 2_000_000;
/** A link can duplicate a message, and each copy has a fate. */
const recordsMax = 20 * messagesMax;
/** How long before a range the sends of its messages are sought. */
const lookBackUs = 2 * usPerSecond;

const sentKind = kindId("messageSent");
const sent = offsetsOf("messageSent");
/** By kind, the words that name the message. */
const fateWords = new Map<number, { readonly from: number; readonly sequence: number }>([
	[kindId("messageDelivered"), offsetsOf("messageDelivered")],
	[kindId("messageDropped"), { from: recordNodeWord, sequence: offsetOf("messageDropped", "sequence") }],
]);

/** Undefined for any other event. */
export function readSend({ index, words, start }: RecordedEvent): Send | undefined {
	if (words[start + recordKindWord] !== sentKind) return undefined;
	return {
		index,
		from: words[start + recordNodeWord] as number,
		to: words[start + sent.to] as number,
		nameIndex: words[start + sent.name] as number,
		traceNode: words[start + sent.traceNode] as number,
		traceSequence: words[start + sent.traceSequence] as number,
	};
}

export const isBetween = (nodes: SelectedNodes, { from, to }: Pick<Send, "from" | "to">): boolean =>
	nodes == null || (nodes.includes(from) && nodes.includes(to));

/** A source may reuse its buffer. */
function copyOf({ index, words, start }: RecordedEvent): RecordedEvent {
	return { index, words: words.slice(start, start + (words[start + recordLengthWord] as number)), start: 0 };
}

/** @returns null if more than `messagesMax` are wanted, or if the range has more than `eventsMax` events */
export function readMessages(
	run: CloseUpSource,
	{ fromUs, toUs, eventsMax = defaultEventsMax }: TimeSpan & { readonly eventsMax?: number },
	isWanted: (send: Send) => boolean,
): RangeMessages | null {
	const records: RecordedEvent[] = [];
	const ids = new Set<string>();
	let sentCount = 0;
	let budget = eventsMax;
	for (const event of run.source({ fromUs, toUs })) {
		const { words, start } = event;
		const send = readSend(event);
		const fate = fateWords.get(words[start + recordKindWord] as number);
		if (send !== undefined) sentCount++;
		if (send !== undefined && send.from !== send.to && isWanted(send)) {
			ids.add(`${send.from} ${words[start + sent.sequence]}`);
			records.push(copyOf(event));
		} else if (fate !== undefined && ids.has(`${words[start + fate.from]} ${words[start + fate.sequence]}`)) {
			records.push(copyOf(event));
		}
		if (budget-- === 0 || ids.size > messagesMax || records.length > recordsMax) return null;
	}
	const log = new RecordedLog({ plan: run.plan, source: () => records, untilUs: toUs, faultEvents: [] });
	return { messages: describeMessages(log.messages({ fromUs, toUs }), log, run), sentCount };
}

/** The wanted messages that were sent before a range and are in transit at its start. Empty beyond the limits. */
export function readEarlierMessages(
	run: CloseUpSource,
	span: TimeSpan & { readonly eventsMax: number },
	isWanted: (send: Send) => boolean,
): readonly Message[] {
	const fromUs = Math.max(0, span.fromUs - lookBackUs);
	const pending = new Map<string, { readonly index: number; readonly atUs: number }>();
	let budget = span.eventsMax;
	for (const event of run.source({ fromUs, toUs: span.fromUs })) {
		const { words, start } = event;
		const send = readSend(event);
		const fate = fateWords.get(words[start + recordKindWord] as number);
		const atUs = readUs(words, start + recordAtWord);
		if (send !== undefined && atUs < span.fromUs && isWanted(send)) {
			pending.set(`${send.from} ${words[start + sent.sequence]}`, { index: send.index, atUs });
		} else if (fate !== undefined) {
			pending.delete(`${words[start + fate.from]} ${words[start + fate.sequence]}`);
		}
		if (budget-- === 0) return [];
	}
	const [first] = pending.values();
	if (first === undefined) return [];
	const indexes = new Set([...pending.values()].map(({ index }) => index));
	return readMessages(run, { ...span, fromUs: first.atUs }, ({ index }) => indexes.has(index))?.messages ?? [];
}
