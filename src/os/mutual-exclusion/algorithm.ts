/**
 * The common interface of the four algorithms for mutual exclusion: members numbered from 0, incoming and outgoing
 * messages, one request of this member at a time. Pure: without time and network.
 */
import type { Inspected } from "../common/inspection.ts";
import type { algorithmInspection, Consent, MutexAlgorithm } from "./fact-names.ts";

export const mutexAlgorithms: readonly MutexAlgorithm[] = ["central", "token-ring", "ricart-agrawala", "maekawa"];

export const mutexMessageKinds = [
	"request",
	"reply",
	"grant",
	"release",
	"token",
	"failed",
	"inquire",
	"yield",
] as const;
export type MutexMessageKind = (typeof mutexMessageKinds)[number];

export interface MutexMessage {
	readonly kind: MutexMessageKind;
	/** Number of the request; for a token, its number of hops. */
	readonly number: number;
	/** For a token: hops since a member last entered. */
	readonly idleHops?: number;
}

/** Deliberate errors, each of which leaves out a rule. */
export const mutexMistakes = [
	"none",
	"never-defer",
	"split-quorums",
	"no-inquiry",
	"unnumbered-token",
	"two-tokens",
] as const;
export type MutexMistake = (typeof mutexMistakes)[number];

/** What an algorithm can do. */
export interface MutexPort {
	/** Never sends to the member itself. */
	send(to: number, message: MutexMessage): void;
	/** The state of this member's request at another member. Not called after `granted`, nor for a token. */
	consent(of: number, consent: Consent): void;
	/** This member is now in the critical section. `hops`: number of hops of the token for this request. */
	granted(hops?: number): void;
}

export interface MutexOptions {
	readonly me: number;
	readonly members: number;
	readonly mistake: MutexMistake;
	readonly port: MutexPort;
}

export interface MutexCore {
	/** Called once, when all members have started. */
	begin?(): void;
	/** This member wants to enter. Only one request at a time. */
	request(): void;
	/** The member leaves the critical section. */
	release(): void;
	receive(from: number, message: MutexMessage): void;
	/** State for the inspector. */
	inspect(): Inspected<typeof algorithmInspection>;
}

/** Requests are ordered by number, then by member. */
export interface RequestId {
	readonly number: number;
	readonly member: number;
}

/** @source Lamport (1978), the total order => */
export function precedes(a: RequestId, b: RequestId): boolean {
	return a.number < b.number || (a.number === b.number && a.member < b.member);
}
