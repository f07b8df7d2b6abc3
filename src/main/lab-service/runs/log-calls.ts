/** Handlers of the `log.*` calls, which the reader thread answers from a run's session file. */
import type { CallName, CallReply, CallRequest } from "../../../application/contract/calls.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import type { LogCall, QueryParams } from "../../log-queries/reader-protocol.ts";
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

	return {
		"log.events": (request, _, signal) => queryLog("log.events", request, { signal }),
		"log.event": (request, _, signal) => queryLog("log.event", request, { signal }),
		"log.causality": (request, _, signal) => queryLog("log.causality", request, { signal }),
		"log.density": (request, connection, signal) =>
			queryLog("log.density", request, {
				signal,
				onProgress: (done, total) => connection.push("scanProgress", { runId: request.runId, done, total }),
			}),
		"log.turningPoints": (request, _, signal) => queryLog("log.turningPoints", request, { signal }),
		"log.timeline": (request, _, signal) => queryLog("log.timeline", request, { signal }),
		"log.messages": (request, _, signal) => queryLog("log.messages", request, { signal }),
		"log.view": (request, _, signal) => queryLog("log.view", request, { signal }),
		"log.facts": (request, _, signal) => runs.facts(request, signal),
		"log.timers": (request, _, signal) => runs.timers(request, signal),
		"log.step": (request, _, signal) => queryLog("log.step", request, { signal }),
		"log.stepChange": (request, _, signal) => queryLog("log.stepChange", request, { signal }),
		"log.requests": (request, _, signal) => queryLog("log.requests", request, { signal }),
		"log.waits": (request, _, signal) => queryLog("log.waits", request, { signal }),
		"log.restarts": (request, _, signal) => queryLog("log.restarts", request, { signal }),
		"log.traces": (request, _, signal) => queryLog("log.traces", request, { signal }),
		"log.spans": (request, _, signal) => queryLog("log.spans", request, { signal }),
		"log.story": async (request, _, signal) =>
			runs.get(request.runId).scratch === undefined ? queryLog("log.story", request, { signal }) : { story: null },
		"log.xray": (request, _, signal) => queryLog("log.xray", request, { signal }),
		"log.series": (request, _, signal) => queryLog("log.series", request, { signal }),
		"log.clocks": (request, _, signal) => queryLog("log.clocks", request, { signal }),
		"log.commands": (request, _, signal) => queryLog("log.commands", request, { signal }),
		"log.head": (request, _, signal) => queryLog("log.head", request, { signal }),
		"log.branches": (request, _, signal) => queryLog("log.branches", request, { signal }),
		"log.compare": async ({ runId, otherRunId: other }, _, signal) => {
			const [location, otherLocation] = await Promise.all([runs.locateLog(runId), runs.locateLog(other)]);
			return reader.query("log.compare", { location, other: otherLocation }, { signal });
		},
		"log.chart": (request, _, signal) => queryLog("log.chart", request, { signal }),
	};
}
