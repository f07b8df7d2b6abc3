/** Decides from the job table whether a process has advanced, or only waits for cores that other work occupies. */
import type { NodeContext, Task } from "../../../core/node-api.ts";
import type { StoreClient } from "../../database/store-client.ts";
import { liveCores, readMachines } from "../../jobs/machines.ts";
import type { JobRecord } from "../../jobs/records.ts";
import { machinesOf } from "./commands/processes.ts";

export interface Snapshot {
	/** The unfinished jobs of all users. */
	readonly jobs: readonly JobRecord[];
	/** The signs of progress from this shell's Python programs so far. Their records do not change while they run. */
	readonly reportCount: number;
}

/**
 * Changes whenever one of the jobs advances, ends or gets a new owner, which then repeats some steps. Backups do not
 * count, because a task whose block is unavailable gets one after the other.
 */
function progressOf(jobs: readonly JobRecord[]): string {
	return jobs.map(({ id, done, moves }) => `${id}:${done}:${moves}`).join();
}

export function* hasProgressed(
	{ ctx, store }: { readonly ctx: NodeContext; readonly store: StoreClient },
	process: { readonly taskCount: number; owns(job: JobRecord): boolean },
	{ before, now }: { readonly before: Snapshot | null; readonly now: Snapshot },
): Task<boolean> {
	const own = now.jobs.filter(process.owns);
	if (before === null) return own.length < process.taskCount || own.some(({ done }) => done > 0);
	if (progressOf(own) !== progressOf(before.jobs.filter(process.owns))) return true;
	if (progressOf(now.jobs) === progressOf(before.jobs) && now.reportCount === before.reportCount) return false;
	// Other work advances. If it occupies all cores, this process only waits for its turn.
	if (own.some(({ state }) => state === "queued")) return true;
	const cores = liveCores(ctx, (yield* readMachines(store)) ?? []);
	const coreCount = [...cores.values()].reduce((sum, count) => sum + count, 0);
	return coreCount > 0 && machinesOf(now.jobs, cores).length >= coreCount;
}
