/**
 * What members publish about transactions. The invariants, the view and lessons read it. `key` is the transaction, so
 * that a view has all of them.
 */
import { factName } from "../../shared/fact.ts";

/** The coordinator asks for votes. */
export const transactionBegun = factName<{
	readonly key: string;
	readonly transaction: number;
	readonly protocol: string;
}>("commit.begun");

/** A participant has voted. */
export const transactionVoted = factName<{ readonly key: string; readonly transaction: number; readonly yes: boolean }>(
	"commit.voted",
);

/** A participant knows that all voted yes, and this is on its disk. */
export const transactionPrecommitted = factName<{ readonly key: string; readonly transaction: number }>(
	"commit.precommitted",
);

/** A member knows the outcome. */
export const transactionDecided = factName<{
	readonly key: string;
	readonly transaction: number;
	readonly outcome: "commit" | "abort";
}>("commit.decided");

/** All participants have acknowledged the outcome. */
export const transactionDone = factName<{
	readonly key: string;
	readonly transaction: number;
	readonly messages: number;
	/** Number of messages of a transaction without faults. */
	readonly expected: number;
}>("commit.done");
