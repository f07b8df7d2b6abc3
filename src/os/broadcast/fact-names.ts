/**
 * What members of a broadcast group publish. Invariants, the view and lessons read it. `key` identifies the message, so
 * that a view has all of them.
 */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** A member has posted a message. The invariants read the vector only after a crash of that member. */
export const messagePosted = factName("broadcast.posted", {
	key: is.string,
	members: is.number,
	sender: is.number,
	number: is.number,
	vector: is.list(is.number),
	text: is.string,
});

/** A message of another member was delivered here. */
export const messageDelivered = factName("broadcast.delivered", {
	key: is.string,
	sender: is.number,
	number: is.number,
});

/** The fields of `inspect()` that stories read. */
export const memberInspection = { heldBack: is.number };
