/** Decodes a page of event records. Pure. */

import type { Infer } from "../shared/encoding/schema.ts";
import { QuorateError } from "../shared/errors.ts";
import { type DecodedEvent, decodeRecord, recordLengthWord } from "../shared/events/event-record.ts";
import type { eventPage } from "./views.ts";

export type EventPage = Infer<typeof eventPage>;

export interface PagedEvent extends DecodedEvent {
	readonly index: number;
}

/** Views the bytes as words, copying them if they are not 4-byte aligned. */
function asWords(bytes: Uint8Array): Int32Array {
	const aligned = bytes.byteOffset % 4 === 0 ? bytes : bytes.slice();
	return new Int32Array(aligned.buffer, aligned.byteOffset, aligned.length >>> 2);
}

/** @throws QuorateError `internal` if a record is malformed */
export function readEventPage({ indexes, words: bytes, messageTypes }: EventPage): readonly PagedEvent[] {
	const words = asWords(bytes);
	const events: PagedEvent[] = [];
	let start = 0;
	for (const index of indexes) {
		const event = decodeRecord(words, start);
		if (typeof event === "string") throw new QuorateError("internal", `event ${index} cannot be read: ${event}`);
		const messageType = messageTypes?.[events.length] ?? undefined;
		events.push(messageType === undefined ? { index, ...event } : { index, ...event, messageType });
		start += words[start + recordLengthWord] as number;
	}
	return events;
}
