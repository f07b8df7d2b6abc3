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
