/**
 * Promise-based client for a reader thread. Starts the thread on first use and again after a crash; `close` terminates
 * it immediately. Never blocks.
 */

import { Worker } from "node:worker_threads";
import { deserialiseError, QuorateError } from "../../shared/errors.ts";
import { threadEntry } from "../threads/thread-entry.ts";
import type { FromReader, ProgressListener, QueryName, QueryParams, QueryResult, ToReader } from "./reader-protocol.ts";

interface PendingQuery {
	resolve(result: never): void;
	reject(error: QuorateError): void;
	readonly onProgress: ProgressListener | undefined;
	/** The file that the query reads, if any. */
	readonly path: string | undefined;
	/** Resolves when the query has succeeded or failed. */
	readonly settled: Promise<unknown>;
}

function extractPath(params: unknown): string | undefined {
	const { path, location } = (params ?? {}) as {
		readonly path?: string;
		readonly location?: { readonly path?: string };
	};
	return location?.path ?? path;
}

export interface RequestOptions {
	readonly onProgress?: ProgressListener;
	/** Cancels the query, whether queued or running. */
	readonly signal?: AbortSignal;
}

/** Further queries are rejected with `too-busy`. */
const pendingMax = 256;
const heapMb = 1_024;

export class ReaderClient {
	readonly #pending = new Map<number, PendingQuery>();
	/** Files under exclusive access; each promise resolves on release. */
	readonly #locks = new Map<string, Promise<unknown>>();
	#worker: Worker | null = null;
	#lastId = 0;
	#closing: Promise<unknown> | null = null;

	/** Number of pending queries and locked files. */
	get pendingCount(): number {
		return this.#pending.size + this.#locks.size;
	}

	/** @throws QuorateError the reader's own error; `cancelled` on abort or close; `too-busy` */
	query<Name extends QueryName>(
		name: Name,
		params: QueryParams<Name>,
		options: RequestOptions = {},
	): Promise<QueryResult<Name>> {
		const { onProgress, signal } = options;
		if (signal?.aborted === true) return Promise.reject(new QuorateError("cancelled", "Cancelled"));
		if (this.#closing !== null) return Promise.reject(new QuorateError("cancelled", "Quorate is closing"));
		const path = extractPath(params);
		const lock = path === undefined || name === "forget" ? undefined : this.#locks.get(path);
		if (lock !== undefined) return lock.then(() => this.query(name, params, options));
		if (this.#pending.size >= pendingMax)
			return Promise.reject(
				new QuorateError("too-busy", "Too many requests are waiting", { advice: "Try again in a moment." }),
			);
		const id = ++this.#lastId;
		const { promise, resolve, reject } = Promise.withResolvers<QueryResult<Name>>();
		const cancel = (): void => this.#worker?.postMessage({ kind: "cancel", id } satisfies ToReader);
		const settled = promise.catch(() => {}).finally(() => signal?.removeEventListener("abort", cancel));
		this.#pending.set(id, { resolve: resolve as PendingQuery["resolve"], reject, onProgress, path, settled });
		this.#ensureWorker().postMessage({ kind: "request", id, query: name, params } satisfies ToReader);
		signal?.addEventListener("abort", cancel);
		return promise;
	}

	/**
	 * Runs `work` while the reader has the file closed, because a writer that opens it changes its journal mode. Waits
	 * for pending queries about the file and defers new ones. `work` must not query that file through this reader.
	 */
	async withExclusiveAccess<Result>(path: string, work: () => Promise<Result>): Promise<Result> {
		for (let lock = this.#locks.get(path); lock !== undefined; lock = this.#locks.get(path)) await lock;
		const { promise, resolve } = Promise.withResolvers<void>();
		this.#locks.set(path, promise);
		try {
			await Promise.all(
				[...this.#pending.values()].flatMap((pending) => (pending.path === path ? [pending.settled] : [])),
			);
			await this.query("forget", { path });
			return await work();
		} finally {
			this.#locks.delete(path);
			resolve();
		}
	}

	/** Terminates the thread. Idempotent; resolves when the thread has exited. */
	async close(): Promise<void> {
		this.#closing ??= this.#terminate();
		await this.#closing;
	}

	#terminate(): Promise<unknown> {
		const worker = this.#worker;
		this.#worker = null;
		const terminated = worker?.terminate() ?? Promise.resolve();
		this.#rejectAll(new QuorateError("cancelled", "Cancelled"));
		return terminated;
	}

	#ensureWorker(): Worker {
		if (this.#worker !== null) return this.#worker;
		const worker = new Worker(threadEntry("reader-thread"), {
			name: "reader",
			resourceLimits: { maxOldGenerationSizeMb: heapMb },
		});
		this.#worker = worker;
		worker.on("message", (message: FromReader) => this.#onMessage(message));
		let cause: unknown;
		worker.on("error", (error) => {
			cause = error; // reported by the exit handler
		});
		worker.on("exit", () => {
			if (this.#worker !== worker) return;
			this.#worker = null;
			this.#rejectAll(
				new QuorateError("internal", "The session could not be read", {
					kept: "No file was changed.",
					advice: "Try again, perhaps with a shorter period.",
					cause,
				}),
			);
		});
		return worker;
	}

	#rejectAll(error: QuorateError): void {
		const pending = [...this.#pending.values()];
		this.#pending.clear();
		for (const { reject } of pending) reject(error);
	}

	#onMessage(message: FromReader): void {
		const pending = this.#pending.get(message.id);
		if (pending === undefined) return;
		if (message.kind === "progress") {
			pending.onProgress?.(message.done, message.total);
			return;
		}
		this.#pending.delete(message.id);
		if (message.kind === "result") pending.resolve(message.result as never);
		else pending.reject(deserialiseError(message.error));
	}
}
