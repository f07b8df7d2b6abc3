/** Hook for the link traffic in a short window before a run's displayed time. */
import type { RunController } from "../../features/explore/state/run-controller.ts";
import { aggregateTraffic, type LinkTraffic } from "./traffic.ts";
import { type LogQuery, useLogQuery } from "./use-log-query.ts";

const windowUs = 120_000;
const messagesMax = 1_000;
const noTraffic: readonly LinkTraffic[] = [];

const trafficQuery: LogQuery<readonly LinkTraffic[]> = {
	refreshIntervalMs: 600,
	async read(run, toUs, signal) {
		const range = { fromUs: Math.max(0, toUs - windowUs), toUs };
		const reply = await run.queryLog("log.messages", { ...range, nodes: null, limit: messagesMax }, signal);
		if (reply === undefined) return undefined;
		// The log also knows the losses that are still to come.
		const messages = reply.messages.map((message) =>
			message.endUs > toUs ? { ...message, fate: "underWay" } : message,
		);
		return aggregateTraffic(run.plan, messages, run.state.shown?.view);
	},
};

export function useTraffic(run: RunController): readonly LinkTraffic[] {
	return useLogQuery(run, trafficQuery) ?? noTraffic;
}
