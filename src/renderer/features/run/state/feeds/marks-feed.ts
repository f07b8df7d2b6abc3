/**
 * Fetches the scrubber's past and planned faults as a run advances: at most twice a second, one request at a time. No
 * rendering.
 */
import type { LabClient } from "../../../../../contract/client.ts";
import type { PlannedFault } from "../../../../../shared/events/planned-fault.ts";
import { LatestRequest } from "../../../../state/latest-request.ts";
import type { Store } from "../../../../state/store.ts";
import type { FaultMark, RunState } from "../run-state.ts";
import { Throttle } from "./throttle.ts";

const intervalMs = 500;

export interface MarksFeedDependencies {
	readonly client: LabClient;
	readonly store: Store<RunState>;
	fail(error: unknown): void;
}

/** @returns the throttle that triggers a refresh, until `closeSignal` is aborted */
export function createMarksFeed(dependencies: MarksFeedDependencies, closeSignal: AbortSignal): Throttle {
	const { client, store } = dependencies;
	const requests = new LatestRequest<void>({
		async run(_, signal) {
			const { id: runId, untilUs, kind, isScratch } = store.get().run;
			// Read first: a fault that happens between the two replies is then in both, not in neither.
			const hasPlan = kind === "live" && isScratch !== true;
			const planned = hasPlan ? (await client.call("runs.plannedFaults", { runId }, { signal })).faults : [];
			const density = await client.call(
				"log.density",
				{ runId, fromUs: 0, toUs: untilUs, buckets: 1, nodes: [0] },
				{ signal },
			);
			const { marks, plannedFaults } = store.get();
			store.set({
				marks: keepIfEqual(marks, density.faults),
				marksOmitted: density.faultsOmitted,
				plannedFaults: keepIfEqual(plannedFaults, withoutHappened(planned, density.faults)),
			});
		},
		fail: (error) => dependencies.fail(error),
	});
	const throttle = new Throttle({ action: () => requests.request(), intervalMs });
	closeSignal.addEventListener("abort", () => {
		throttle.close();
		requests.close();
	});
	return throttle;
}

/** Most replies repeat the previous one, and need no repaint. */
export function keepIfEqual<List>(previous: List, next: List): List {
	return JSON.stringify(previous) === JSON.stringify(next) ? previous : next;
}

function withoutHappened(planned: readonly PlannedFault[], marks: readonly FaultMark[]): readonly PlannedFault[] {
	const latestUs = marks.at(-1)?.atUs ?? -1;
	const latestKinds = new Set(marks.filter(({ atUs }) => atUs === latestUs).map(({ kind }) => kind));
	return planned.filter(({ atUs, kind }) => atUs > latestUs || (atUs === latestUs && !latestKinds.has(kind)));
}
