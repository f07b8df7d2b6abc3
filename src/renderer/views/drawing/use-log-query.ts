/** Hook for data that a drawing reads from the event log at a run's displayed time. */
import { useEffect, useState } from "react";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { isPlaying, type RunState, shownUs } from "../../features/run/state/run-state.ts";
import { LatestRequest } from "../../state/latest-request.ts";
import { useStore } from "../../state/store.ts";

export interface LogQuery<Result> {
	/** Pause between two reads while the run plays. */
	readonly refreshIntervalMs: number;
	/** For a slow query: a paused run has no result until the one for its own time arrives. */
	readonly isExactWhilePaused?: boolean;
	/** The time to read at; by default the displayed time. */
	readonly timeOf?: (state: RunState) => number;
	/**
	 * @param previous the last result for this run
	 * @returns undefined if the query was cancelled or has failed
	 */
	read(run: RunController, atUs: number, signal: AbortSignal, previous?: Result): Promise<Result | undefined>;
}

interface Reading<Result> {
	readonly run: RunController;
	readonly atUs: number;
	readonly result: Result;
}

/** Cache of the last results. Each lesson step remounts its drawings, and querying a large log takes seconds. */
const lastReadings = new WeakMap<RunController, WeakMap<LogQuery<unknown>, Reading<unknown>>>();

function lastReadingsOf<Result>(run: RunController): WeakMap<LogQuery<Result>, Reading<Result>> {
	const readings = lastReadings.get(run) ?? new WeakMap();
	lastReadings.set(run, readings);
	// Each reading is stored under the query that produced it.
	return readings as WeakMap<LogQuery<Result>, Reading<Result>>;
}

/** @returns undefined until the first result for this run, and after a rewind until the next one */
export function useLogQuery<Result>(run: RunController, query: LogQuery<Result>): Result | undefined {
	const { timeOf = shownUs } = query;
	const [latest, setLatest] = useState(() => {
		const reading = lastReadingsOf<Result>(run).get(query);
		return reading?.atUs === Math.floor(timeOf(run.state)) ? reading : undefined;
	});
	useEffect(() => {
		const readings = lastReadingsOf<Result>(run);
		const requests = new LatestRequest<number>({
			async run(atUs, signal) {
				const result = await query.read(run, atUs, signal, readings.get(query)?.result);
				if (result === undefined) return;
				const reading = { run, atUs, result };
				readings.set(query, reading);
				setLatest(reading);
			},
			cooldownMs: () => (isPlaying(run.state) ? query.refreshIntervalMs : 0),
		});
		let requestedUs = -1;
		const refresh = (): void => {
			// The numbers of a paused run must not lag behind it.
			if (!isPlaying(run.state)) requests.endCooldown();
			const atUs = Math.floor(timeOf(run.state));
			if (atUs === requestedUs) return;
			requestedUs = atUs;
			requests.request(atUs);
		};
		refresh();
		const unsubscribe = run.store.subscribe(refresh);
		return () => {
			unsubscribe();
			requests.close();
		};
	}, [run, query, timeOf]);
	// After a rewind, the last result would show what has not happened yet.
	const isValid = useStore(run.store, (state) => {
		const lagUs = Math.floor(timeOf(state)) - (latest?.atUs ?? 0);
		return query.isExactWhilePaused && !isPlaying(state) ? lagUs === 0 : lagUs >= 0;
	});
	return latest?.run === run && isValid ? latest.result : undefined;
}
