/**
 * The standard workload of the coupling benchmark (shared memory versus messages), used by both the CLI and the window.
 *
 * Blocks the calling thread, so the lab service runs it on a reader thread.
 */

import { availableParallelism } from "node:os";
import type { CouplingReport } from "../../../contract/coupling.ts";
import { threadEntry } from "../thread-entry.ts";
import { type CouplingOptions, measureCoupling } from "./coupling-measure.ts";

/** Takes a few seconds on two cores. */
const workload = { times: 4_000_000, roundTrips: 5_000, items: 4_000_000, order: 256, lockMs: 200 } as const;

/** One thread per core, at most 8, and at least 2 so that there is contention. */
export function defaultThreadCount(): number {
	return Math.max(2, Math.min(8, availableParallelism()));
}

export function runCouplingBenchmark({
	threads = defaultThreadCount(),
	...overrides
}: Partial<CouplingOptions> = {}): Promise<CouplingReport> {
	return measureCoupling({ entry: threadEntry("coupling-thread"), threads, ...workload, ...overrides });
}
