/** The history that the clients of Maelstrom's workloads publish. Invariants and statistics read it. */
import { is, type SchemaType } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** The body of a request without its `msg_id`, and without the map of a `topology` request. */
export type RequestBody = SchemaType<typeof requestBody>;
const requestBody = {
	type: is.string,
	echo: is.optional(is.string),
	message: is.optional(is.number),
	element: is.optional(is.number),
	delta: is.optional(is.number),
	key: is.optional(is.number),
	value: is.optional(is.number),
	from: is.optional(is.number),
	to: is.optional(is.number),
};

/** `setup`: before the load. `final`: after the recovery. */
export type Phase = SchemaType<typeof phase>;
const phase = is.literal("setup", "load", "final");

/**
 * The validated content of a reply: a counter's value, a set's elements, or else canonical JSON. An element that is not
 * an integer is given as the start of its JSON. Null if the reply has no content.
 */
export type ReplyValue = SchemaType<typeof replyValue>;
const replyValue = is.union(is.literal(null), is.number, is.string, is.list(is.union(is.number, is.string)));

/**
 * `failed`: a definite error. `unknown`: a timeout or an indefinite error. `problem` completes a sentence about the
 * request.
 */
export type Outcome = SchemaType<typeof outcome>;
const outcome = is.union(
	{ kind: is.literal("ok"), value: replyValue },
	{ kind: is.literal("failed", "unknown", "malformed"), code: is.nullable(is.number), problem: is.string },
);

/** `id` is unique for the client. */
export const requestInvoked = factName("maelstrom.invoked", {
	id: is.number,
	server: is.string,
	phase,
	request: requestBody,
});

export const requestCompleted = factName("maelstrom.completed", { id: is.number, outcome });

/** The client begins its final requests. */
export const recoveryEnded = factName("maelstrom.recovered", is.literal(null));

export const historyFacts: readonly string[] = [requestInvoked, requestCompleted, recoveryEnded];
