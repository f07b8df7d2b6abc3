/** Typed queries to a reader thread, and exclusive access to the files that it reads. Never blocks. */

import { Worker } from "node:worker_threads";
import { QuorateError } from "../../shared/errors.ts";
import { threadEntry } from "../threads/thread-entry.ts";
import { type RequestOptions, WorkerClient } from "../threads/worker-client.ts";
import type { QueryName, QueryParams, QueryResult } from "./log-reader.ts";

const pendingMax = 256;
const resourceLimits = { maxOldGenerationSizeMb: 1_024 };

/** The file that a query reads, if any. */
function extractPath(params: unknown): string | undefined {
	const { path, location } = (params ?? {}) as {
		readonly path?: string;
		readonly location?: { readonly path?: string };
	};
	return location?.path ?? path;
}

export class ReaderClient {
	readonly #client = new WorkerClient({
		start: () => new Worker(threadEntry("reader-thread"), { name: "reader", resourceLimits }),
		pendingMax,
		crashError: (cause) =>
			new QuorateError("internal", "The session could not be read", {
				kept: "No file was changed.",
				advice: "Try again, perhaps with a shorter period.",
				cause,
			}),
	});
	/** Files under exclusive access; each promise resolves on release. */
	readonly #locks = new Map<string, Promise<unknown>>();
	#starting: Promise<unknown> = Promise.resolve();

	/**
	 * Starts the thread ahead of its first query, because loading its code takes seconds on a busy computer. Never
	 * rejects: a thread that cannot start also fails that query.
	 */
	async start(): Promise<void> {
		if (!this.#client.isStarted) this.#starting = Promise.allSettled([this.query("ready", null)]);
		await this.#starting;
	}

	/** Number of pending queries and locked files. */
	get pendingCount(): number {
		return this.#client.pendingCount + this.#locks.size;
	}

	/** @throws QuorateError the reader's own error; `cancelled` on abort or close; `too-busy` */
	query<Name extends QueryName>(
		name: Name,
		params: QueryParams<Name>,
		options: RequestOptions = {},
	): Promise<QueryResult<Name>> {
		const path = extractPath(params);
		const lock = path === undefined ? undefined : this.#locks.get(path);
		if (lock !== undefined && name !== "forget" && options.signal?.aborted !== true)
			return lock.then(() => this.query(name, params, options));
		return this.#client.request(name, params, options) as Promise<QueryResult<Name>>;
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
			await this.#client.waitForPending((params) => extractPath(params) === path);
			await this.query("forget", { path });
			return await work();
		} finally {
			this.#locks.delete(path);
			resolve();
		}
	}

	/** Terminates the thread at once. Idempotent; resolves when the thread has exited. */
	close(): Promise<void> {
		return this.#client.close("cancel");
	}
}
