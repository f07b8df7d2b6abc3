/**
 * What the judges of the exercises publish: their own requests, and the messages that they received. `ageUs` is the
 * time since the request. A `problem` completes a sentence about the request, such as "got no reply".
 */
import { factName } from "../../shared/fact.ts";

export type Payment = { readonly customer: string; readonly number: number; readonly amount: number };

export const paymentOrdered = factName<Payment>("payments.ordered");
/** `payment` is the canonical JSON of the fields that the bank received. */
export const paymentCharged = factName<{ readonly payment: string; readonly receipt: string }>("payments.charged");
/**
 * `receipt` is JSON. `isSettled`: the payment was ordered after the faults. `isRepeat`: the customer already had a
 * receipt.
 */
export const paymentAnswered = factName<
	Payment & { readonly shop: string; readonly receipt: string; readonly isSettled: boolean; readonly isRepeat: boolean }
>("payments.answered");
export const paymentAbandoned = factName<Payment & { readonly ageUs: number; readonly problem: string }>(
	"payments.abandoned",
);

export type StampedEvent = {
	readonly node: string;
	readonly kind: "local" | "send" | "receive";
	/** A send and its receive have the same name. */
	readonly event: string;
	readonly time: number;
	readonly ageUs: number;
};

export const eventStamped = factName<StampedEvent>("lamport.stamped");
/** `isExcusable`: a crash of the node would explain it. */
export const stampMissed = factName<{
	readonly node: string;
	readonly ageUs: number;
	readonly problem: string;
	readonly isExcusable: boolean;
}>("lamport.missed");

export const workDone = factName<{ readonly id: string; readonly result: string }>("balancing.worked");
/** `id` and `result` are JSON. `result` is null if there is a `problem`. */
export const visitEnded = factName<{
	readonly id: string;
	readonly ageUs: number;
	readonly result: string | null;
	readonly problem: string;
	readonly isSettled: boolean;
}>("balancing.ended");

export type LeaderClaim = { readonly node: string; readonly term: number };

export const leadershipClaimed = factName<LeaderClaim & { readonly ageUs: number }>("leadership.claimed");
/**
 * The answers to a question to all nodes, at a time when there must be one stable leader. `isolated` is null before the
 * failover.
 */
export const leadersPolled = factName<{
	readonly leaders: readonly LeaderClaim[];
	readonly isolated: string | null;
	readonly ageUs: number;
	/** Of a node that gave no usable answer; otherwise empty. */
	readonly problem: string;
}>("leadership.polled");
/** The lab's scenario reacts to this fact by cutting the node off. */
export const isolationWanted = factName<{ readonly node: string }>("leadership.isolate");

/** `problem` is a whole sentence here, or empty. */
export const minorityProbed = factName<{ readonly problem: string }>("register.probed");
