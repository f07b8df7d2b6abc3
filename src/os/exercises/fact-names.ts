/**
 * What the judges of the exercises publish: their own requests, and the messages that they received. `ageUs` is the
 * time since the request. A `problem` completes a sentence about the request, such as "got no reply".
 */
import { is, type SchemaType } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

export type Payment = SchemaType<typeof payment>;
const payment = { customer: is.string, number: is.number, amount: is.number };

/** `stalledWrite` tells the lab's scenario after which of the shop's next writes its disk stalls, from 1. */
export const paymentOrdered = factName("payments.ordered", { ...payment, stalledWrite: is.optional(is.number) });
/** `payment` is the canonical JSON of the fields that the bank received. */
export const paymentCharged = factName("payments.charged", { payment: is.string, receipt: is.string });
/**
 * `receipt` is JSON. `isSettled`: the basic rules apply, and the payment was ordered after the faults. `isRepeat`: the
 * customer already had a receipt. Only the strict rules publish `ageUs`.
 */
export const paymentAnswered = factName("payments.answered", {
	...payment,
	shop: is.string,
	receipt: is.string,
	isSettled: is.boolean,
	isRepeat: is.boolean,
	ageUs: is.optional(is.number),
});
export const paymentAbandoned = factName("payments.abandoned", { ...payment, ageUs: is.number, problem: is.string });

export type StampedEvent = SchemaType<typeof stampedEvent>;
const stampedEvent = {
	node: is.string,
	kind: is.literal("local", "send", "receive"),
	/** A send and its receive have the same name. */
	event: is.string,
	time: is.number,
	ageUs: is.number,
};

export const eventStamped = factName("lamport.stamped", stampedEvent);
/**
 * `isExcusable`: a crash of the node would explain it. `sender`: the strict rules missed the report of a message from
 * this node, which a lost message would explain too.
 */
export const stampMissed = factName("lamport.missed", {
	node: is.string,
	ageUs: is.number,
	problem: is.string,
	isExcusable: is.boolean,
	sender: is.optional(is.string),
});

/** Requests that follow each other so quickly that a balancer must use all running backends. */
export type Burst = SchemaType<typeof burst>;
const burst = { startUs: is.number, size: is.number };

export const workDone = factName("balancing.worked", { id: is.string, result: is.string });
/** `id` and `result` are JSON. `result` is null if there is a `problem`. */
export const visitEnded = factName("balancing.ended", {
	id: is.string,
	ageUs: is.number,
	result: is.nullable(is.string),
	problem: is.string,
	isSettled: is.boolean,
	burst: is.optional(burst),
});

export type LeaderClaim = SchemaType<typeof leaderClaim>;
const leaderClaim = { node: is.string, term: is.number };

export const leadershipClaimed = factName("leadership.claimed", { ...leaderClaim, ageUs: is.number });
/**
 * The answers to a question to all nodes, at a time when there must be one stable leader. `isolated` is null before the
 * failover.
 */
export const leadersPolled = factName("leadership.polled", {
	leaders: is.list(leaderClaim),
	isolated: is.nullable(is.string),
	ageUs: is.number,
	/** Of a node that gave no usable answer; otherwise empty. */
	problem: is.string,
});
/** The lab's scenario reacts to this fact by cutting the node off. */
export const isolationWanted = factName("leadership.isolate", { node: is.string });

export type PollAnswers = SchemaType<typeof pollAnswers>;
const pollAnswers = is.list({ node: is.string, term: is.nullable(is.number), problem: is.string });

/** `term` is null unless the node answered as leader. `problem` is a whole sentence here, or empty. */
export const pollAnswered = factName("leadership.answered", { answers: pollAnswers, ageUs: is.number });

export type FaultRequest = SchemaType<typeof faultRequest>;
const faultRequest = {
	action: is.literal(
		"crash",
		"crash-at-work",
		"restart",
		"pause",
		"resume",
		"isolate",
		"mute",
		"delay",
		"lag",
		"filter",
		"stall",
		"stall-at-write",
		"short-stall",
		"slow-sync",
		"cut",
		"heal",
		"clock",
	),
	target: is.string,
	/** Of a clock's jump. */
	size: is.optional(is.literal("small", "large")),
	/** The number of a filter, the microseconds of a lag, or which of the next writes stalls. */
	value: is.optional(is.number),
};

/** The lab's scenario carries it out. `target` is a node, the ends of a link such as `n1-n2`, or `all`. */
export const faultWanted = factName("exercise.fault", faultRequest);

/** `problem` is a whole sentence here, or empty. */
export const minorityProbed = factName("register.probed", { problem: is.string });
