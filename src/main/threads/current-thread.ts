/** The identity and the CPU time of the calling thread. */
import { threadId } from "node:worker_threads";
import type { ThreadUsage } from "../../shared/thread-usage.ts";

export type ThreadSample = Pick<ThreadUsage, "threadId" | "cpuUs">;

/** The one-file page has no `threadCpuUsage`, because a browser cannot measure a thread's CPU time. */
export function sampleCurrentThread(): ThreadSample {
	if (typeof process.threadCpuUsage !== "function") return { threadId, cpuUs: null };
	const { user, system } = process.threadCpuUsage();
	return { threadId, cpuUs: Math.round(user + system) };
}
