/** Hook for the link traffic in a short window before a run's displayed time. */
import type { RunController } from "../../features/run/state/run-controller.ts";
import { isPlaying } from "../../features/run/state/run-state.ts";
import { useStore } from "../../state/store.ts";
import { type LinkTraffic, type Traffic, trafficAt } from "./traffic.ts";
import { type LogQuery, useLogQuery } from "./use-log-query.ts";

const windowUs = 120_000;
const messagesMax = 1_000;
const noTraffic: readonly LinkTraffic[] = [];

const trafficQuery: LogQuery<Traffic> = {
	refreshIntervalMs: 600,
	async read(run, toUs, signal) {
		const range = { fromUs: Math.max(0, toUs - windowUs), toUs };
		const reply = await run.queryLog("log.messages", { ...range, nodes: null, limit: messagesMax }, signal);
		return reply && trafficAt(run.plan, reply.messages, toUs, run.state.shown?.view);
	},
};

export function useTraffic(run: RunController): readonly LinkTraffic[] {
	const kind = useStore(run.store, isPlaying) ? "flowing" : "still";
	return useLogQuery(run, trafficQuery)?.[kind] ?? noTraffic;
}
