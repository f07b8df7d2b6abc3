/** Converts a `messageSent` record to an `InFlightMessage`. */
import type { ByteArena } from "../../shared/byte-range.ts";
import { type RecordBuffer, readUs, recordAtWord, recordLamportWord, recordNodeWord } from "../../shared/event-record.ts";
import { InFlightMessage } from "../network/flight.ts";
import { sentLayout, sentOffsets } from "../sent-layout.ts";

export function receiverOf({ words }: RecordBuffer, start: number): number {
	return words[start + sentOffsets.to] as number;
}

/** @param bodies receives a copy of the body, because the record buffer is reused */
export function messageFromRecord({ words, bytes }: RecordBuffer, start: number, bodies: ByteArena): InFlightMessage {
	const flight = new InFlightMessage();
	flight.from = words[start + recordNodeWord] as number;
	flight.to = words[start + sentOffsets.to] as number;
	flight.sequence = words[start + sentOffsets.sequence] as number;
	flight.name = words[start + sentOffsets.name] as number;
	flight.expectsReply = words[start + sentOffsets.expects] === 1;
	flight.inReplyTo = words[start + sentOffsets.inReplyTo] as number;
	flight.sentUs = readUs(words, start + recordAtWord);
	flight.lamport = words[start + recordLamportWord] as number;
	flight.traceNode = words[start + sentOffsets.trace] as number;
	flight.traceSequence = words[start + sentOffsets.trace + 1] as number;
	flight.spanNode = words[start + sentOffsets.trace + 2] as number;
	flight.spanSequence = words[start + sentOffsets.trace + 3] as number;
	const bodyOffset = (start + sentLayout.fixedWords) * 4;
	flight.body = bodies.store(bytes, bodyOffset, bodyOffset + (words[start + sentLayout.bodyLengthWord] as number));
	return flight;
}
