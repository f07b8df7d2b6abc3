/** Loads the series of one or more runs for their charts. */
import { useEffect, useState } from "react";
import { LatestRequest } from "../../../../state/latest-request.ts";
import type { RunController } from "../../state/run-controller.ts";
import { chartEndUs } from "./chart-span.ts";
import type { LoadedSeries, SeriesRequest } from "./run-charts.ts";

const pointCount = 120;
/** Each request scans the whole log. */
const cooldownMs = 700;

/** All runs get the time axis of the longest, so that their values are averaged over the same intervals. */
function requestsFor(runs: readonly RunController[]): readonly SeriesRequest[] {
	const extents = runs.map(({ state: { run }, canAdvance }) => ({
		endUs: chartEndUs(run.virtualUs, !canAdvance),
		isCommitted: run.committedEvents >= run.events,
		hasEnded: !canAdvance,
	}));
	const toUs = Math.max(...extents.map(({ endUs }) => endUs));
	return extents.map((extent) => ({ ...extent, toUs }));
}

/**
 * Reloads the series as a run advances, and again when all its events are committed.
 * @param runs a stable array
 * @returns the series in the order of `runs`; null until all have been loaded
 */
export function useSeries(runs: readonly RunController[]): readonly LoadedSeries[] | null {
	const [loaded, setLoaded] = useState<readonly LoadedSeries[] | null>(null);
	useEffect(() => {
		const loader = createLoader(runs, setLoaded);
		let requestedKey = "";
		const onChange = (): void => {
			const key = JSON.stringify(requestsFor(runs));
			if (key !== requestedKey) loader.request();
			requestedKey = key;
		};
		const unsubscribes = runs.map(({ store }) => store.subscribe(onChange));
		onChange();
		return () => {
			for (const unsubscribe of unsubscribes) unsubscribe();
			loader.close();
		};
	}, [runs]);
	return loaded;
}

function createLoader(runs: readonly RunController[], onLoaded: (all: readonly LoadedSeries[]) => void): LatestRequest {
	let previous: readonly LoadedSeries[] = [];
	const load = async (request: SeriesRequest, side: number, signal: AbortSignal): Promise<LoadedSeries | undefined> => {
		const { series: known, ...knownRequest } = previous[side] ?? {};
		const query = { fromUs: 0, toUs: request.toUs, points: pointCount, nodes: null };
		const isUnchanged = JSON.stringify(knownRequest) === JSON.stringify(request);
		const series = isUnchanged ? known : await runs[side]?.queryLog("log.series", query, signal);
		return series === undefined ? undefined : { ...request, series };
	};
	return new LatestRequest({
		async run(_, signal) {
			const all = await Promise.all(requestsFor(runs).map((request, side) => load(request, side, signal)));
			if (!all.every((loaded) => loaded !== undefined)) return;
			previous = all;
			onLoaded(all);
		},
		cooldownMs: () => cooldownMs,
	});
}
