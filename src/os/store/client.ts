/**
 * The store's client library. It finds the leader and repeats requests, but no change takes effect twice: each one has
 * a number in a session that the store knows (thesis 6.3).
 *
 * A change without an answer in time is `unavailable`: it may or may not have been made. It is not made after the
 * client's next command was answered. One client per service is enough.
 */

import type { NodeContext, PlainValue, Signal, Task } from "../../core/node-api.ts";
import { assert } from "../../shared/errors.ts";
import {
	type Condition,
	type Operation,
	type OperationResult,
	openMessage,
	type ReadOperation,
	readMessage,
	runMessage,
	type StoreReply,
	type Transaction,
	type TransactionResult,
	type Versioned,
} from "./contract.ts";

const backoffTimer = "store.backoff";
export const openSpan = "store.session";
const writeSpan = "store.write";
const readSpan = "store.query";

/** To add to the `names` of every service with a client. */
export const storeClientNames: readonly string[] = [
	openMessage,
	runMessage,
	readMessage,
	backoffTimer,
	openSpan,
	writeSpan,
	readSpan,
];

export type StoreResult<Value> =
	| { readonly ok: true; readonly value: Value }
	/** `unavailable`: no majority answered in time. `full`, `refused`: nothing was changed. */
	| { readonly ok: false; readonly error: "unavailable" | "full" | "refused"; readonly detail: string };

export interface StoreClientOptions {
	/** First time to wait for a server; it increases to at most a minute. */
	readonly tryTimeoutUs?: number;
	/** Maximum duration of all tries together. */
	readonly patienceUs?: number;
}

/** One result for each operation. */
type ResultsOf<Operations extends readonly ReadOperation[]> = { readonly [Index in keyof Operations]: OperationResult };

type Body = { readonly [field: string]: PlainValue };

const backoffUs = 20_000;
/** The time for a try is doubled at most this many times. */
const doublingsMax = 4;
const tryTimeoutUsMax = 60_000_000;
/** A try waits for twice the usual duration of an answer, once that is known. */
const answersPerTry = 2;
const answerDecayRatio = 0.875;

function failed(error: "unavailable" | "full" | "refused", detail: string): StoreResult<never> {
	return { ok: false, error, detail };
}

export class StoreClient {
	readonly #ctx: NodeContext;
	readonly #servers: readonly string[];
	readonly #tryTimeoutUs: number;
	readonly #patienceUs: number;
	/** The server to ask first. */
	#server: string;
	/** Roughly the longest recent duration of an answer. The leader may be far away. */
	#answerUs = 0;
	#session: Signal<number> | null = null;
	#sequence = 0;
	readonly #unanswered = new Set<number>();

