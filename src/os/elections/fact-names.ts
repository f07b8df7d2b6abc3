/** What the election service publishes. Its invariants, its view and the drawings read it. */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** The member leads from now on. The value is the round. */
export const electionWon = factName("election.won", is.number);

/** A member knows the leader of a round. `key` is the round, so that a view has all rounds. */
export const electionSettled = factName("election.settled", {
	key: is.string,
	algorithm: is.literal("bully", "ring"),
	members: is.number,
	round: is.number,
	/** Messages that the member has sent in this round. */
	sent: is.number,
	leader: is.string,
	/** The expected number of messages of the round, and the maximum. */
	expected: is.number,
	most: is.number,
});

/** The leader that a member follows, published when it changes; empty: no leader. */
export const leaderFollowed = factName("election.member", {
	round: is.number,
	isElecting: is.boolean,
	leader: is.string,
});

/** The fields of `inspect()` that stories read. */
export const memberInspection = { round: is.number, leader: is.string, electing: is.boolean };
