/**
 * What members publish when they want to enter the critical section, enter and leave. The invariants, the view and the
 * drawing of a lesson read it.
 */
import { is, type SchemaType } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/**
 * - `central`: one member manages the queue.
 * - `token-ring`: the member with the token can enter.
 * - `ricart-agrawala`: all members must agree.
 * - `maekawa`: a quorum must agree, and any two quorums share a member.
 */
export type MutexAlgorithm = SchemaType<typeof mutexAlgorithm>;
const mutexAlgorithm = is.literal("central", "token-ring", "ricart-agrawala", "maekawa");

/**
 * The state of this member's request at another member: `given`: it agrees; `refused`: another request has its vote
 * (Maekawa's `failed`); `asked-back`: it wants its vote back for an earlier request (`inquire`); `given-back`: this
 * member has returned the vote (`yield`, called relinquish in the paper).
 */
export type Consent = SchemaType<typeof consent>;
const consent = is.literal("given", "refused", "asked-back", "given-back");

/** A member wants to enter. */
export const entryWanted = factName("mutex.wanted", {
	algorithm: mutexAlgorithm,
	/** The members that must agree; empty for the token ring. */
	asks: is.list(is.string),
	/** Number of the member's request since its last start, from 1. Facts about earlier requests are ignored. */
	request: is.number,
});

/** A member that was asked, which is the key, has answered. */
export const consentChanged = factName("mutex.consent", { key: is.string, consent, request: is.number });

/** The member is in the critical section from now on. */
export const sectionEntered = factName("mutex.entered", is.literal(null));

/** The member has left the critical section. */
export const sectionLeft = factName("mutex.left", {
	algorithm: mutexAlgorithm,
	members: is.number,
	/** Number of messages for this entry, including those of the release. */
	messages: is.number,
	/** Of this member since its last start: number of entries, and of all their messages. */
	entries: is.number,
	messagesInAll: is.number,
	/** Expected number of messages for an entry. */
	least: is.number,
	most: is.nullable(is.number),
});

/** The number of a member, or "nobody". */
const memberOrNobody = is.union(is.number, is.string);

/** The fields of an algorithm's `inspect()` that stories read. Each algorithm has some of them. */
export const algorithmInspection = {
	coordinator: is.optional(is.number),
	inside: is.optional(memberOrNobody),
	awaiting: is.optional(is.list(is.number)),
	quorum: is.optional(is.list(is.number)),
	votes: is.optional(is.list(is.number)),
	voteOf: is.optional(memberOrNobody),
	holdsToken: is.optional(is.boolean),
};

/** The fields of `inspect()` that stories read. */
export const memberInspection = { algorithm: is.string, state: is.string, ...algorithmInspection };