	constructor(ctx: NodeContext, { tryTimeoutUs = 300_000, patienceUs = 10_000_000 }: StoreClientOptions = {}) {
		this.#ctx = ctx;
		this.#servers = ctx.nodes.filter(({ services }) => services.includes("store")).map(({ name }) => name);
		if (this.#servers.length === 0) throw new Error("no node of this lab runs the store");
		this.#tryTimeoutUs = tryTimeoutUs;
		this.#patienceUs = patienceUs;
		this.#server = ctx.random.pick(this.#servers);
	}

	/** Waits without a time limit. It is no request of a user, so it has no span. */
	*waitForLeader(): Task {
		while ((yield* this.#ask(readMessage, { operations: [] }, this.#deadlineUs())) === null);
	}

	/** The value of the key, or null. */
	*get(key: string): Task<StoreResult<Versioned | null>> {
		const result = yield* this.read([{ do: "get", key }]);
		return result.ok ? { ok: true, value: result.value[0][0] ?? null } : result;
	}

	/** Keys from `from` to `to`, without `to`, in order. */
	*range(from: string, to: string, limit = 1_000): Task<StoreResult<readonly Versioned[]>> {
		const result = yield* this.read([{ do: "range", from, to, limit }]);
		return result.ok ? { ok: true, value: result.value[0] } : result;
	}

	/** @returns the new version */
	*put(key: string, value: PlainValue): Task<StoreResult<number>> {
		const result = yield* this.#change([{ do: "put", key, value }]);
		return result.ok ? { ok: true, value: result.value.version } : result;
	}

	/** @returns whether the key existed */
	*delete(key: string): Task<StoreResult<boolean>> {
		const result = yield* this.#change([{ do: "delete", key }]);
		return result.ok ? { ok: true, value: (result.value.results[0] ?? []).length > 0 } : result;
	}

	/** Writes `value` if the condition is true. @returns whether it did */
	*compareAndSet(condition: Condition, value: PlainValue): Task<StoreResult<boolean>> {
		const result = yield* this.transact({
			when: [condition],
			run: [{ do: "put", key: condition.key, value }],
			otherwise: [],
		});
		return result.ok ? { ok: true, value: result.value.held } : result;
	}

	/** Runs a transaction once. */
	*transact(transaction: Transaction): Task<StoreResult<Extract<TransactionResult, { kind: "ran" }>>> {
		const span = this.#ctx.startSpan(writeSpan);
		const result = yield* this.#transact(transaction);
		span.finish(result.ok ? "ok" : "error", result.ok ? { version: result.value.version } : { error: result.error });
		return result;
	}

	/** Runs read operations. All see the same state. */
	*read<const Operations extends readonly ReadOperation[]>(
		operations: Operations,
	): Task<StoreResult<ResultsOf<Operations>>> {
		const span = this.#ctx.startSpan(readSpan);
		const reply = yield* this.#ask(readMessage, { operations }, this.#deadlineUs());
		span.finish(reply?.kind === "read" ? "ok" : "error");
		if (reply?.kind === "read") {
			assert(reply.results.length === operations.length, "a read has one result for each operation");
			return { ok: true, value: reply.results as ResultsOf<Operations> };
		}
		return reply?.kind === "refused"
			? failed("refused", reply.why)
			: failed("unavailable", "no leader answered in time");
	}

	#change(operations: readonly Operation[]): Task<StoreResult<Extract<TransactionResult, { kind: "ran" }>>> {
		return this.transact({ when: [], run: operations, otherwise: [] });
	}

	*#transact(transaction: Transaction): Task<StoreResult<Extract<TransactionResult, { kind: "ran" }>>> {
		const deadlineUs = this.#deadlineUs();
		for (;;) {
			const session = yield* this.#openSession(deadlineUs);
			if (session === null) return failed("unavailable", "no leader answered in time");
			const sequence = ++this.#sequence;
			this.#unanswered.add(sequence);
			// The store forgets the answers up to this number and ignores those commands from then on. So it stays below
			// every command that this client still waits for, and a command that it has given up cannot take effect much
			// later.
			const answered = Math.min(...this.#unanswered) - 1;
			const { reply, tries } = yield* this.#tryAll(
				runMessage,
				{ session, sequence, answered, transaction },
				deadlineUs,
			);
			this.#unanswered.delete(sequence);
			if (reply?.kind === "refused") return failed("refused", reply.why);
			if (reply?.kind !== "ran" && reply?.kind !== "expired")
				return failed("unavailable", "no leader answered in time");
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
		const reply = yield* this.#ask(openMessage, {}, deadlineUs);
		span.finish(reply?.kind === "opened" ? "ok" : "error");
		const session = reply?.kind === "opened" ? reply.session : -1;
		if (session < 0) this.#session = null;
		opening.fire(session);
		return session < 0 ? null : session;
	}

	#deadlineUs(): number {
		return this.#ctx.monoUs() + this.#patienceUs;
	}

	*#ask(name: string, body: Body, deadlineUs: number): Task<StoreReply | null> {
		return (yield* this.#tryAll(name, body, deadlineUs)).reply;
	}

	/** Asks the servers one by one until one can answer. @returns its answer, or null after the deadline */
	*#tryAll(
		name: string,
		body: Body,
		deadlineUs: number,
	): Task<{ readonly reply: StoreReply | null; readonly tries: number }> {
		const ctx = this.#ctx;
		let timeouts = 0;
		for (let tries = 1; ; tries++) {
			const server = this.#server;
			// If all servers were tried without an answer, they may be far away: wait longer.
			const cycles = Math.min(Math.floor(timeouts / this.#servers.length), doublingsMax);
			const patienceUs = Math.min(tryTimeoutUsMax, Math.max(this.#tryTimeoutUs, answersPerTry * this.#answerUs));
			const askedUs = ctx.monoUs();
			const timeoutUs = Math.min(patienceUs << cycles, deadlineUs - askedUs);
			if (timeoutUs <= 0) return { reply: null, tries };
			// After a timeout, a server that answers may be the only way to the leader.
			const request = timeouts > 0 ? { ...body, forward: true } : body;
			const result = yield* ctx.call<StoreReply>(server, name, request, { timeoutUs });
			const reply = result.ok ? result.body : null;
			if (reply !== null && reply.kind !== "notLeader" && reply.kind !== "unknown") {
				this.#answerUs = Math.max(ctx.monoUs() - askedUs, Math.floor(this.#answerUs * answerDecayRatio));
				return { reply, tries };
			}
			if (reply?.kind === "notLeader" && reply.leader !== null && reply.leader !== server) {
				this.#server = reply.leader;
				continue;
			}
			if (this.#server === server) this.#server = this.#after(server);
			if (reply === null) timeouts++;
			else yield* ctx.sleep(backoffUs + ctx.random.below(backoffUs), backoffTimer);
		}
	}

	#after(server: string): string {
		return this.#servers[(this.#servers.indexOf(server) + 1) % this.#servers.length] as string;
	}
}
