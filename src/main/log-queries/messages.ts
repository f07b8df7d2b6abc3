/** Reconstructs messages from the log, from the send event to the outcome of each copy. Scans are bounded. */
import type { Infer } from "../../shared/contract/schema.ts";
import type { arrowView, flightView } from "../../shared/contract/views.ts";
import { offsetOf } from "../../shared/event-record.ts";
import { dropReasons } from "../../shared/event-schema.ts";
import { atUsOf, idOf, kindOf, nodeOf, type OpenLog } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import { type ScanContext, scanInSlices } from "./sliced-scan.ts";

export type Arrow = Infer<typeof arrowView>;
export type Flight = Infer<typeof flightView>;

const sent = {
	sequence: offsetOf("messageSent", "sequence"),
	to: offsetOf("messageSent", "to"),
	name: offsetOf("messageSent", "name"),
	inReplyTo: offsetOf("messageSent", "inReplyTo"),
};
const delivered = {
	from: offsetOf("messageDelivered", "from"),
	sequence: offsetOf("messageDelivered", "sequence"),
	copy: offsetOf("messageDelivered", "copy"),
};
const dropped = {
	sequence: offsetOf("messageDropped", "sequence"),
	copy: offsetOf("messageDropped", "copy"),
	reason: offsetOf("messageDropped", "reason"),
};
const duplicated = { sequence: offsetOf("messageDuplicated", "sequence"), copy: offsetOf("messageDuplicated", "copy") };

const word = ({ words, start }: StoredEvent, offset: number): number => words[start + offset] as number;
const keyOf = (from: number, sequence: number, copy: number): string => `${from}:${sequence}:${copy}`;

/** Tracks in-flight messages. Sequence numbers are not reset on restart, so sender, sequence and copy identify a message uniquely. */
export class MessageTracker {
	/** In-flight messages, oldest first. */
	readonly open: Map<string, Arrow>;

	constructor(open: ReadonlyMap<string, Arrow> = new Map()) {
		this.open = new Map(open);
	}

	/** @returns the message that the event delivers or drops, if any */
	apply(event: StoredEvent): Arrow | undefined {
		switch (kindOf(event)) {
			case idOf.messageSent:
				this.#onSent(event);
				return undefined;
			case idOf.messageDuplicated:
				this.#onDuplicated(event);
				return undefined;
			case idOf.messageDelivered:
				return this.#onEnded(event, keyOf(word(event, delivered.from), word(event, delivered.sequence), word(event, delivered.copy)), -1);
			case idOf.messageDropped:
				return this.#onEnded(event, keyOf(nodeOf(event), word(event, dropped.sequence), word(event, dropped.copy)), word(event, dropped.reason));
			default:
				return undefined;
		}
	}

	#onSent(event: StoredEvent): void {
		const from = nodeOf(event);
		const sequence = word(event, sent.sequence);
		this.open.set(keyOf(from, sequence, 0), {
			from,
			to: word(event, sent.to),
			sequence,
			copy: 0,
			name: word(event, sent.name),
			isReply: word(event, sent.inReplyTo) !== 0,
			sentIndex: event.index,
			sentUs: atUsOf(event),
			endIndex: -1,
			endUs: -1,
			fate: "underWay",
			reason: null,
		});
	}

	#onDuplicated(event: StoredEvent): void {
		const from = nodeOf(event);
		const sequence = word(event, duplicated.sequence);
		const copy = word(event, duplicated.copy);
		const original = this.open.get(keyOf(from, sequence, 0));
		if (original !== undefined) this.open.set(keyOf(from, sequence, copy), { ...original, copy });
	}

	#onEnded(event: StoredEvent, key: string, reason: number): Arrow | undefined {
		const inFlight = this.open.get(key);
		if (inFlight === undefined) return undefined;
		this.open.delete(key);
		const ended = { ...inFlight, endIndex: event.index, endUs: atUsOf(event) };
		return reason < 0 ? { ...ended, fate: "delivered" } : { ...ended, fate: "lost", reason: dropReasons[reason] ?? null };
	}
}

