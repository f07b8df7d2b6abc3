/**
 * What members publish about locks. The invariants, the view and lessons read it. Members and their resources have the
 * same numbers.
 */
import { factName } from "../../shared/fact.ts";

/** A member's resource has another holder; null: nobody holds it. */
export const resourceHeld = factName<{ readonly resource: number; readonly holder: number | null }>("deadlock.held");

/** A member waits for a resource; null: it no longer waits. */
export const resourceWanted = factName<{ readonly member: number; readonly resource: number | null }>("deadlock.wants");

/** A member reports that it is part of a cycle. */
export const deadlockFound = factName<{
	readonly member: number;
	readonly length: number;
	readonly hops: number;
	/** Expected number of edges that the probe passed; 0: no probe found it. */
	readonly expected: number;
	/** Number of deadlocks that this member has detected, including this one. */
	readonly count: number;
}>("deadlock.found");
