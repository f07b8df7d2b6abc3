/**
 * Computes the causal cone of an event (the origin): its causal past and future, from program order and
 * send-to-delivery edges, with one scan in each direction. Network events such as forwarding and loss belong to the
 * message, not to its sender, which cannot observe them. A fault or a repair comes from outside the cluster, so its
 * past is only its command.
 * @source Lamport: Time, Clocks, and the Ordering of Events in a Distributed System (CACM 1978)
 */

import type { CallReply } from "../../contract/calls.ts";
import { isInjected } from "../../shared/command/fault-events.ts";
import { decodeRecord, offsetOf } from "../../shared/events/event-record.ts";
import { type DropReason, dropReasons, eventKinds, eventSchema } from "../../shared/events/event-schema.ts";
import { messageKey } from "../../shared/events/message-pairing.ts";
import { ConeBuilder, type ConeMessageSide } from "../../shared/projection/causal-cone.ts";
import { atUsOf, idOf, kindOf, nodeOf, type OpenLog } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import { deliveredMessageKey, readWord, sentMessageKey } from "./message-keys.ts";
import { type ScanContext, scanInSlices } from "./sliced-scan.ts";

const sentToOffset = offsetOf("messageSent", "to");
const sentSequenceOffset = offsetOf("messageSent", "sequence");
const deliveredFromOffset = offsetOf("messageDelivered", "from");
const deliveredCopyOffset = offsetOf("messageDelivered", "copy");
const forwardedVertexOffset = offsetOf("messageForwarded", "vertex");
const forwardedCopyOffset = offsetOf("messageForwarded", "copy");

/** Offset of the message's sequence number in each kind of network event. */
const sequenceOffsets: ReadonlyMap<number, number> = new Map([
	[idOf.messageDropped, offsetOf("messageDropped", "sequence")],
	[idOf.messageDuplicated, offsetOf("messageDuplicated", "sequence")],
	[idOf.messageHeld, offsetOf("messageHeld", "sequence")],
	[idOf.messageForwarded, offsetOf("messageForwarded", "sequence")],
]);
const controlKinds: ReadonlySet<number> = new Set(
	eventKinds.filter((kind) => eventSchema[kind].class === "control").map((kind) => idOf[kind]),
);
const commandKinds: ReadonlySet<number> = new Set([idOf.commandApplied, idOf.commandRefused]);
const linkOffsets: ReadonlyMap<number, number> = new Map([
	[idOf.linkCut, offsetOf("linkCut", "link")],
	[idOf.linkHealed, offsetOf("linkHealed", "link")],
	[idOf.linkClogged, offsetOf("linkClogged", "link")],
	[idOf.linkChanged, offsetOf("linkChanged", "link")],
]);
const dropReasonOffset = offsetOf("messageDropped", "reason");
/** Drop reasons that a command can cause immediately. */
const commandDropReasons: ReadonlySet<DropReason | undefined> = new Set<DropReason>([
	"cut",
	"partition",
	"command",
	"nodeDown",
]);

const scanEventsMax = 400_000;
/** Events scanned after truncation, to find more nodes and links of the cone. */
const afterTruncationEventsMax = 50_000;

export function eventAt({ session, branch }: OpenLog, index: number): StoredEvent | undefined {
	for (const event of session.events({ branch, fromIndex: index, toIndex: index })) return event;
	return undefined;
}

/** Key of the message that a network event refers to; null for other events. */
function networkMessageKey(event: StoredEvent): string | null {
	const offset = sequenceOffsets.get(kindOf(event));
	return offset === undefined ? null : messageKey(nodeOf(event), readWord(event, offset));
}

/** A message with one end in the cone. */
interface TrackedMessage {
	/** In the past, the delivered copy. In the future, null for any copy. */
	readonly copy: number | null;
	readonly to: number;
	/** Vertices that forwarded the message, in route order. */
	readonly via: number[];
}

/** Scan state of the past or the future side of the cone. */
class ConeSideScan {
	readonly indexes: number[] = [];
	truncated = false;
	readonly nodes = new Set<number>();
	readonly messages = new Map<string, TrackedMessage>();
	readonly #cone: ConeBuilder;
	readonly #side: ConeMessageSide;
	readonly #limit: number;
	#scannedCount = 0;
	#scannedAfterTruncationCount = 0;

