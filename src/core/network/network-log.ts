/**
 * Events that the network emits; the kernel implements this by appending to the log. Calls come in time order. The
 * network mutates `message` later, so do not retain it.
 */
import type { DropReason } from "../../shared/events/event-schema.ts";
import type { InFlightMessage } from "./in-flight-message.ts";

export interface NetworkLog {
	/** @param link index of the link that dropped the message, or -1 (noRoute, partition, tooLarge, nodeDown) */
	messageDropped(atUs: number, message: InFlightMessage, link: number, reason: DropReason): void;
	/** @param message the new duplicate */
	messageDuplicated(atUs: number, message: InFlightMessage, link: number): void;
	messageHeld(atUs: number, message: InFlightMessage, link: number): void;
	/**
	 * @param vertex the forwarding switch
	 * @param link the link that the message enters next
	 */
	messageForwarded(atUs: number, message: InFlightMessage, vertex: number, link: number): void;
}
