/** The identity and the CPU time of the calling thread. */
import { threadId } from "node:worker_threads";
import type { ThreadUsage } from "../../shared/thread-usage.ts";

export type ThreadSample = Pick<ThreadUsage, "threadId" | "cpuUs">;

/**
 * `threadCpuUsage` was added in Node 22.19 and 23.9. Event loop utilisation is no substitute on older versions, because
 * it counts the time in `Atomics.wait` as busy.
 */
export function sampleCurrentThread(): ThreadSample {
	if (typeof process.threadCpuUsage !== "function") return { threadId, cpuUs: null };
	const { user, system } = process.threadCpuUsage();
	return { threadId, cpuUs: Math.round(user + system) };
}
