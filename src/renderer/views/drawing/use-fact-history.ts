/** Hook for the input of a view model, with every fact up to the displayed time instead of only the latest ones. */
import { useMemo } from "react";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { readFactHistory } from "./fact-history.ts";
import { type LogQuery, useLogQuery } from "./use-log-query.ts";

const historyQuery: LogQuery<readonly FactEntry[]> = {
	refreshIntervalMs: 250,
	read: async (run, atUs, signal) =>
		atUs === 0 ? [] : readFactHistory((request) => run.queryLog("log.events", request, signal), atUs),
};

/** For long logs, where the facts of an earlier time would stand beside a paused run for seconds. */
export const exactHistoryQuery = { ...historyQuery, isExactWhilePaused: true };

/** @returns undefined until the facts have been read */
export function useFactHistory(
	run: RunController,
	query = historyQuery,
): Pick<ViewProps, "facts" | "nameOf"> | undefined {
	const facts = useLogQuery(run, query);
	return useMemo(() => facts && { facts, nameOf: ({ name }) => run.plan.names[name] ?? "" }, [run, facts]);
}
