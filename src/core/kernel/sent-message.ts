/** Converts a `messageSent` record to an `InFlightMessage`. */
import type { ByteArena } from "../../shared/encoding/byte-range.ts";
import {
	layoutOf,
	offsetsOf,
	type RecordBuffer,
	readUs,
	recordAtWord,
	recordLamportWord,
	recordNodeWord,
} from "../../shared/events/event-record.ts";
import { InFlightMessage } from "../network/in-flight-message.ts";

const sentLayout = layoutOf("messageSent");
const sentOffsets = offsetsOf("messageSent");

export function readReceiver({ words }: RecordBuffer, start: number): number {
	return words[start + sentOffsets.to] as number;
}

/** @param bodies receives a copy of the body, because the record buffer is reused */
export function messageFromRecord({ words, bytes }: RecordBuffer, start: number, bodies: ByteArena): InFlightMessage {
	const message = new InFlightMessage();
	message.from = words[start + recordNodeWord] as number;
	message.to = words[start + sentOffsets.to] as number;
	message.sequence = words[start + sentOffsets.sequence] as number;
	message.name = words[start + sentOffsets.name] as number;
	message.expectsReply = words[start + sentOffsets.expects] === 1;
	message.inReplyTo = words[start + sentOffsets.inReplyTo] as number;
	message.sentUs = readUs(words, start + recordAtWord);
	message.lamport = words[start + recordLamportWord] as number;
	message.traceNode = words[start + sentOffsets.traceNode] as number;
	message.traceSequence = words[start + sentOffsets.traceSequence] as number;
	message.spanNode = words[start + sentOffsets.spanNode] as number;
	message.spanSequence = words[start + sentOffsets.spanSequence] as number;
	const bodyOffset = (start + sentLayout.fixedWords) * 4;
	message.body = bodies.store(bytes, bodyOffset, bodyOffset + (words[start + sentLayout.bodyLengthWord] as number));
	return message;
}
