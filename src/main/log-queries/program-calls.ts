/**
 * Links the events of program messages: a delivery to its send, and a request to its reply by `msg_id` and
 * `in_reply_to`.
 */
import { bodyOf, offsetOf, readUs } from "../../shared/events/event-record.ts";
import { type CallIds, readCallIds } from "../../shared/events/program-messages.ts";
import { idOf, iterateBackwards, kindOf, nodeOf, type OpenLog } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import { deliveredMessageKey, readWord, sentMessageKey } from "./message-keys.ts";

const toOffset = offsetOf("messageSent", "to");
const fromOffset = offsetOf("messageDelivered", "from");
const sentUsOffset = offsetOf("messageDelivered", "sentUs");
const scanEventsMax = 50_000;

const callIdsOf = ({ words, start }: StoredEvent): CallIds => readCallIds(bodyOf(words, start));

const isProgramSendBetween = (
	event: StoredEvent,
	{ from, to }: { readonly from: number; readonly to: number },
): boolean =>
	event.messageType !== undefined &&
	kindOf(event) === idOf.messageSent &&
	nodeOf(event) === from &&
	readWord(event, toOffset) === to;

export function findSend({ session, branch }: OpenLog, delivery: StoredEvent): StoredEvent | undefined {
	const key = deliveredMessageKey(delivery);
	const sentUs = readUs(delivery.words, delivery.start + sentUsOffset);
	for (const event of session.events({ branch, fromUs: sentUs, toUs: sentUs, toIndex: delivery.index }))
		if (kindOf(event) === idOf.messageSent && sentMessageKey(event) === key) return event;
	return undefined;
}

/** For the send of a reply, the delivery of its request; for the delivery of a request, the send of its reply. */
export function findProgramCallCounterpart(log: OpenLog, origin: StoredEvent): StoredEvent | undefined {
	if (origin.messageType === undefined) return undefined;
	if (kindOf(origin) === idOf.messageSent) return findRequest(log, origin);
	return kindOf(origin) === idOf.messageDelivered ? findReply(log, origin) : undefined;
}

function findRequest(log: OpenLog, reply: StoredEvent): StoredEvent | undefined {
	const { inReplyTo } = callIdsOf(reply);
	if (inReplyTo === undefined) return undefined;
	const route = { from: readWord(reply, toOffset), to: nodeOf(reply) };
	/** The latest delivery of each message before the reply. */
	const deliveries = new Map<string, StoredEvent>();
	for (const event of iterateBackwards(log, reply.index - 1, Math.max(0, reply.index - scanEventsMax))) {
		if (
			kindOf(event) === idOf.messageDelivered &&
			nodeOf(event) === route.to &&
			!deliveries.has(deliveredMessageKey(event))
		)
			deliveries.set(deliveredMessageKey(event), event);
		else if (
			isProgramSendBetween(event, route) &&
			deliveries.has(sentMessageKey(event)) &&
			callIdsOf(event).id === inReplyTo
		)
			return deliveries.get(sentMessageKey(event));
	}
	return undefined;
}

function findReply(log: OpenLog, delivery: StoredEvent): StoredEvent | undefined {
	const request = findSend(log, delivery);
	const id = request === undefined ? undefined : callIdsOf(request).id;
	if (id === undefined) return undefined;
	const route = { from: nodeOf(delivery), to: readWord(delivery, fromOffset) };
	const toIndex = Math.min(log.eventCount - 1, delivery.index + scanEventsMax);
	for (const event of log.session.events({ branch: log.branch, fromIndex: delivery.index + 1, toIndex }))
		if (isProgramSendBetween(event, route) && callIdsOf(event).inReplyTo === id) return event;
	return undefined;
}
