/**
 * What the two servers, their database and their customers publish. The invariants, the view and the drawing of a
 * lesson read it.
 */
import { factName } from "../../shared/fact.ts";

export type Role = "standby" | "taking-over" | "active";

/** What is in a record: an order, the server that wrote it, and its token. */
export type Content = { readonly order: string; readonly by: string; readonly token: number };

/** What a server is from now on. `term` is 0 if there are no elections. */
export const roleChanged = factName<{ readonly role: Role; readonly token: number; readonly term: number }>(
	"pair.role",
);

/** The database has written a record, which is the key. `was`: an order of another server that was overwritten. */
export const recordWritten = factName<Content & { readonly key: string; readonly was: Content | null }>("pair.record");

/** The database has refused a write, because a server with a newer token has opened it. */
export const writeRefused = factName<{ readonly by: string; readonly token: number; readonly newest: number }>(
	"pair.fenced",
);

/** A customer was told that its order, which is the key, is in a record. */
export const orderAcknowledged = factName<{ readonly key: string; readonly record: string; readonly by: string }>(
	"pair.acknowledged",
);
