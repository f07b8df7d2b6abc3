/**
 * What members of clock synchronisation publish. Its invariants, the view of clocks and the drawing of a lesson read
 * it.
 */
import { factName } from "../../shared/fact.ts";

/** A member has set its clock. */
export const clockSet = factName<{
	/** The time according to the member. */
	readonly timeUs: number;
	/** Its own limit for the difference to the server's clock; negative: it is unknown. */
	readonly boundUs: number;
	/** Maximum difference between clocks in this lab, after they are set. */
	readonly limitUs: number;
	/** Whether the limit already applies to the member. */
	readonly isSettled: boolean;
	/** The correction that it adds to its wall clock. */
	readonly correctionUs: number;
	/** Round trip of the exchange; with Berkeley 0. */
	readonly roundTripUs: number;
	/** The known minimum latency of a message, one way. */
	readonly minDelayUs: number;
}>("time.set");

/** The server was asked for the time. The value is its answer, in microseconds. */
export const timeServed = factName<number>("time.served");
