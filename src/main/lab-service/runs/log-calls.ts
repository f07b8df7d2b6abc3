/** Handlers of the `log.*` calls, which the reader thread answers from a run's session file. */

import { type CallName, type CallReply, type CallRequest, callNames } from "../../../contract/calls.ts";
import type { LogCall } from "../../log-queries/log-queries.ts";
import type { QueryParams } from "../../log-queries/log-reader.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import type { RequestOptions } from "../../threads/worker-client.ts";
import type { CallHandlers } from "../connection/call-handlers.ts";
import type { Runs } from "./runs.ts";

export function logCalls(runs: Runs, reader: ReaderClient): CallHandlers<CallName & `log.${string}`> {
	/** Runs a log query. A live run is flushed first, so the result covers every event so far. */
	async function queryLog<Name extends LogCall>(
		call: Name,
		{ runId, ...request }: CallRequest<Name>,
		options: RequestOptions,
	): Promise<CallReply<Name>> {
		const query = { location: await runs.locateLog(runId), request };
		return (await reader.query(call, query as unknown as QueryParams<Name>, options)) as CallReply<Name>;
	}

	const forward = (call: LogCall) => (request: CallRequest<LogCall>, _: unknown, signal: AbortSignal) =>
		queryLog(call, request, { signal });
	const names = callNames.filter((name): name is LogCall => name.startsWith("log."));
	return {
		// The calls below replace these defaults.
		...(Object.fromEntries(names.map((name) => [name, forward(name)])) as unknown as CallHandlers<LogCall>),
		"log.density": (request, connection, signal) =>
			queryLog("log.density", request, {
				signal,
				onProgress: (done, total) => connection.push("scanProgress", { runId: request.runId, done, total }),
			}),
		"log.facts": (request, _, signal) => runs.facts(request, signal),
		"log.timers": (request, _, signal) => runs.timers(request, signal),
		"log.story": async (request, _, signal) =>
			runs.get(request.runId).scratch === undefined ? queryLog("log.story", request, { signal }) : { story: null },
		"log.compare": async ({ runId, otherRunId: other }, _, signal) => {
			const [location, otherLocation] = await Promise.all([runs.locateLog(runId), runs.locateLog(other)]);
			return reader.query("log.compare", { location, other: otherLocation }, { signal });
		},
	};
}
