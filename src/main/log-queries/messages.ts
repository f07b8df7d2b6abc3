/** Reconstructs messages from the log, from the send event to the outcome of each copy. Scans are bounded. */

import type { arrowView } from "../../contract/views.ts";
import type { Infer } from "../../shared/encoding/schema.ts";
import { bodyOf, offsetsOf } from "../../shared/events/event-record.ts";
import { InFlightMessages, readMessageStep } from "../../shared/events/message-pairing.ts";
import { describeReplyFields, isReplyType, readMessageBody } from "../../shared/events/program-messages.ts";
import type { FlightList, LoggedFlight } from "../../shared/projection/flight-tracker.ts";
import { spellingOf } from "../../shared/projection/program-nodes.ts";
import { atUsOf, idOf, kindOf, nodeOf, type OpenLog } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import { readWord } from "./message-keys.ts";
import { type ScanContext, scanInSlices } from "./sliced-scan.ts";

/** One copy of a message from its send to its outcome, as the timeline draws it. */
export type Arrow = Infer<typeof arrowView>;

const sentOffsets = offsetsOf("messageSent");
const droppedOffsets = offsetsOf("messageDropped");

/** The message that an event sends, still under way. */
export function toSentArrow(event: StoredEvent): Arrow {
	const type = event.messageType;
	return {
		from: nodeOf(event),
		to: readWord(event, sentOffsets.to),
		sequence: readWord(event, sentOffsets.sequence),
		copy: 0,
		name: readWord(event, sentOffsets.name),
		...(type !== undefined && { type }),
		isReply: type === undefined ? readWord(event, sentOffsets.inReplyTo) !== 0 : isReplyType(type),
		sentIndex: event.index,
		sentUs: atUsOf(event),
		endIndex: -1,
		endUs: -1,
		fate: "underWay",
		reason: null,
	};
}

/** Follows each copy of a message from its send to its end. */
export class MessageTracker {
	readonly #inFlight = new InFlightMessages<Arrow>();

	get isEmpty(): boolean {
		return this.#inFlight.size === 0;
	}

	/** The copies in flight, oldest first. */
	get open(): readonly Arrow[] {
		return [...this.#inFlight.remaining].flatMap(({ message, copies }) => copies.map((copy) => ({ ...message, copy })));
	}

	/** @returns the copy that the event delivers or drops, if any */
	apply(event: StoredEvent): Arrow | undefined {
		const step = readMessageStep(event);
		const sent = step && this.#inFlight.apply(step, () => toSentArrow(event));
		if (step === undefined || sent === undefined) return undefined;
		const ended = { ...sent, copy: step.copy, endIndex: event.index, endUs: atUsOf(event) };
		if (step.kind === "delivered") return { ...ended, fate: "delivered" };
		const link = readWord(event, droppedOffsets.link);
		return { ...ended, fate: "lost", reason: step.reason, ...(link >= 0 && { lostOnLink: link }) };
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
export async function findMessagesInRange(
	context: ScanContext,
	{ fromUs, toUs, nodes, limit }: MessageRange,
): Promise<{ readonly messages: readonly Arrow[]; readonly truncated: boolean }> {
	const nodeFilter = nodes === null ? null : new Set(nodes);
	const isMatch = (arrow: Arrow): boolean =>
		arrow.endUs >= fromUs && (nodeFilter === null || nodeFilter.has(arrow.from) || nodeFilter.has(arrow.to));
	const tracker = new MessageTracker();
	const matches: Arrow[] = [];
	let scannedAfterCount = 0;
	let truncated = false;
	await scanInSlices(context, { fromIndex: Math.max(0, indexAt(context.log(), fromUs) - lookBackEvents) }, (event) => {
		const isAfter = atUsOf(event) > toUs;
		if (isAfter && kindOf(event) === idOf.messageSent) return ++scannedAfterCount > lookAheadEvents;
		const ended = tracker.apply(event);
		if (ended !== undefined && isMatch(ended)) matches.push(ended);
		truncated ||= matches.length > limit;
		return truncated || (isAfter && (tracker.isEmpty || ++scannedAfterCount > lookAheadEvents));
	});
	for (const arrow of tracker.open) {
		if (arrow.sentUs > toUs || (nodeFilter !== null && !nodeFilter.has(arrow.from) && !nodeFilter.has(arrow.to)))
			continue;
		if (matches.length >= limit) truncated = true;
		else matches.push(arrow);
	}
	const messages = matches.slice(0, limit).sort((a, b) => a.sentIndex - b.sentIndex || a.copy - b.copy);
	return { messages: await addReplyFields(context, messages), truncated };
}

/** A second scan, so that only the bodies of the drawn replies are parsed. @param arrows in send order */
async function addReplyFields(context: ScanContext, arrows: readonly Arrow[]): Promise<readonly Arrow[]> {
	const indexes = arrows.filter(({ isReply, type }) => isReply && type !== undefined).map(({ sentIndex }) => sentIndex);
	const [fromIndex] = indexes;
	if (fromIndex === undefined) return arrows;
	const { plan } = context.log().session;
	const wanted = new Set(indexes);
	const fieldsByIndex = new Map<number, string[]>();
	await scanInSlices(context, { fromIndex, toIndex: indexes.at(-1) ?? fromIndex }, (event) => {
		if (!wanted.has(event.index)) return false;
		const spell = spellingOf(plan.nodes[nodeOf(event)]);
		fieldsByIndex.set(event.index, describeReplyFields(readMessageBody(bodyOf(event.words, event.start)), spell));
		return false;
	});
	return arrows.map((arrow) => {
		const replyFields = fieldsByIndex.get(arrow.sentIndex) ?? [];
		return replyFields.length === 0 ? arrow : { ...arrow, replyFields };
	});
}

/** Index of the first event at or after `atUs`. */
function indexAt({ session, branch, eventCount }: OpenLog, atUs: number): number {
	if (eventCount === 0) return 0;
	for (const { index } of session.events({ branch, fromUs: atUs })) return index;
	return eventCount;
}

/** Looks up in the events from `nextIndex` on when the messages leave their links. */
export function resolveFlights(log: OpenLog, list: FlightList, nextIndex: number): readonly LoggedFlight[] {
	if (list.isComplete) return list.flights;
	let scannedCount = 0;
	for (const event of log.session.events({ branch: log.branch, fromIndex: nextIndex, toIndex: log.eventCount - 1 })) {
		list.lookAhead(event);
		if (list.isComplete || ++scannedCount >= lookAheadEvents) break;
	}
	return list.flights;
}
