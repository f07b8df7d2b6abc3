/** Reads the key that identifies a message from its events. */

import { offsetOf } from "../../shared/events/event-record.ts";
import { messageKey } from "../../shared/events/message-pairing.ts";
import { nodeOf } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";

const sentSequenceOffset = offsetOf("messageSent", "sequence");
const deliveredFromOffset = offsetOf("messageDelivered", "from");
const deliveredSequenceOffset = offsetOf("messageDelivered", "sequence");

/** Reads the 32-bit word at `offset` in an event's record. */
export const readWord = ({ words, start }: StoredEvent, offset: number): number => words[start + offset] as number;

/** Key of a `messageSent` event. */
export const sentMessageKey = (event: StoredEvent): string =>
	messageKey(nodeOf(event), readWord(event, sentSequenceOffset));
/** Key of a `messageDelivered` event. */
export const deliveredMessageKey = (event: StoredEvent): string =>
	messageKey(readWord(event, deliveredFromOffset), readWord(event, deliveredSequenceOffset));
