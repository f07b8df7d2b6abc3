/** What a queue and its workers publish. A message has an `id` from its producer, and a `number` from the queue. */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

export const queueService = "queue";
export const workerService = "queue-worker";

/** The key in the database whose value counts how often a message has taken effect. */
export const effectKey = (id: string): string => `done ${id}`;

/** A queue lists at most this many messages of each state in its facts, the oldest first. */
export const listedMessagesMax = 8;

const message = { id: is.string, number: is.number, deliveries: is.number };

/**
 * A queue has changed. `did` says what happened to `message`:
 *
 * - `append`: it is in the database, and the producer is answered;
 * - `deliver` to `worker`, and `expire` if no acknowledgement follows in time;
 * - `remove` after an acknowledgement, and `miss` if the database no longer has it;
 * - `deadLetter` after its last delivery, and `redrive` on request;
 * - `find`: the database has it, although the queue did not know it.
 *
 * `load` has no message: the queue has read the database after its start. `copies` counts the queue's messages with the
 * same id.
 */
export const queueChanged = factName("queue.changed", {
	did: is.literal("load", "append", "deliver", "expire", "remove", "miss", "deadLetter", "redrive", "find"),
	message: is.nullable({ ...message, worker: is.nullable(is.string), copies: is.number }),
	waiting: is.number,
	delivered: is.number,
	dead: is.number,
	capacity: is.number,
	listed: is.list({
		number: is.number,
		deliveries: is.number,
		state: is.literal("waiting", "delivered", "dead"),
		worker: is.nullable(is.string),
	}),
});

/** The ids of all messages that a queue has found in the database after a restart. */
export const queueLoaded = factName("queue.loaded", { ids: is.list(is.string) });

/**
 * A worker's progress with a message from `queue`. After `working` and `saving`, the effect is `saved`, or `skipped` as a
 * repeat. The worker is idle again after `finished` or `failed`. `times` is how often the message has taken effect, once
 * the database has answered.
 */
export const workerStepped = factName("queue.step", {
	...message,
	queue: is.string,
	step: is.literal("received", "working", "saving", "saved", "skipped", "finished", "failed"),
	isAcknowledged: is.boolean,
	times: is.nullable(is.number),
	failure: is.literal("poison", "call", "database", "acknowledgement", null),
});

/**
 * How often a message has taken effect, as the database has answered this worker. 0: the worker has acknowledged it, and
 * has not sent its effect yet. The fact table keeps the latest messages with one effect, and all others by their id.
 */
export const effectCounted = factName(
	"queue.effect",
	is.union(
		{ key: is.string, queue: is.string, id: is.string, number: is.number, times: is.number },
		{ key: is.string, gone: is.literal(true) },
	),
);

/** The defaults of the settings that the drawing needs too. */
export const queueDefaults = { capacity: 200 } as const;
