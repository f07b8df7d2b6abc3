/**
 * Finds the events related to an event: the previous and next one on its node, the other end of its message, and its
 * request or reply. Scans are bounded.
 */

import type { CallReply } from "../../contract/calls.ts";
import { offsetOf } from "../../shared/events/event-record.ts";
import { messageKey } from "../../shared/events/message-pairing.ts";
import { atUsOf, idOf, iterateBackwards, kindOf, nodeOf, type OpenLog } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import { deliveredMessageKey, readWord, sentMessageKey } from "./message-keys.ts";
import { formatEventText } from "./pages.ts";
import { findProgramCallCounterpart } from "./program-calls.ts";

const inReplyToOffset = offsetOf("messageSent", "inReplyTo");
const recipientOffset = offsetOf("messageSent", "to");
const droppedSequenceOffset = offsetOf("messageDropped", "sequence");

type Neighbour = CallReply<"log.event">["neighbours"][number];
const neighbourScanMax = 50_000;
const neighboursMax = 64;

export function findNeighbours(log: OpenLog, origin: StoredEvent): readonly Neighbour[] {
	const { plan } = log.session;
	const neighbours: Neighbour[] = [];
	const add = (event: StoredEvent, relation: Neighbour["relation"]): void => {
		if (neighbours.length < neighboursMax)
			neighbours.push({
				index: event.index,
				atUs: atUsOf(event),
				relation,
				text: formatEventText(event, plan).slice(0, 1_000),
			});
	};
	scanBackward(log, origin, add);
	scanForward(log, origin, add);
	const counterpart = findProgramCallCounterpart(log, origin);
	if (counterpart !== undefined) {
		const position = neighbours.findIndex(({ index }) => index === counterpart.index);
		if (position >= 0) neighbours.splice(position, 1);
		add(counterpart, counterpart.index < origin.index ? "request" : "reply");
	}
	return neighbours.sort((a, b) => a.index - b.index);
}

type AddNeighbour = (event: StoredEvent, relation: Neighbour["relation"]) => void;

/** The key of the message that the event delivers or loses; null for other events. */
function endedMessageKey(event: StoredEvent): ReturnType<typeof messageKey> | null {
	if (kindOf(event) === idOf.messageDelivered) return deliveredMessageKey(event);
	const isLoss = kindOf(event) === idOf.messageDropped;
	return isLoss ? messageKey(nodeOf(event), readWord(event, droppedSequenceOffset)) : null;
}

function scanBackward(log: OpenLog, origin: StoredEvent, add: AddNeighbour): void {
	const node = nodeOf(origin);
	const originMessageKey = endedMessageKey(origin);
	const requestKey =
		kindOf(origin) === idOf.messageSent && readWord(origin, inReplyToOffset) !== 0
			? messageKey(readWord(origin, recipientOffset), readWord(origin, inReplyToOffset))
			: null;
	let missingCount = 1 + (originMessageKey === null ? 0 : 1) + (requestKey === null ? 0 : 1);
	let hasFoundPrevious = false;
	let scannedCount = 0;
	for (const event of iterateBackwards(log, origin.index - 1)) {
		if (missingCount === 0 || ++scannedCount > neighbourScanMax) return;
		const kind = kindOf(event);
		if (kind === idOf.messageSent && sentMessageKey(event) === originMessageKey) {
			add(event, "sending");
			missingCount--;
		} else if (kind === idOf.messageDelivered && requestKey !== null && deliveredMessageKey(event) === requestKey) {
			add(event, "request");
			missingCount--;
		} else if (!hasFoundPrevious && nodeOf(event) === node) {
			add(event, kind === idOf.commandApplied ? "command" : "before");
			hasFoundPrevious = true;
			missingCount--;
		}
	}
}

function scanForward({ session, branch, eventCount }: OpenLog, origin: StoredEvent, add: AddNeighbour): void {
	const node = nodeOf(origin);
	const originMessageKey = kindOf(origin) === idOf.messageSent ? sentMessageKey(origin) : null;
	const requestKey = kindOf(origin) === idOf.messageDelivered ? deliveredMessageKey(origin) : null;
	let hasFoundNext = false;
	let scannedCount = 0;
	for (const event of session.events({ branch, fromIndex: origin.index + 1, toIndex: eventCount - 1 })) {
		if (++scannedCount > neighbourScanMax || (hasFoundNext && originMessageKey === null && requestKey === null)) return;
		const kind = kindOf(event);
		if (originMessageKey !== null && endedMessageKey(event) === originMessageKey)
			add(event, kind === idOf.messageDelivered ? "delivery" : "loss");
		else if (
			kind === idOf.messageSent &&
			nodeOf(event) === node &&
			requestKey !== null &&
			messageKey(readWord(event, recipientOffset), readWord(event, inReplyToOffset)) === requestKey
		) {
			add(event, "reply");
			return;
		} else if (!hasFoundNext && nodeOf(event) === node) {
			add(event, "after");
			hasFoundNext = true;
		}
	}
}
