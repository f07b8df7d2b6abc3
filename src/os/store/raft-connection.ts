/**
 * A client's connection to the Raft store. Each change has a number in a session that the store knows, so none takes
 * effect twice (thesis 6.3).
 */
import type { NodeContext, Signal, Task } from "../../core/node-api.ts";
import {
	type Connection,
	failed,
	LeaderSearch,
	type Ran,
	Sequences,
	type StoreResult,
	type TryOptions,
	timedOut,
} from "./connection.ts";
import {
	openMessage,
	type ReadOperation,
	readMessage,
	runMessage,
	type StoreReply,
	type Transaction,
} from "./contract.ts";

export const openSpan = "store.session";

export class RaftConnection implements Connection {
	readonly #ctx: NodeContext;
	readonly #search: LeaderSearch;
	readonly #sequences = new Sequences();
	#session: Signal<number> | null = null;

	constructor(ctx: NodeContext, servers: readonly string[], tries: TryOptions) {
		this.#ctx = ctx;
		this.#search = new LeaderSearch(ctx, { servers, first: ctx.random.pick(servers), ...tries, forwards: true });
	}

	*read(operations: readonly ReadOperation[], deadlineUs: number): Task<StoreReply | null> {
		return (yield* this.#search.ask<StoreReply>(readMessage, { operations }, deadlineUs)).reply;
	}

	*transact(transaction: Transaction, deadlineUs: number): Task<StoreResult<Ran>> {
		for (;;) {
			const session = yield* this.#openSession(deadlineUs);
			if (session === null) return timedOut;
			const { sequence, answered } = this.#sequences.begin();
			const { reply, tries } = yield* this.#search.ask<StoreReply>(
				runMessage,
				{ session, sequence, answered, transaction },
				deadlineUs,
			);
			this.#sequences.end(sequence);
			if (reply?.kind === "refused") return failed("refused", reply.why);
			if (reply?.kind !== "ran" && reply?.kind !== "expired") return timedOut;
			if (reply.kind === "ran" && reply.result !== null)
				return reply.result.kind === "ran" ? { ok: true, value: reply.result } : failed("full", "the store is full");
			// The session has expired. Or the store took the command for a late duplicate: it has lost its log, and has given
			// the session's number to another client.
			this.#session = null;
			// The only server that received it did not run it, so it can be sent again in a new session. After several tries
			// an earlier one may have run, and the new session would run it twice.
			if (tries > 1) return failed("unavailable", "the session has expired; the change may or may not have been made");
		}
	}

	/** All requests that arrive before the session is open wait for it. */
	*#openSession(deadlineUs: number): Task<number | null> {
		const known = this.#session;
		if (known !== null) {
			const session = yield* known.wait();
			return session < 0 ? null : session;
		}
		const opening = this.#ctx.signal<number>();
		this.#session = opening;
		const span = this.#ctx.startSpan(openSpan);
		const { reply } = yield* this.#search.ask<StoreReply>(openMessage, {}, deadlineUs);
		span.finish(reply?.kind === "opened" ? "ok" : "error");
		const session = reply?.kind === "opened" ? reply.session : -1;
		if (session < 0) this.#session = null;
		opening.fire(session);
		return session < 0 ? null : session;
	}
}
