/**
 * The client library of the key-value stores: the Raft store, or else the database with a primary. It finds the leader
 * and repeats requests, and the servers make sure that no change takes effect twice.
 *
 * A change without an answer in time is `unavailable`: it may or may not have been made. The same leader does not make it
 * after the client's next command was answered. One client per service is enough.
 */

import type { NodeContext, PlainValue, Task } from "../../core/node-api.ts";
import { assert } from "../../shared/errors.ts";
import { readSpan, writeSpan } from "../store/client-names.ts";
import {
	type Connection,
	defaultTryTimeoutUs,
	failed,
	hasFewTries,
	type Ran,
	type StoreResult,
	type TryOptions,
	timedOut,
} from "../store/connection.ts";
import type {
	Condition,
	Operation,
	OperationResult,
	ReadOperation,
	Transaction,
	Versioned,
} from "../store/contract.ts";
import { RaftConnection } from "../store/raft-connection.ts";
import type { Register } from "../store/recorded-request.ts";
import { DatabaseConnection, type DatabaseReads } from "./connection.ts";
import { serverService } from "./fact-names.ts";

export type { StoreResult } from "../store/connection.ts";

export interface StoreClientOptions {
	/** First time to wait for a server; it increases to at most a minute. */
	readonly tryTimeoutUs?: number;
	/** Maximum duration of all tries together. */
	readonly patienceUs?: number;
	/** Selects the database with a primary, even if the lab has a Raft store too. */
	readonly database?: DatabaseReads;
	/** For a service that needs ranges, several keys in one transaction, or a store that never loses a write. */
	readonly needsRaft?: boolean;
}

/** In the `needs` of a service whose client works with both. */
export const eitherStore = { service: "store", orElse: serverService } as const;

/** One result for each operation. */
type ResultsOf<Operations extends readonly ReadOperation[]> = { readonly [Index in keyof Operations]: OperationResult };

const defaultPatienceUs = 10_000_000;

function connect(ctx: NodeContext, options: StoreClientOptions): Connection {
	const { tryTimeoutUs = defaultTryTimeoutUs, patienceUs = defaultPatienceUs, database, needsRaft } = options;
	const triesAt = (store: "raft" | "database"): TryOptions => ({
		tryTimeoutUs,
		remembersFailures: hasFewTries(store, { tryTimeoutUs, patienceUs }),
	});
	const servers = ctx.nodes.filter(({ services }) => services.includes("store")).map(({ name }) => name);
	if (servers.length > 0 && database === undefined) return new RaftConnection(ctx, servers, triesAt("raft"));
	if (needsRaft || ctx.nodesWith(serverService).length === 0) throw new Error("no node of this lab runs the store");
	return new DatabaseConnection(ctx, triesAt("database"), database);
}

export class StoreClient {
	readonly #ctx: NodeContext;
	readonly #connection: Connection;
	readonly #patienceUs: number;

	constructor(ctx: NodeContext, options: StoreClientOptions = {}) {
		this.#ctx = ctx;
		this.#connection = connect(ctx, options);
		this.#patienceUs = options.patienceUs ?? defaultPatienceUs;
	}

	/** Waits without a time limit. It is no request of a user, so it has no span. */
	*waitForLeader(): Task {
		while ((yield* this.#connection.read([], this.#deadlineUs())) === null);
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
	*transact(transaction: Transaction): Task<StoreResult<Ran>> {
		const span = this.#ctx.startSpan(writeSpan);
		const result = yield* this.#connection.transact(transaction, this.#deadlineUs());
		span.finish(result.ok ? "ok" : "error", result.ok ? { version: result.value.version } : { error: result.error });
		return result;
	}

	/** Runs read operations. All see the same state. */
	*read<const Operations extends readonly ReadOperation[]>(
		operations: Operations,
	): Task<StoreResult<ResultsOf<Operations>>> {
		const span = this.#ctx.startSpan(readSpan);
		const reply = yield* this.#connection.read(operations, this.#deadlineUs());
		span.finish(reply?.kind === "read" ? "ok" : "error");
		if (reply?.kind === "read") {
			assert(reply.results.length === operations.length, "a read has one result for each operation");
			return { ok: true, value: reply.results as ResultsOf<Operations> };
		}
		return reply?.kind === "refused" ? failed("refused", reply.why) : timedOut;
	}

	#change(operations: readonly Operation[]): Task<StoreResult<Ran>> {
		return this.transact({ when: [], run: operations, otherwise: [] });
	}

	#deadlineUs(): number {
		return this.#ctx.monoUs() + this.#patienceUs;
	}
}

export function storeRegister(store: StoreClient, key: string): Register {
	return {
		*read() {
			const result = yield* store.get(key);
			if (!result.ok) return undefined;
			return result.value === null ? null : String(result.value.value);
		},
		*write(value) {
			return (yield* store.put(key, value)).ok;
		},
	};
}
