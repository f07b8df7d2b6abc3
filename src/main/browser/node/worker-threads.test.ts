import { expect, onTestFinished, test, vi } from "vitest";
import { cancelFlagOf } from "../../batch/cancel-flag.ts";
import { installThreadHost, Worker } from "./worker-threads.ts";

test("a cancel flag ends the busy worker, answers its task, and leaves the thread usable", async () => {
	vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
	onTestFinished(() => void vi.useRealTimers());
	const stop = vi.fn();
	const start = vi.fn(() => stop);
	installThreadHost({ placeOf: () => "ownWorker", start });
	const replies: unknown[] = [];
	const worker = new Worker(new URL("file:///batch-thread.js")).on("message", (reply) => replies.push(reply));
	const controller = new AbortController();
	worker.postMessage({ id: 1, params: { setup: { cancelFlag: cancelFlagOf(controller.signal) } } });
	vi.advanceTimersByTime(5_000);
	expect(stop).not.toHaveBeenCalled();

	controller.abort();
	vi.advanceTimersByTime(5_000);
	expect(stop).toHaveBeenCalledOnce();
	expect(replies).toMatchObject([{ id: 1, error: { code: "cancelled" } }]);
	worker.postMessage({ id: 2 });
	expect(start).toHaveBeenCalledTimes(2);
	await worker.terminate();
});
