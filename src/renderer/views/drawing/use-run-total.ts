/** Hook for a count from the start of a run to its displayed time, evaluated as in checks and lesson texts. */
import { useMemo } from "react";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { type LogQuery, useLogQuery } from "./use-log-query.ts";

/**
 * Reads the log from its start, so it is meant for labs with few events.
 * @param expression a count, such as `errors of ticket`
 */
export function useRunTotal(run: RunController, expression: string): number {
	const query = useMemo(
		(): LogQuery<number> => ({
			refreshIntervalMs: 250,
			async read(queriedRun, toUs, signal) {
				if (toUs === 0) return 0;
				const request = { fromUs: 0, toUs, points: 1, expressions: [expression] };
				const reply = await queriedRun.queryLog("log.chart", request, signal);
				// `errors` has no value before the first span has ended.
				return reply && (reply.series[0]?.numbers[0] ?? 0);
			},
		}),
		[expression],
	);
	return useLogQuery(run, query) ?? 0;
}
