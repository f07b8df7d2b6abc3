/** What the election service publishes. Its invariants, its view and the drawings read it. */
import { factName } from "../../shared/fact.ts";

/** The member leads from now on. The value is the round. */
export const electionWon = factName<number>("election.won");

/** A member knows the leader of a round. `key` is the round, so that a view has all rounds. */
export const electionSettled = factName<{
	readonly key: string;
	readonly algorithm: "bully" | "ring";
	readonly members: number;
	readonly round: number;
	/** Messages that the member has sent in this round. */
	readonly sent: number;
	readonly leader: string;
	/** The expected number of messages of the round, and the maximum. */
	readonly expected: number;
	readonly most: number;
}>("election.settled");

/** The leader that a member follows, published when it changes; empty: no leader. */
export const leaderFollowed = factName<{
	readonly round: number;
	readonly isElecting: boolean;
	readonly leader: string;
}>("election.member");
