/**
 * What members publish when they want to enter the critical section, enter and leave. The invariants, the view and the
 * drawing of a lesson read it.
 */
import { factName } from "../../shared/fact.ts";

/**
 * - `central`: one member manages the queue.
 * - `token-ring`: the member with the token can enter.
 * - `ricart-agrawala`: all members must agree.
 * - `maekawa`: a quorum must agree, and any two quorums share a member.
 */
export type MutexAlgorithm = "central" | "token-ring" | "ricart-agrawala" | "maekawa";

/**
 * The state of this member's request at another member: `given`: it agrees; `refused`: another request has its vote
 * (Maekawa's `failed`); `asked-back`: it wants its vote back for an earlier request (`inquire`); `given-back`: this
 * member has returned the vote (`yield`, called relinquish in the paper).
 */
export type Consent = "given" | "refused" | "asked-back" | "given-back";

/** A member wants to enter. */
export const entryWanted = factName<{
	readonly algorithm: MutexAlgorithm;
	/** The members that must agree; empty for the token ring. */
	readonly asks: readonly string[];
	/** Number of the member's request since its last start, from 1. Facts about earlier requests are ignored. */
	readonly request: number;
}>("mutex.wanted");

/** A member that was asked, which is the key, has answered. */
export const consentChanged = factName<{ readonly key: string; readonly consent: Consent; readonly request: number }>(
	"mutex.consent",
);

/** The member is in the critical section from now on. */
export const sectionEntered = factName<null>("mutex.entered");

/** The member has left the critical section. */
export const sectionLeft = factName<{
	readonly algorithm: MutexAlgorithm;
	readonly members: number;
	/** Number of messages for this entry, including those of the release. */
	readonly messages: number;
	/** Of this member since its last start: number of entries, and of all their messages. */
	readonly entries: number;
	readonly messagesInAll: number;
	/** Expected number of messages for an entry. */
	readonly least: number;
	readonly most: number | null;
}>("mutex.left");
