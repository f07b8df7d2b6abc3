/** What the connections to the Raft store and to the database with a primary share: results, numbers and retries. */
import type { NodeContext, PlainValue, Task } from "../../core/node-api.ts";
import type { ReadOperation, StoreReply, Transaction, TransactionResult } from "./contract.ts";

export const backoffTimer = "store.backoff";

export type StoreResult<Value> =
	| { readonly ok: true; readonly value: Value }
	/** `unavailable`: no leader answered in time. `full`, `refused`: nothing was changed. */
	| { readonly ok: false; readonly error: "unavailable" | "full" | "refused"; readonly detail: string };

export type Ran = Extract<TransactionResult, { kind: "ran" }>;

export function failed(error: "unavailable" | "full" | "refused", detail: string): StoreResult<never> {
	return { ok: false, error, detail };
}

export const timedOut = failed("unavailable", "no leader answered in time");

/** Deadlines are times on the monotonic clock. */
export interface Connection {
	/** @returns null after the deadline */
	read(operations: readonly ReadOperation[], deadlineUs: number): Task<StoreReply | null>;
	transact(transaction: Transaction, deadlineUs: number): Task<StoreResult<Ran>>;
}

/** Numbers a client's commands. */
export class Sequences {
	#last = 0;
	readonly #unanswered = new Set<number>();

