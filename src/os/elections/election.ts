/**
 * The common interface of both algorithms: members numbered from 0, incoming and outgoing messages, one alarm.
 * Elections are numbered by rounds. A member that starts one uses a higher round than all it has seen, and members join
 * every higher round. A round has at most one winner. Pure: without time and network.
 */

export const electionAlgorithms = ["bully", "ring"] as const;
export type ElectionAlgorithm = (typeof electionAlgorithms)[number];

export const electionMessageKinds = ["election", "answer", "coordinator"] as const;
export type ElectionMessageKind = (typeof electionMessageKinds)[number];

export interface ElectionMessage {
	readonly kind: ElectionMessageKind;
	readonly round: number;
	/** The candidate or the winner. */
	readonly identity: number;
	/** On the ring: hops so far, so that a message of a crashed member does not circulate forever. */
	readonly hops: number;
}

/**
 * Deliberate errors. `impatient`: a member wins without waiting for answers. `same-identity`: the two highest members
 * have the same identity.
 */
export const electionMistakes = ["none", "impatient", "same-identity"] as const;
export type ElectionMistake = (typeof electionMistakes)[number];

export interface ElectionPort {
	/** On the ring, messages go to the next member, and `to` is null. */
	send(to: number | null, message: ElectionMessage): void;
	/**
	 * Wakes the core with `timeout`, unless it is set again or stopped. Used while an answer or the announcement of a
	 * winner is expected.
	 */
	await(what: "answer" | "coordinator"): void;
	stopWaiting(): void;
	/** This member has won the round. */
	won(): void;
	/** The member knows the winner of the round, which can be itself. */
	settled(): void;
}

export interface ElectionOptions {
	readonly me: number;
	readonly members: number;
	/**
	 * Identity of this member: larger than 0 and unique, otherwise two can win. The bully algorithm uses the member's
	 * number.
	 */
	readonly identity: number;
	readonly mistake: ElectionMistake;
	readonly port: ElectionPort;
}

export interface ElectionCore {
	readonly round: number;
	/** Identity of the present leader; null if there is none. */
	readonly leader: number | null;
	readonly isElecting: boolean;
	/** Continues from this round, which was read from disk or received. */
	catchUp(round: number): void;
	/** Starts an election. */
	start(): void;
	receive(from: number, message: ElectionMessage): void;
	timeout(): void;
}
