/**
 * Finds the events related to an event: the previous and next one on its node, the other end of its message, and its request or
 * reply. Scans are bounded.
 */
import type { CallReply } from "../../shared/contract/calls.ts";
import { offsetOf } from "../../shared/event-record.ts";
import { messageKey } from "../../shared/projection/causal-cone.ts";
import { atUsOf, backwards, idOf, kindOf, nodeOf, type OpenLog } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import { deliveredKey, sentKey, wordOf } from "./message-keys.ts";
import { textOf } from "./pages.ts";

const sentReply = offsetOf("messageSent", "inReplyTo");
const sentTo = offsetOf("messageSent", "to");
const droppedSequence = offsetOf("messageDropped", "sequence");

type Neighbour = CallReply<"log.event">["neighbours"][number];
const neighbourScanMax = 50_000;
const neighboursMax = 64;

export function neighboursOf(log: OpenLog, origin: StoredEvent): readonly Neighbour[] {
	const { plan } = log.session;
	const neighbours: Neighbour[] = [];
	const add = (event: StoredEvent, relation: Neighbour["relation"]): void => {
		if (neighbours.length < neighboursMax) neighbours.push({ index: event.index, atUs: atUsOf(event), relation, text: textOf(event, plan).slice(0, 1_000) });
	};
	lookBack(log, origin, add);
	lookAhead(log, origin, add);
	return neighbours.sort((a, b) => a.index - b.index);
}

type AddNeighbour = (event: StoredEvent, relation: Neighbour["relation"]) => void;

function lookBack(log: OpenLog, origin: StoredEvent, add: AddNeighbour): void {
	const node = nodeOf(origin);
	const sendKey = kindOf(origin) === idOf.messageDelivered ? deliveredKey(origin) : null;
	const requestKey =
		kindOf(origin) === idOf.messageSent && wordOf(origin, sentReply) !== 0 ? messageKey(wordOf(origin, sentTo), wordOf(origin, sentReply)) : null;
	let missing = 1 + (sendKey === null ? 0 : 1) + (requestKey === null ? 0 : 1);
	let hasBefore = false;
	let scanned = 0;
	for (const event of backwards(log, origin.index - 1)) {
		if (missing === 0 || ++scanned > neighbourScanMax) return;
		const kind = kindOf(event);
		if (kind === idOf.messageSent && sentKey(event) === sendKey) {
			add(event, "sending");
			missing--;
		} else if (kind === idOf.messageDelivered && requestKey !== null && deliveredKey(event) === requestKey) {
			add(event, "request");
			missing--;
		} else if (!hasBefore && nodeOf(event) === node) {
			add(event, kind === idOf.commandApplied ? "command" : "before");
			hasBefore = true;
			missing--;
		}
	}
}

function lookAhead({ session, branch, eventCount }: OpenLog, origin: StoredEvent, add: AddNeighbour): void {
	const node = nodeOf(origin);
	const sendKey = kindOf(origin) === idOf.messageSent ? sentKey(origin) : null;
	const requestKey = kindOf(origin) === idOf.messageDelivered ? deliveredKey(origin) : null;
	let hasAfter = false;
	let scanned = 0;
	for (const event of session.events({ branch, fromIndex: origin.index + 1, toIndex: eventCount - 1 })) {
		if (++scanned > neighbourScanMax || (hasAfter && sendKey === null && requestKey === null)) return;
		const kind = kindOf(event);
		if (kind === idOf.messageDelivered && sendKey !== null && deliveredKey(event) === sendKey) add(event, "delivery");
		else if (kind === idOf.messageDropped && sendKey !== null && messageKey(nodeOf(event), wordOf(event, droppedSequence)) === sendKey) add(event, "loss");
		else if (
			kind === idOf.messageSent &&
			nodeOf(event) === node &&
			requestKey !== null &&
			messageKey(wordOf(event, sentTo), wordOf(event, sentReply)) === requestKey
		) {
			add(event, "reply");
			return;
		} else if (!hasAfter && nodeOf(event) === node) {
			add(event, "after");
			hasAfter = true;
		}
	}
}
