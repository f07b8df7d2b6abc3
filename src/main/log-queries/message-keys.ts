/** Reads the key that identifies a message from its events. */
import { offsetOf } from "../../shared/event-record.ts";
import { messageKey } from "../../shared/projection/causal-cone.ts";
import { nodeOf } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";

const sentSequenceOffset = offsetOf("messageSent", "sequence");
const deliveredFromOffset = offsetOf("messageDelivered", "from");
const deliveredSequenceOffset = offsetOf("messageDelivered", "sequence");

/** Reads the 32-bit word at `offset` in an event's record. */
export const wordOf = ({ words, start }: StoredEvent, offset: number): number => words[start + offset] as number;

/** Key of a `messageSent` event. */
export const sentKey = (event: StoredEvent): string => messageKey(nodeOf(event), wordOf(event, sentSequenceOffset));
/** Key of a `messageDelivered` event. */
export const deliveredKey = (event: StoredEvent): string => messageKey(wordOf(event, deliveredFromOffset), wordOf(event, deliveredSequenceOffset));