export interface MessageRange {
	readonly fromUs: number;
	readonly toUs: number;
	readonly nodes: readonly number[] | null;
	readonly limit: number;
}

/** Events scanned before the range, to find messages in flight at its start. */
const lookBackEvents = 20_000;
/** Events scanned after the range, to find the outcomes of messages. */
const lookAheadEvents = 50_000;

/** @returns the messages in flight at any time in the range, in send order */
export async function messagesWithin(
	context: ScanContext,
	{ fromUs, toUs, nodes, limit }: MessageRange,
): Promise<{ readonly messages: readonly Arrow[]; readonly truncated: boolean }> {
	const nodeFilter = nodes === null ? null : new Set(nodes);
	const isWanted = (arrow: Arrow): boolean => arrow.endUs >= fromUs && (nodeFilter === null || nodeFilter.has(arrow.from) || nodeFilter.has(arrow.to));
	const tracker = new MessageTracker();
	const matches: Arrow[] = [];
	let scannedAfter = 0;
	let truncated = false;
	await scanInSlices(context, { fromIndex: Math.max(0, indexAt(context.log(), fromUs) - lookBackEvents) }, (event) => {
		const isAfter = atUsOf(event) > toUs;
		if (isAfter && kindOf(event) === idOf.messageSent) return ++scannedAfter > lookAheadEvents;
		const ended = tracker.apply(event);
		if (ended !== undefined && isWanted(ended)) matches.push(ended);
		truncated ||= matches.length > limit;
		return truncated || (isAfter && (tracker.open.size === 0 || ++scannedAfter > lookAheadEvents));
	});
	for (const arrow of tracker.open.values()) {
		if (arrow.sentUs > toUs || (nodeFilter !== null && !nodeFilter.has(arrow.from) && !nodeFilter.has(arrow.to))) continue;
		if (matches.length >= limit) truncated = true;
		else matches.push(arrow);
	}
	return { messages: matches.slice(0, limit).sort((a, b) => a.sentIndex - b.sentIndex || a.copy - b.copy), truncated };
}

/** Index of the first event at or after `atUs`. */
function indexAt({ session, branch, eventCount }: OpenLog, atUs: number): number {
	if (eventCount === 0) return 0;
	for (const { index } of session.events({ branch, fromUs: atUs })) return index;
	return eventCount;
}

/** The tracker's in-flight messages, with their outcomes looked up in the following events. */
export function flightsAt(log: OpenLog, tracker: MessageTracker, nextIndex: number, limit: number): readonly Flight[] {
	const ends = new Map<string, Arrow>();
	if (tracker.open.size > 0) {
		const ahead = new MessageTracker(tracker.open);
		let scanned = 0;
		let unresolved = ahead.open.size;
		for (const event of log.session.events({ branch: log.branch, fromIndex: nextIndex, toIndex: log.eventCount - 1 })) {
			if (unresolved === 0 || ++scanned > lookAheadEvents) break;
			if (kindOf(event) === idOf.messageSent) continue;
			const ended = ahead.apply(event);
			if (ended === undefined) continue;
			ends.set(keyOf(ended.from, ended.sequence, ended.copy), ended);
			unresolved--;
		}
	}
	const flights: Flight[] = [];
	for (const [key, arrow] of tracker.open) {
		if (flights.length >= limit) break;
		const end = ends.get(key);
		flights.push({
			from: arrow.from,
			to: arrow.to,
			sequence: arrow.sequence,
			copy: arrow.copy,
			name: arrow.name,
			isReply: arrow.isReply,
			link: -1,
			backward: false,
			enteredUs: arrow.sentUs,
			arrivesUs: end?.endUs ?? -1,
			fate: end === undefined ? "unknown" : end.fate === "lost" ? "lost" : "delivered",
			lostUs: null,
		});
	}
	return flights;
}
