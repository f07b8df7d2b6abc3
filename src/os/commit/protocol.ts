/**
 * States and rules of atomic commit that need no network: the meaning of a log after a crash, and what participants can
 * decide without their coordinator. Pure.
 */
export const commitProtocols = ["two-phase", "three-phase", "paxos"] as const;
export type CommitProtocol = (typeof commitProtocols)[number];

export type Outcome = "commit" | "abort";

/**
 * State of a member in one transaction, according to its log. `none`: it has not voted. `unknown`: it has lost the disk
 * with its vote.
 */
export type ParticipantState = "none" | "unknown" | "prepared" | "precommitted" | Outcome;

const stateRank: readonly ParticipantState[] = ["none", "unknown", "prepared", "precommitted"];

export function isDecided(state: ParticipantState): state is Outcome {
	return state === "commit" || state === "abort";
}

/** A state never goes back: of two records, the later state counts. */
export function laterState(a: ParticipantState, b: ParticipantState): ParticipantState {
	if (isDecided(a)) return a;
	if (isDecided(b)) return b;
	return stateRank.indexOf(a) >= stateRank.indexOf(b) ? a : b;
}

/**
 * What participants decide without their coordinator. `states` has the states of all participants that answered,
 * including the one that asks. Two-phase: one that knows the decision or has not voted can decide. If all are prepared
 * they are blocked: the result is null. Three-phase: if one is only prepared, none can have committed, so there is
 * always a decision. But it is only correct if all participants without an answer have crashed.
 *
 * @source Gray, Notes on Data Base Operating Systems (1978), section 5.8.3; Skeen, Nonblocking Commit Protocols (SIGMOD
 * 1981), the termination protocol
 */
export function terminate(protocol: CommitProtocol, states: readonly ParticipantState[]): Outcome | null {
	if (states.includes("commit")) return "commit";
	if (states.includes("abort") || states.includes("none")) return "abort";
	// A participant that has lost its log may have decided anything.
	if (protocol !== "three-phase" || states.includes("unknown")) return null;
	return states.includes("precommitted") ? "commit" : "abort";
}

/**
 * Number of messages of a transaction that commits without faults, including acknowledgements. Two-phase: prepare,
 * vote, decision, acknowledgement. Three-phase: one more pair. Paxos Commit: N prepares, N (F + 1) votes to acceptors,
 * F + 1 messages from them, N decisions, which is the paper's (N + 1)(F + 3) - 2; and N acknowledgements.
 * @source Gray (1978); Skeen (1981); Gray and Lamport (2006), section 5
 * @param faults F; only for Paxos Commit
 */
export function messagesPerTransaction(protocol: CommitProtocol, participants: number, faults: number): number {
	switch (protocol) {
		case "two-phase":
			return 4 * participants;
		case "three-phase":
			return 6 * participants;
		case "paxos":
			return (participants + 1) * (faults + 3) - 2 + participants;
	}
}

/** A member's journal. Each record is a transaction and its new state. */
export const logFolder = "commit/log";
