/** Hook for the link traffic in a short window before a run's displayed time. */
import { useEffect, useState } from "react";
import type { RunController } from "../../state/run-controller.ts";
import { isPlaying, shownUs } from "../../state/run-state.ts";
import { type LinkTraffic, trafficOf } from "./traffic.ts";

const windowUs = 120_000;
const messagesMax = 1_000;
const refreshIntervalMs = 600;
const noTraffic: readonly LinkTraffic[] = [];

export function useTraffic(run: RunController): readonly LinkTraffic[] {
	const [traffic, setTraffic] = useState(noTraffic);
	useEffect(() => {
		const controller = new AbortController();
		let [requestedUs, isBusy, timer]: [number, boolean, ReturnType<typeof setTimeout> | undefined] = [-1, false, undefined];
		const refresh = async (): Promise<void> => {
			const toUs = Math.floor(shownUs(run.state));
			if (isBusy || controller.signal.aborted || toUs === requestedUs) return;
			isBusy = true;
			requestedUs = toUs;
			const range = { fromUs: Math.max(0, toUs - windowUs), toUs };
			const reply = await run.queryLog("log.messages", { ...range, nodes: null, limit: messagesMax }, controller.signal);
			if (reply !== undefined) setTraffic(trafficOf(run.plan, reply.messages));
			timer = setTimeout(
				() => {
					isBusy = false;
					void refresh();
				},
				isPlaying(run.state) ? refreshIntervalMs : 0,
			);
		};
		void refresh();
		const unsubscribe = run.store.subscribe(() => void refresh());
		return () => {
			unsubscribe();
			controller.abort();
			clearTimeout(timer);
		};
	}, [run]);
	return traffic;
}
