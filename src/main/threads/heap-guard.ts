/**
 * Backs up the `resourceLimits` of the workers that this thread starts. Electron excludes Node's test of these limits
 * from its own test suite, so they may not be enforced there.
 * @source Electron, script/node-disabled-tests.json
 */
import type { Worker } from "node:worker_threads";

const pollIntervalMs = 250;
/** A sample includes uncollected garbage, so a worker within its limit can appear to exceed it. */
const garbageFactor = 1.5;
/** A worker is sampled again only after it has been busy for this long, because a sample wakes it. */
const activeMsMin = 10;
const bytesPerMb = 1_048_576;

async function checkHeap(worker: Worker): Promise<"within" | "exceeded" | "exited"> {
	// Served by an interrupt, so a busy worker answers too. Rejects only if the worker is not running.
	const heap = await worker.getHeapStatistics().catch(() => null);
	const { maxOldGenerationSizeMb = Infinity, maxYoungGenerationSizeMb = 0 } = worker.resourceLimits ?? {};
	if (heap === null) return "exited";
	return heap.used_heap_size > (maxOldGenerationSizeMb * garbageFactor + maxYoungGenerationSizeMb) * bytesPerMb
		? "exceeded"
		: "within";
}

function terminateOutOfMemory(worker: Worker): void {
	void worker.terminate();
	// Node's own code and message, which the owners of the workers already handle.
	worker.emit(
		"error",
		Object.assign(new Error("Worker terminated due to reaching memory limit: JS heap out of memory"), {
			code: "ERR_WORKER_OUT_OF_MEMORY",
		}),
	);
}

/** Call once, before any worker starts. Workers started by other workers are not covered. */
export function guardWorkerHeaps(): void {
	/** Each worker's busy time at its latest sample. A worker is absent while it is being sampled. */
	const sampledActiveMs = new Map<Worker, number>();
	const sample = async (worker: Worker, activeMs: number): Promise<void> => {
		sampledActiveMs.delete(worker);
		const state = await checkHeap(worker);
		if (state === "within") sampledActiveMs.set(worker, activeMs);
		if (state === "exceeded") terminateOutOfMemory(worker);
	};
	const sampleBusyWorkers = (): void => {
		for (const [worker, previousMs] of sampledActiveMs) {
			// 0 while the worker evaluates its entry script, and after its exit.
			const activeMs = worker.performance.eventLoopUtilization().active;
			if (activeMs === 0 || activeMs - previousMs >= activeMsMin) void sample(worker, activeMs);
		}
	};
	setInterval(sampleBusyWorkers, pollIntervalMs).unref();
	process.on("worker", (worker) => worker.once("online", () => sampledActiveMs.set(worker, 0)));
}
