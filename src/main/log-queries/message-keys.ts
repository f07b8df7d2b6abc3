/** Reads the key that identifies a message from its events. */
import { offsetOf } from "../../shared/event-record.ts";
import { messageKey } from "../../shared/projection/causal-cone.ts";
import { nodeOf } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";

const sentSequence = offsetOf("messageSent", "sequence");
const deliveredFrom = offsetOf("messageDelivered", "from");
const deliveredSequence = offsetOf("messageDelivered", "sequence");

export const wordOf = ({ words, start }: StoredEvent, offset: number): number => words[start + offset] as number;

/** Key of a `messageSent` event. */
export const sentKey = (event: StoredEvent): string => messageKey(nodeOf(event), wordOf(event, sentSequence));
/** Key of a `messageDelivered` event. */
export const deliveredKey = (event: StoredEvent): string => messageKey(wordOf(event, deliveredFrom), wordOf(event, deliveredSequence));
