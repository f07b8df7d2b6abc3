/** The history that the clients of Maelstrom's workloads publish. Invariants and statistics read it. */
import { is, type SchemaType } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** A value from a program: an integer, or else the start of its JSON, which equals nothing that a client has sent. */
export type Element = SchemaType<typeof element>;
const element = is.union(is.number, is.string);

/** A step of a transaction: function, key and value. In a request, the value of a read is null. */
export type MicroOperation = SchemaType<typeof microOperation>;
const microOperation = is.tuple(
	is.literal("r", "w", "append"),
	is.number,
	is.union(is.literal(null), element, is.list(element)),
);

/** The body of a request without its `msg_id`, and without the map of a `topology` request. */
export type RequestBody = SchemaType<typeof requestBody>;
const requestBody = {
	type: is.string,
	echo: is.optional(is.string),
	message: is.optional(is.number),
	element: is.optional(is.number),
	delta: is.optional(is.number),
	/** A string only for `kafka`. */
	key: is.optional(is.union(is.number, is.string)),
	value: is.optional(is.number),
	from: is.optional(is.number),
	to: is.optional(is.number),
	txn: is.optional(is.list(microOperation)),
	msg: is.optional(is.number),
	offsets: is.optional(is.record(is.number)),
	keys: is.optional(is.list(is.string)),
};

/** `setup`: before the load. `final`: after the recovery. */
export type Phase = SchemaType<typeof phase>;
const phase = is.literal("setup", "load", "final");

/**
 * The validated content of a reply: a counter's value or an offset, a set's elements, one of the objects below, or else
 * canonical JSON. Null if the reply has no content. Maps are lists of entries, because programs choose their keys.
 */
export type ReplyValue = SchemaType<typeof replyValue>;
const replyValue = is.union(
	is.literal(null),
	is.number,
	is.string,
	is.list(element),
	/** The request's steps, in which only the values of reads differ. */
	{ txn: is.list(microOperation) },
	/** For each key of a poll, its offsets and messages. */
	{ msgs: is.list(is.tuple(is.string, is.list(is.tuple(is.number, element)))) },
	/** The committed offset of each key. */
	{ offsets: is.list(is.tuple(is.string, is.number)) },
);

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
