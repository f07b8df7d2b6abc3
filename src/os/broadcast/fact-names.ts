/**
 * What members of a broadcast group publish. Invariants, the view and lessons read it. `key` identifies the message, so
 * that a view has all of them.
 */
import { factName } from "../../shared/fact.ts";

/** A member has posted a message. The vector and the text are for views; the invariants do not use them. */
export const messagePosted = factName<{
	readonly key: string;
	readonly members: number;
	readonly sender: number;
	readonly number: number;
	readonly vector: readonly number[];
	readonly text: string;
}>("broadcast.posted");

/** A message of another member was delivered here. */
export const messageDelivered = factName<{ readonly key: string; readonly sender: number; readonly number: number }>(
	"broadcast.delivered",
);
