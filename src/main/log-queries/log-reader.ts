/**
 * Handles the queries of a reader thread. Reading, checking and rerunning a session file is too slow for the thread
 * that serves the window. Independent of live runs and windows.
 */

import type { ServiceRegistry } from "../../core/node-api.ts";
import { QuorateError } from "../../shared/errors.ts";
import { FileSummaries } from "../catalog/file-summaries.ts";
import { courseQueries } from "../teaching/course/course-queries.ts";
import { runCouplingBenchmark } from "../threads/coupling/coupling-benchmark.ts";
import { createLabQueries } from "./lab-queries.ts";
import { createLogQueries, type LogQueryDependencies } from "./log-queries.ts";
import { OpenLogs } from "./open-logs.ts";
import type { QueryHandlers, QueryHooks } from "./query-hooks.ts";
import { createSessionQueries } from "./session-queries.ts";

/** A slice of a long scan then takes some tens of milliseconds. */
const defaultSliceEvents = 32_768;

function createHandlers({ logs, registry, sliceEvents }: LogQueryDependencies) {
	const summaries = FileSummaries.fromBuild();
	return {
		...createLogQueries({ logs, registry, sliceEvents }),
		...createSessionQueries({ logs, registry, summaries }),
		...createLabQueries(registry, summaries),
		...courseQueries,
		/** Does nothing: the reply shows that the thread has loaded its code. */
		ready: (_: null) => null,
		/** Runs the coupling benchmark on this computer, on its own threads. */
		coupling: (_: null, { onProgress }: QueryHooks) => runCouplingBenchmark({ onProgress }),
	};
}

type Handlers = ReturnType<typeof createHandlers>;
export type QueryName = keyof Handlers;
export type QueryParams<Name extends QueryName> = Parameters<Handlers[Name]>[0];
export type QueryResult<Name extends QueryName> = Awaited<ReturnType<Handlers[Name]>>;

export interface LogReaderDependencies {
	readonly registry: ServiceRegistry;
	readonly sliceEvents?: number;
}

export class LogReader {
	readonly #logs: OpenLogs;
	readonly #handlers: QueryHandlers;

	constructor({ registry, sliceEvents = defaultSliceEvents }: LogReaderDependencies) {
		this.#logs = new OpenLogs(registry);
		this.#handlers = createHandlers({ logs: this.#logs, registry, sliceEvents });
	}

	/** @throws QuorateError */
	async handle<Name extends QueryName>(
		query: Name,
		params: QueryParams<Name>,
		hooks: QueryHooks,
	): Promise<QueryResult<Name>> {
		const handler = this.#handlers[query];
		if (handler === undefined) throw new QuorateError("internal", `Unknown request: ${query}`);
		return (await handler(params as never, hooks)) as QueryResult<Name>;
	}

	close(): void {
		this.#logs.close();
	}
}