	constructor(cone: ConeBuilder, side: ConeMessageSide, limit: number) {
		this.#cone = cone;
		this.#side = side;
		this.#limit = limit;
	}

	/** Counts one scanned event. Returns false when the scan should stop. */
	shouldContinue(): boolean {
		if (++this.#scannedCount > scanEventsMax) this.truncated = true;
		else if (
			this.truncated &&
			(++this.#scannedAfterTruncationCount > afterTruncationEventsMax || this.#cone.isSaturated(this.#side))
		)
			return false;
		return this.#scannedCount <= scanEventsMax;
	}

	addEvent(event: StoredEvent): void {
		if (this.indexes.length < this.#limit) this.indexes.push(event.index);
		else this.truncated = true;
	}

	/** Adds a node that has an event in the cone. Its other events on this side are then in the cone too. */
	addNode(node: number): void {
		this.nodes.add(node);
		this.#cone.addNode(node, this.#side);
	}

	/** Adds the link that the event changed, if any. */
	addChangedLink(event: StoredEvent): void {
		const offset = linkOffsets.get(kindOf(event));
		if (offset !== undefined) this.#cone.addLink(readWord(event, offset), this.#side);
	}

	addRoute(event: StoredEvent, from: number, { to, via }: TrackedMessage): void {
		this.#cone.addRoute({ from, to, via }, this.#side);
		if (kindOf(event) === idOf.messageSent) this.addMessage(event);
	}

	/** Adds the message of a send event to this side. */
	addMessage(event: StoredEvent): void {
		this.#cone.addMessage({ from: nodeOf(event), sequence: readWord(event, sentSequenceOffset), side: this.#side });
	}
}

/** The known route of the origin's message: its vertex if the origin is a forward event. */
function initialRoute(origin: StoredEvent): number[] {
	return kindOf(origin) === idOf.messageForwarded ? [readWord(origin, forwardedVertexOffset)] : [];
}

function isCommandEffect(event: StoredEvent): boolean {
	if (kindOf(event) === idOf.messageDropped)
		return commandDropReasons.has(dropReasons[readWord(event, dropReasonOffset)]);
	return controlKinds.has(kindOf(event)) && !commandKinds.has(kindOf(event));
}

async function scanForCommand(context: ScanContext, origin: StoredEvent, side: ConeSideScan): Promise<void> {
	await scanInSlices(context, { toIndex: origin.index - 1, isBackwards: true }, (event) => {
		if (!side.shouldContinue() || atUsOf(event) !== atUsOf(origin)) return true;
		if (kindOf(event) !== idOf.commandApplied) return false;
		side.addEvent(event);
		return true;
	});
}

async function scanPast(context: ScanContext, origin: StoredEvent, side: ConeSideScan): Promise<void> {
	/** Time of the fault whose command the backward scan will reach next; -1 if none. */
	let commandUs = controlKinds.has(kindOf(origin)) && !commandKinds.has(kindOf(origin)) ? atUsOf(origin) : -1;
	const trackMessage = (event: StoredEvent): void => {
		if (kindOf(event) === idOf.messageDelivered)
			side.messages.set(deliveredMessageKey(event), {
				copy: readWord(event, deliveredCopyOffset),
				to: nodeOf(event),
				via: [],
			});
	};
	const originKey = networkMessageKey(origin);
	if (originKey !== null) side.messages.set(originKey, { copy: null, to: -1, via: initialRoute(origin) });
	else if (nodeOf(origin) >= 0) side.nodes.add(nodeOf(origin));
	trackMessage(origin);
	const visit = (event: StoredEvent): boolean => {
		if (!side.shouldContinue()) return true;
		const kind = kindOf(event);
		const key = networkMessageKey(event);
		if (key !== null) {
			const message = side.messages.get(key);
			if (message === undefined || kind === idOf.messageDropped) return false;
			if (
				kind === idOf.messageForwarded &&
				(message.copy === null || message.copy === readWord(event, forwardedCopyOffset))
			)
				message.via.unshift(readWord(event, forwardedVertexOffset));
			side.addEvent(event);
			return false;
		}
		if (commandKinds.has(kind)) {
			if (atUsOf(event) === commandUs && kind === idOf.commandApplied) side.addEvent(event);
			commandUs = -1;
			return false;
		}
		const message = kind === idOf.messageSent ? side.messages.get(sentMessageKey(event)) : undefined;
		if (message === undefined && !side.nodes.has(nodeOf(event))) return false;
		if (message !== undefined) side.addRoute(event, nodeOf(event), message);
		side.addNode(nodeOf(event));
		trackMessage(event);
		if (controlKinds.has(kind)) commandUs = atUsOf(event);
		side.addEvent(event);
		return false;
	};
	await scanInSlices(context, { toIndex: origin.index - 1, isBackwards: true }, visit);
}

async function scanFuture(context: ScanContext, origin: StoredEvent, side: ConeSideScan): Promise<void> {
	/** Time of the origin command while its effects are being scanned; otherwise -1. */
	let commandUs = kindOf(origin) === idOf.commandApplied ? atUsOf(origin) : -1;
	const trackMessage = (event: StoredEvent): void => {
		if (kindOf(event) !== idOf.messageSent) return;
		side.messages.set(sentMessageKey(event), { copy: null, to: readWord(event, sentToOffset), via: [] });
		side.addMessage(event);
	};
	const originKey = networkMessageKey(origin);
	if (originKey === null && nodeOf(origin) >= 0) side.nodes.add(nodeOf(origin));
	else if (originKey !== null && kindOf(origin) !== idOf.messageDropped)
		side.messages.set(originKey, { copy: null, to: -1, via: initialRoute(origin) });
	trackMessage(origin);
	const visit = (event: StoredEvent): boolean => {
		if (!side.shouldContinue()) return true;
		const kind = kindOf(event);
		if (commandUs >= 0 && (atUsOf(event) !== commandUs || !isCommandEffect(event))) commandUs = -1;
		const key = networkMessageKey(event);
		if (key !== null) {
			const message = side.messages.get(key);
			if (commandUs >= 0) side.addEvent(event);
			if (message === undefined || commandUs >= 0) return false;
			if (kind === idOf.messageForwarded) message.via.push(readWord(event, forwardedVertexOffset));
			side.addEvent(event);
			return false;
		}
		if (commandUs >= 0) side.addChangedLink(event);
		const message = kind === idOf.messageDelivered ? side.messages.get(deliveredMessageKey(event)) : undefined;
		if (message === undefined && commandUs < 0 && (nodeOf(event) < 0 || !side.nodes.has(nodeOf(event)))) return false;
		if (message !== undefined)
			side.addRoute(event, readWord(event, deliveredFromOffset), { ...message, to: nodeOf(event) });
		if (nodeOf(event) >= 0) side.addNode(nodeOf(event));
		trackMessage(event);
		side.addEvent(event);
		return false;
	};
	await scanInSlices(context, { fromIndex: origin.index + 1 }, visit);
}

/** @param limit maximum number of events per side; the scan for nodes and links goes a little further */
export async function computeCausalCone(
	context: ScanContext,
	index: number,
	limit: number,
): Promise<CallReply<"log.causality">> {
	const log = context.log();
	const cone = new ConeBuilder(log.session.plan, { messagesMax: limit });
	const past = new ConeSideScan(cone, "past", limit);
	const future = new ConeSideScan(cone, "future", limit);
	const origin = eventAt(log, index);
	if (origin !== undefined) {
		if (networkMessageKey(origin) === null) cone.addNode(nodeOf(origin), "both");
		const linkOffset = linkOffsets.get(kindOf(origin));
		if (linkOffset !== undefined) cone.addLink(readWord(origin, linkOffset), "both");
		const decoded = decodeRecord(origin.words, origin.start);
		if (typeof decoded !== "string" && isInjected(decoded)) await scanForCommand(context, origin, past);
		else await scanPast(context, origin, past);
		await scanFuture(context, origin, future);
	}
	return { past: past.indexes, future: future.indexes, truncated: past.truncated || future.truncated, ...cone.build() };
}
