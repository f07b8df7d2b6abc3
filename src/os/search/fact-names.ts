/** What the search service publishes. Its invariant, lessons and drawings read it. */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** A query was answered by all servers. */
export const queryAnswered = factName("search.answered", {
	query: is.number,
	/** Pages found in all parts of the index. */
	pages: is.number,
	parts: is.number,
	durationUs: is.number,
	isSlow: is.boolean,
	/** Parts whose answer was slow, by the server that was asked first. */
	late: is.list(is.string),
});

/** All queries so far. */
export const queriesCounted = factName("search.total", {
	queries: is.number,
	slow: is.number,
	slowPercent: is.number,
	/** Requests that were sent a second time. */
	repeated: is.number,
	repeatedPercent: is.number,
});
