/** What the ticket service publishes. Its invariant and its view read it. */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** The server gives a ticket to a client. */
export const ticketGiven = factName("tickets.given", { ticket: is.string, client: is.string });

/**
 * A client has received a ticket. `key` counts the tickets of this client, so that a view has them all and not only the
 * last.
 */
export const ticketReceived = factName("tickets.received", { key: is.string, ticket: is.string });
