/** What the Paxos services publish. Their invariant and their view read it. */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

export const acceptorService = "paxos-acceptor";
export const proposerService = "paxos-proposer";

/** An acceptor's state, after its boot and after each change. Ballots start at 1, so 0 stands for none. */
export const acceptorState = factName("paxos.acceptor", {
	promised: is.number,
	ballot: is.number,
	value: is.nullable(is.string),
});

/** An acceptor has accepted a proposal. `key` is the ballot, so that a view has them all and not only the last. */
export const proposalAccepted = factName("paxos.accepted", { key: is.string, ballot: is.number, value: is.string });

const phases = ["idle", "prepare", "promised", "accept", "failed", "done"] as const;
export type Phase = (typeof phases)[number];

/**
 * A proposer's state. `own` is the value that it wants. From the phase `promised` on, `value` is the one that it
 * proposes, and `heard` the one with the highest ballot in its promises.
 */
export const proposerState = factName("paxos.proposer", {
	phase: is.literal(...phases),
	ballot: is.number,
	own: is.string,
	value: is.nullable(is.string),
	heard: is.nullable(is.string),
});

/** A proposer has learned that a majority accepted this value. `key` is the value. */
export const valueLearned = factName("paxos.learned", { key: is.string, ballot: is.number, value: is.string });

export const majorityOf = (acceptorCount: number): number => Math.floor(acceptorCount / 2) + 1;
