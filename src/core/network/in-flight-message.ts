/**
 * One copy of a message in transit, on one link at a time.
 *
 * The kernel creates it from a `messageSent` record, the network moves it, and the same object becomes the receiver's
 * `Delivery`, so a message costs one allocation. Runs on the kernel's thread.
 */
import { type ByteRange, emptyRange } from "../../shared/encoding/byte-range.ts";
import type { Delivery } from "../executor.ts";

/** Why the receiver does not take a message. */
export type ReceiverDrop = "nodeDown" | "queueFull";

/** Why the message will be dropped at the end of its current link, or `none`. */
export type PendingDrop = "none" | "corruption" | ReceiverDrop;

export class InFlightMessage implements Delivery {
	// --- filled by the sender (the kernel) before Network.send
	/** Node indices of the sender and the receiver. */
	from = 0;
	to = 0;
	/** The sender's sequence number, from 1. */
	sequence = 0;
	/** Index into the plan's names. */
	name = 0;
	expectsReply = false;
	/** Sequence number of the request that this message replies to; 0 if none. */
	inReplyTo = 0;
	sentUs = 0;
	lamport = 0;
	traceNode = -1;
	traceSequence = 0;
	spanNode = -1;
	spanSequence = 0;
	body: ByteRange = emptyRange;

	// --- owned by the network
	/** Arrival time at the end of the current link; Infinity while a clogged (stalled) link holds the message. */
	atUs = 0;
	/** Orders arrivals at the same time; random if the plan sets `exploreRaces`, otherwise 0. */
	tieBreaker = 0;
	/**
	 * Copy number: 0 for the original. A duplicate of copy `c` made on hop `h` is `c + 2^h`, so copy numbers are unique.
	 */
	copy = 0;
	/** Index of the current link direction: link * 2, plus 1 if backward. */
	directionIndex = -1;
	/** The node or switch at the end of the current link, as a vertex index of the network graph. */
	nextVertex = -1;
	/** Number of links crossed before the current one. */
	hopCount = 0;
	/** Time at which the message entered the current link. */
	enteredUs = 0;
	pendingDrop: PendingDrop = "none";
	/** While held: the travel time left when the link clogged, or -1 if the message entered afterwards. */
	remainingUs = -1;
	/** Extra delay from `delay` commands, applied when a held message is released. */
	extraDelayUs = 0;
}

/** Compares by (next vertex, tie-breaker, sender, sequence, copy number); negative if `a` comes first. */
export function compareAtSameTime(a: InFlightMessage, b: InFlightMessage): number {
	if (a.nextVertex !== b.nextVertex) return a.nextVertex - b.nextVertex;
	if (a.tieBreaker !== b.tieBreaker) return a.tieBreaker - b.tieBreaker;
	if (a.from !== b.from) return a.from - b.from;
	if (a.sequence !== b.sequence) return a.sequence - b.sequence;
	return a.copy - b.copy;
}

/** Total order over in-flight messages: by arrival time, then as `compareAtSameTime`. */
export function compareByArrival(a: InFlightMessage, b: InFlightMessage): number {
	if (a.atUs !== b.atUs) return a.atUs < b.atUs ? -1 : 1;
	return compareAtSameTime(a, b);
}

/** Creates a duplicate with the given copy number. */
export function cloneMessage(original: InFlightMessage, copyNumber: number): InFlightMessage {
	const duplicate = new InFlightMessage();
	duplicate.from = original.from;
	duplicate.to = original.to;
	duplicate.sequence = original.sequence;
	duplicate.name = original.name;
	duplicate.expectsReply = original.expectsReply;
	duplicate.inReplyTo = original.inReplyTo;
	duplicate.sentUs = original.sentUs;
	duplicate.lamport = original.lamport;
	duplicate.traceNode = original.traceNode;
	duplicate.traceSequence = original.traceSequence;
	duplicate.spanNode = original.spanNode;
	duplicate.spanSequence = original.spanSequence;
	duplicate.body = original.body;
	duplicate.copy = copyNumber;
	duplicate.hopCount = original.hopCount;
	return duplicate;
}
