/**
 * What members publish about transactions. The invariants, the view and lessons read it. `key` is the transaction, so
 * that a view has all of them.
 */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** The coordinator asks for votes. */
export const transactionBegun = factName("commit.begun", {
	key: is.string,
	transaction: is.number,
	protocol: is.literal("two-phase", "three-phase", "paxos"),
});

/** A participant has voted. */
export const transactionVoted = factName("commit.voted", { key: is.string, transaction: is.number, yes: is.boolean });

/** A participant knows that all voted yes, and this is on its disk. */
export const transactionPrecommitted = factName("commit.precommitted", { key: is.string, transaction: is.number });

/** A member knows the outcome. */
export const transactionDecided = factName("commit.decided", {
	key: is.string,
	transaction: is.number,
	outcome: is.literal("commit", "abort"),
});

/** All participants have acknowledged the outcome. */
export const transactionDone = factName("commit.done", {
	key: is.string,
	transaction: is.number,
	messages: is.number,
	/** Number of messages of a transaction without faults. */
	expected: is.number,
});

/** The fields of `inspect()` that stories read. */
export const memberInspection = { inDoubt: is.list(is.number) };
