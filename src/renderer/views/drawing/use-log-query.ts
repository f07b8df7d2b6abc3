/** Hook for data that a drawing reads from the event log at a run's displayed time. */
import { useEffect, useState } from "react";
import type { RunController } from "../../features/explore/state/run-controller.ts";
import { isPlaying, shownUs } from "../../features/explore/state/run-state.ts";
import { LatestRequest } from "../../state/latest-request.ts";

export interface LogQuery<Result> {
	/** Pause between two reads while the run plays. */
	readonly refreshIntervalMs: number;
	/**
	 * @param previous the last result for this run
	 * @returns undefined if the query was cancelled or has failed
	 */
	read(run: RunController, atUs: number, signal: AbortSignal, previous?: Result): Promise<Result | undefined>;
}

/** @returns undefined until the first result for this run */
export function useLogQuery<Result>(run: RunController, query: LogQuery<Result>): Result | undefined {
	const [latest, setLatest] = useState<{ readonly run: RunController; readonly result: Result }>();
	useEffect(() => {
		let previous: Result | undefined;
		const requests = new LatestRequest<number>({
			async run(atUs, signal) {
				const result = await query.read(run, atUs, signal, previous);
				if (result === undefined) return;
				previous = result;
				setLatest({ run, result });
			},
			cooldownMs: () => (isPlaying(run.state) ? query.refreshIntervalMs : 0),
		});
		let requestedUs = -1;
		const refresh = (): void => {
			// The numbers of a paused run must not lag behind it.
			if (!isPlaying(run.state)) requests.endCooldown();
			const atUs = Math.floor(shownUs(run.state));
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
	}, [run, query]);
	return latest?.run === run ? latest.result : undefined;
}
