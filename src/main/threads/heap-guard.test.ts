import { EventEmitter } from "node:events";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { guardWorkerHeaps } from "./heap-guard.ts";

const bytesPerMb = 1_048_576;

/** With the allowance for garbage, its heap may reach 32 x 1.5 + 4 = 52 MB. */
class FakeWorker extends EventEmitter {
	readonly resourceLimits = { maxOldGenerationSizeMb: 32, maxYoungGenerationSizeMb: 4 };
	readonly terminate = vi.fn();
	usedMb = 52;
	activeMs = 0;
	readonly performance = { eventLoopUtilization: () => ({ active: this.activeMs }) };
	readonly getHeapStatistics = vi.fn(async () => ({ used_heap_size: this.usedMb * bytesPerMb }));
}

function startGuardedWorker(): FakeWorker {
	const worker = new FakeWorker();
	vi.spyOn(process, "on").mockImplementationOnce((_, onWorker) => {
		onWorker(worker);
		return process;
	});
	guardWorkerHeaps();
	worker.emit("online");
	return worker;
}

beforeEach(() => {
	vi.useFakeTimers();
});
afterEach(() => {
	vi.useRealTimers();
	vi.restoreAllMocks();
});

test("a worker runs until it exceeds its limit, and is then terminated with Node's error code", async () => {
	const worker = startGuardedWorker();
	const onError = vi.fn();
	worker.on("error", onError);
	await vi.advanceTimersByTimeAsync(10_000);
	expect(worker.terminate).not.toHaveBeenCalled();
	worker.usedMb = 53;
	await vi.advanceTimersByTimeAsync(10_000);
	expect(worker.terminate).toHaveBeenCalledOnce();
	expect(onError).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ code: "ERR_WORKER_OUT_OF_MEMORY" }));
});

test("a worker that has exited is not sampled again", async () => {
	const worker = startGuardedWorker();
	worker.getHeapStatistics.mockRejectedValue(new Error("not running"));
	await vi.advanceTimersByTimeAsync(10_000);
	expect(worker.getHeapStatistics).toHaveBeenCalledOnce();
	expect(worker.terminate).not.toHaveBeenCalled();
});

test("an idle worker is not woken for samples, until it has worked again", async () => {
	const worker = startGuardedWorker();
	worker.activeMs = 100;
	await vi.advanceTimersByTimeAsync(10_000);
	expect(worker.getHeapStatistics).toHaveBeenCalledOnce();
	worker.activeMs = 150;
	worker.usedMb = 53;
	worker.on("error", () => {});
	await vi.advanceTimersByTimeAsync(1_000);
	expect(worker.terminate).toHaveBeenCalledOnce();
});
