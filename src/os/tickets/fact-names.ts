/** What the ticket service publishes. Its invariant and its view read it. */
import { factName } from "../../shared/fact.ts";

/** The server gives a ticket to a client. */
export const ticketGiven = factName<{ readonly ticket: string; readonly client: string }>("tickets.given");

/**
 * A client has received a ticket. `key` counts the tickets of this client, so that a view has them all and not only the
 * last.
 */
export const ticketReceived = factName<{ readonly key: string; readonly ticket: string }>("tickets.received");
