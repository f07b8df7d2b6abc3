/**
 * The state machine of a queue's message, and the messages indexed by state. `MessageFates` decides when a state
 * changes. Pure.
 */
import { assert } from "../../shared/errors.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import type { KeyEntry } from "../database/held-entries.ts";
import { effectKey } from "./fact-names.ts";

/**
 * - `owed`: the database holds no committed effect, and nothing suggests a loss.
 * - `inDoubt`: owed, but it has left its queue or is a dead letter. It is judged again after every event.
 * - `uncommitted`: in doubt, and the entry with its effect waits for replicas.
 * - `done`: the database holds its effect as a committed change.
 * - `lost`: neither the queue, a worker nor the database has it.
 */
export type MessageState = "owed" | "inDoubt" | "uncommitted" | "done" | "lost";

/** The states that can follow each state. */
const transitions: { readonly [From in MessageState]: readonly MessageState[] } = {
	owed: ["inDoubt", "done"],
	inDoubt: ["owed", "uncommitted", "done", "lost"],
	uncommitted: ["inDoubt", "done"],
	// A failover or a wipe can discard a committed effect.
	done: ["owed"],
	// If the id is appended again, it is tracked as a new message.
	lost: [],
};

export interface TrackedMessage {
	readonly id: string;
	readonly queue: string;
	readonly number: number;
	/** Changed only by `TrackedMessages.moveTo`. */
	readonly state: MessageState;
	/**
	 * As the queue last reported, like `isDead`. Both also change in `done`, because a queue can deliver a message again.
	 * Invariant: false in `lost`.
	 */
	isInQueue: boolean;
	/** Invariant: an `owed` message moves to `inDoubt` only if this is true or `isInQueue` is false. */
	isDead: boolean;
	/** The first known entry that has put it into its slot, and the entry that has removed it. */
	stored: KeyEntry | null;
	removal: KeyEntry | null;
	/** Invariant: empty when the message leaves `inDoubt` for `owed` or `lost`. */
	readonly workers: Set<string>;
	/** The worker that last sent its effect to the database. `sentUs` is null once that has answered. */
	saving: { readonly worker: string; sentUs: number | null } | null;
	/** The database has had its effect, or an entry for it. Never reset. Invariant: true in `uncommitted` and `done`. */
	hadEffect: boolean;
}

export type MessageIdentity = Pick<TrackedMessage, "id" | "queue" | "number">;

const isInDoubt = ({ state }: TrackedMessage): boolean => state === "inDoubt" || state === "uncommitted";

/** Whether the message has neither taken effect nor been lost. */
export const isOutstanding = (message: TrackedMessage): boolean => message.state === "owed" || isInDoubt(message);

function assertTransition(message: TrackedMessage, to: MessageState): void {
	const { state: from, isInQueue, isDead, workers, hadEffect } = message;
	assert(transitions[from].includes(to), `a message cannot go from ${from} to ${to}`);
	if (to === "uncommitted" || to === "done") assert(hadEffect, "a message with an entry has had an effect");
	if (from === "owed" && to === "inDoubt") assert(isDead || !isInQueue, "a waiting message is not in doubt");
	if (from === "inDoubt" && (to === "owed" || to === "lost"))
		assert(workers.size === 0, "a message stays in doubt while a worker has it");
	if (to === "lost") assert(!isInQueue, "a queued message is not lost");
}

/**
 * Invariant: the key of an effect is in at most one of the three maps. All collections are in order of insertion, which
 * is the order in which fates are reported.
 */
export class TrackedMessages {
	readonly #outstanding = new Map<string, TrackedMessage>();
	/** Kept because a producer can append a message again after it has taken effect. */
	readonly #done = new RecentMap<string, TrackedMessage>();
	readonly #lost = new RecentMap<string, TrackedMessage>();
	/** Invariant: the outstanding messages for which `isInDoubt` holds. */
	readonly #inDoubt = new Set<TrackedMessage>();

	get outstanding(): Iterable<TrackedMessage> {
		return this.#outstanding.values();
	}

	get inDoubt(): Iterable<TrackedMessage> {
		return this.#inDoubt;
	}

	get done(): Iterable<TrackedMessage> {
		return this.#done.values();
	}

	/** Undefined if the message is unknown, or was done or lost long ago. @param key of its effect */
	find(key: string): TrackedMessage | undefined {
		return this.#outstanding.get(key) ?? this.#done.get(key) ?? this.#lost.get(key);
	}

	/** Tracks a new message as `owed`. It replaces a lost one with the same id. */
	add(identity: MessageIdentity): TrackedMessage {
		const key = effectKey(identity.id);
		assert(!this.#outstanding.has(key) && !this.#done.has(key), "a message is tracked only once");
		const message: TrackedMessage = {
			...identity,
			state: "owed",
			isInQueue: true,
			isDead: false,
			stored: null,
			removal: null,
			workers: new Set(),
			saving: null,
			hadEffect: false,
		};
		this.#lost.delete(key);
		this.#outstanding.set(key, message);
		return message;
	}

	/** Does nothing if the message is already in that state. */
	moveTo(message: TrackedMessage, state: MessageState): void {
		if (message.state === state) return;
		assertTransition(message, state);
		const key = effectKey(message.id);
		const [from, to] = [this.#mapOf(message.state), this.#mapOf(state)];
		assert(from.get(key) === message, "a message is indexed by its state");
		(message as { state: MessageState }).state = state;
		if (from !== to) {
			from.delete(key);
			to.set(key, message);
		}
		if (isInDoubt(message)) this.#inDoubt.add(message);
		else this.#inDoubt.delete(message);
	}

	#mapOf(state: MessageState): Map<string, TrackedMessage> {
		if (state === "done") return this.#done;
		return state === "lost" ? this.#lost : this.#outstanding;
	}
}
