/**
 * What members publish about locks. The invariants, the view and lessons read it. Members and their resources have the
 * same numbers.
 */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** A member's resource has another holder; null: nobody holds it. */
export const resourceHeld = factName("deadlock.held", { resource: is.number, holder: is.nullable(is.number) });

/** A member waits for a resource; null: it no longer waits. */
export const resourceWanted = factName("deadlock.wants", { member: is.number, resource: is.nullable(is.number) });

/** A member reports that it is part of a cycle. */
export const deadlockFound = factName("deadlock.found", {
	member: is.number,
	length: is.number,
	hops: is.number,
	/** Expected number of edges that the probe passed; 0: no probe found it. */
	expected: is.number,
	/** Number of deadlocks that this member has detected, including this one. */
	count: is.number,
});

/** The fields of `inspect()` that stories read. */
export const workerInspection = {
	detector: is.string,
	holds: is.list(is.string),
	waitsFor: is.nullable(is.string),
	resourceHeldBy: is.nullable(is.string),
};
