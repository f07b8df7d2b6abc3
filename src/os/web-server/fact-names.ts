/** What a web server publishes with `publish: on`. The drawing of a lesson reads it. */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** The queue has changed. `executed` counts the requests that were processed since the server started. */
export const queueChanged = factName("web.queue", { waiting: is.number, executed: is.number });

/**
 * With `publishReplies: on`, a row of the table of replies has changed. `status` is null while the call is executed, and
 * `retries` counts the requests that found this row. The row is `gone` if its reply was an error.
 */
export const replyRemembered = factName(
	"web.reply",
	is.union(
		{ key: is.string, client: is.string, callId: is.string, status: is.nullable(is.number), retries: is.number },
		{ key: is.string, gone: is.literal(true) },
	),
);

/** A server with dependencies publishes the use of its workers at every change. `waiting` requests have none yet. */
export const workersChanged = factName("web.workers", { workers: is.number, working: is.number, waiting: is.number });

/** The `key` of the database among the dependencies. No node can have this name. */
export const databaseDependency = "the database";

/**
 * The state of a server's calls to one dependency. `key` is the name or pattern in its settings. A `pool` of 0 has no
 * limit, and `waiting` calls have no connection yet. The counts begin at the server's start: `attempts` were sent, of
 * which some `failed`, and `refused` ones were stopped by the breaker or the pool.
 */
export const dependencyState = {
	key: is.string,
	pool: is.number,
	busy: is.number,
	waiting: is.number,
	breaker: is.literal("closed", "open", "half-open", null),
	calls: is.number,
	attempts: is.number,
	failed: is.number,
	refused: is.number,
};
export const dependencyChanged = factName("web.dependency", dependencyState);

/** The defaults of the settings that the drawing needs too. */
export const webDefaults = { meanWork: "4ms", items: 100, callTimeout: "500ms" } as const;

/** The fields of `inspect()` that stories read. */
export const serverInspection = {
workers: is.number, working: is.number, waiting: is.number, queueLimit: is.number, dependencies: is.optional(is.list(dependencyState)) };
