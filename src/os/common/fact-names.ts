/** What the services that a web server calls, and its visitors, know of it. */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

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