	/**
	 * The server forgets the answers up to `answered` and ignores those commands from then on. So it stays below every
	 * command that this client still waits for, and a command that it has given up cannot take effect much later.
	 */
	begin(): { readonly sequence: number; readonly answered: number } {
		this.#unanswered.add(++this.#last);
		const [oldest = this.#last] = this.#unanswered;
		return { sequence: this.#last, answered: oldest - 1 };
	}

	end(sequence: number): void {
		this.#unanswered.delete(sequence);
	}
}

/** The replies after which a request is sent again. */
export type Redirect =
	| Extract<StoreReply, { kind: "notLeader" | "unknown" }>
	/** The request was not executed. */
	| { readonly kind: "unavailable" };

function isRedirect(reply: { readonly kind: string }): reply is Redirect {
	return reply.kind === "notLeader" || reply.kind === "unknown" || reply.kind === "unavailable";
}

const backoffUs = 20_000;
/** The time for a try is doubled at most this many times. */
const doublingsMax = 4;
const tryTimeoutUsMax = 60_000_000;
/** A try waits for twice the usual duration of an answer, once that is known. */
const answersPerTry = 2;
const answerDecayRatio = 0.875;
/** A single failure is usual while a primary waits for the removal of a replica. */
const leaderFailuresMax = 2;

export const defaultTryTimeoutUs = 300_000;
/** A request can need this many timeouts to give up on a leader that others recommend. */
const searchTimeouts = leaderFailuresMax + 1;

/** Whether a request can run out of time before it has found a server. Its connection must then remember failures. */
export function hasFewTries(
	store: "raft" | "database",
	{ tryTimeoutUs, patienceUs }: { readonly tryTimeoutUs: number; readonly patienceUs: number },
): boolean {
	// After one timeout, a Raft server forwards the request.
	return store === "raft" ? patienceUs < 2 * tryTimeoutUs : patienceUs <= searchTimeouts * tryTimeoutUs;
}

export interface TryOptions {
	readonly tryTimeoutUs: number;
	/** See `hasFewTries`. */
	readonly remembersFailures?: boolean;
}

export function backOff(ctx: NodeContext): Task {
	return ctx.sleep(backoffUs + ctx.random.below(backoffUs), backoffTimer);
}

interface SearchOptions extends TryOptions {
	readonly servers: readonly string[];
	readonly first: string;
	/** Whether the servers can forward a request to their leader. */
	readonly forwards: boolean;
}

/** Sends requests to the leader of one group of servers, and finds it again when it changes. */
export class LeaderSearch {
	readonly #ctx: NodeContext;
	readonly #options: SearchOptions;
	#server: string;
	/** Roughly the longest recent duration of an answer. The leader may be far away. */
	#answerUs = 0;
	/** A server that has failed one request repeatedly although it was recommended, since the last answer. */
	#failed: string | null = null;
	/** How far the requests have got that ran out of time since the last answer. The next one goes on from there. */
	#unfinished: { readonly name: string; readonly hasTimedOut: boolean; readonly leaderFailures: number } | null = null;

	constructor(ctx: NodeContext, options: SearchOptions) {
		this.#ctx = ctx;
		this.#options = options;
		this.#server = options.first;
	}

	/** The server that is asked first. */
	get server(): string {
		return this.#server;
	}

	/** A server that others recommend, but that has failed repeatedly since the last answer. */
	get failedLeader(): string | null {
		return this.#failed;
	}

	/**
	 * Asks the servers one by one until one can answer.
	 * @param shouldGiveUp runs after each timeout
	 * @returns its answer, or null after the deadline
	 */
	*ask<Reply extends { readonly kind: string }>(
		name: string,
		body: { readonly [field: string]: PlainValue },
		deadlineUs: number,
		shouldGiveUp?: () => Task<boolean>,
	): Task<{ readonly reply: Reply | null; readonly tries: number }> {
		const ctx = this.#ctx;
		const { servers, tryTimeoutUs, forwards, remembersFailures = false } = this.#options;
		const earlier = this.#unfinished;
		let timeouts = 0;
		let leader: string | null = null;
		let leaderFailures = earlier?.leaderFailures ?? 0;
		for (let tries = 1; ; tries++) {
			const server = this.#server;
			// If all servers were tried without an answer, they may be far away: wait longer.
			const cycles = Math.min(Math.floor(timeouts / servers.length), doublingsMax);
			const patienceUs = Math.min(tryTimeoutUsMax, Math.max(tryTimeoutUs, answersPerTry * this.#answerUs));
			const askedUs = ctx.monoUs();
			const timeoutUs = Math.min(patienceUs << cycles, deadlineUs - askedUs);
			const hasTimedOut = timeouts > 0 || earlier?.hasTimedOut === true;
			if (timeoutUs <= 0) {
				if (remembersFailures) this.#remember(name, hasTimedOut, leaderFailures);
				return { reply: null, tries };
			}
			// After a timeout, a server that answers may be the only way to the leader.
			const request = forwards && hasTimedOut ? { ...body, forward: true } : body;
			const result = yield* ctx.call<Reply | Redirect>(server, name, request, { timeoutUs });
			const reply = result.ok ? result.body : null;
			if (reply !== null && !isRedirect(reply)) {
				this.#answerUs = Math.max(ctx.monoUs() - askedUs, Math.floor(this.#answerUs * answerDecayRatio));
				// A replaced primary can go on answering reads while all writes fail.
				const isOtherKind = !forwards && this.#unfinished !== null && this.#unfinished.name !== name;
				// A leader that is reached only through a follower stays out of reach.
				const isForwarded = forwards && hasTimedOut && earlier !== null;
				if (!isOtherKind) this.#failed = null;
				if (!isOtherKind && !isForwarded) this.#unfinished = null;
				return { reply, tries };
			}
			const hasLeaderFailed = server === leader && (reply === null || !("leader" in reply));
			if (hasLeaderFailed && ++leaderFailures >= leaderFailuresMax) this.#failed = server;
			leader = reply !== null && "leader" in reply ? reply.leader : null;
			// A replaced primary that is cut off with a replica never steps down, and that replica keeps recommending it.
			if (leader !== null && leader !== server && (forwards || leader !== this.#failed)) {
				this.#server = leader;
				continue;
			}
			if (this.#server === server) this.#server = servers[(servers.indexOf(server) + 1) % servers.length] as string;
			if (reply !== null) yield* backOff(ctx);
			else if (shouldGiveUp !== undefined && (yield* shouldGiveUp())) return { reply: null, tries };
			else timeouts++;
		}
	}

	#remember(name: string, hasTimedOut: boolean, leaderFailures: number): void {
		this.#unfinished = {
			name,
			hasTimedOut: hasTimedOut || this.#unfinished?.hasTimedOut === true,
			leaderFailures: Math.max(leaderFailures, this.#unfinished?.leaderFailures ?? 0),
		};
	}
}
