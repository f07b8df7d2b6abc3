/**
 * Events that the network emits; the kernel implements this by appending to the log. Calls come in time order. The network mutates
 * `flight` later, so do not retain it.
 */
import type { DropReason } from "../../shared/event-schema.ts";
import type { InFlightMessage } from "./flight.ts";

export interface NetworkLog {
	/** @param link index of the link on which it was lost, or -1 (noRoute, partition, tooLarge, nodeDown) */
	messageDropped(atUs: number, flight: InFlightMessage, link: number, reason: DropReason): void;
	/** @param flight the new duplicate */
	messageDuplicated(atUs: number, flight: InFlightMessage, link: number): void;
	messageHeld(atUs: number, flight: InFlightMessage, link: number): void;
	/**
	 * @param vertex the forwarding switch
	 * @param link the link that the message enters next
	 */
	messageForwarded(atUs: number, flight: InFlightMessage, vertex: number, link: number): void;
}
