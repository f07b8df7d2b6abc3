import { expect, onTestFinished, test, vi } from "vitest";
import { cancelFlagOf } from "../../batch/cancel-flag.ts";
import type { ThreadStart } from "../page-protocol.ts";
import { installThreadHost, type Place, type Route, Worker } from "./worker-threads.ts";

/** In these tests, each message is its own route. */
const route = (_thread: string, message: unknown): Route | null => message as Route | null;

test("a cancel flag ends the busy worker, answers its task, and leaves the thread usable", async () => {
	vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
	onTestFinished(() => void vi.useRealTimers());
	const stop = vi.fn();
	const start = vi.fn(() => stop);
	installThreadHost({ route, start });
	const replies: unknown[] = [];
	const worker = new Worker(new URL("file:///batch-thread.js")).on("message", (reply) => replies.push(reply));
	const controller = new AbortController();
	const cancellation = { requestId: 1, flag: cancelFlagOf(controller.signal) };
	worker.postMessage({ place: "ownWorker", cancellation } satisfies Route);
	vi.advanceTimersByTime(5_000);
	expect(stop).not.toHaveBeenCalled();

	controller.abort();
	vi.advanceTimersByTime(5_000);
	expect(stop).toHaveBeenCalledOnce();
	expect(replies).toMatchObject([{ id: 1, error: { code: "cancelled" } }]);
	worker.postMessage({ place: "ownWorker" } satisfies Route);
	expect(start).toHaveBeenCalledTimes(2);
	await worker.terminate();
});

test("a message about running work reaches the instance that has the work, and starts no other", async () => {
	const received = Promise.withResolvers<void>();
	const places: Place[] = [];
	const start = (place: Place, { port }: ThreadStart): (() => void) => {
		places.push(place);
		port.onmessage = ({ data }) => (data === null ? received.resolve() : undefined);
		return () => port.close();
	};
	installThreadHost({ route, start });
	const worker = new Worker(new URL("file:///reader-thread.js"));
	onTestFinished(() => worker.terminate());
	worker.postMessage({ place: "ownWorker" } satisfies Route);
	worker.postMessage(null);
	expect(places).toEqual(["ownWorker"]);
	await received.promise;
});
