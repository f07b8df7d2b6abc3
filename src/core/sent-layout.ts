/** Field offsets of a `messageSent` record, shared by the node that writes it and the kernel that reads it. */
import { layoutOf, offsetOf } from "../shared/events/event-record.ts";

export const sentLayout = layoutOf("messageSent");
export const sentOffsets = {
	sequence: offsetOf("messageSent", "sequence"),
	to: offsetOf("messageSent", "to"),
	name: offsetOf("messageSent", "name"),
	expects: offsetOf("messageSent", "expects"),
	inReplyTo: offsetOf("messageSent", "inReplyTo"),
	/** First of four consecutive words: trace node, trace sequence, span node, span sequence. */
	trace: offsetOf("messageSent", "traceNode"),
};
