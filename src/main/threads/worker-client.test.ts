import { EventEmitter } from "node:events";
import type { Worker } from "node:worker_threads";
import { expect, test } from "vitest";
import { WorkerClient } from "./worker-client.ts";
import type { FromWorker, ToWorker } from "./worker-protocol.ts";

/** A thread whose replies the test writes. */
class FakeWorker extends EventEmitter {
	readonly received: ToWorker[] = [];
	isTerminated = false;

	postMessage(message: ToWorker): void {
		this.received.push(message);
	}

	async terminate(): Promise<void> {
		this.isTerminated = true;
	}

	post(message: FromWorker): void {
		this.emit("message", message);
	}
}

function createClient() {
	const workers = [new FakeWorker(), new FakeWorker()] as const;
	const unstarted = [...workers];
	const client = new WorkerClient({
		start: () => unstarted.shift() as unknown as Worker,
		pendingMax: 2,
		crashError: (cause) => new Error(`crashed: ${cause?.message}`),
	});
	return { client, first: workers[0], second: workers[1] };
}

test("replies and progress reach their own requests in any order, and a request beyond the limit is rejected", async () => {
	const { client, first } = createClient();
	const progress: unknown[][] = [];
	const slow = client.request("slow", null, { onProgress: (...report) => progress.push(report) });
	const fast = client.request("fast", null);
	await expect(client.request("third", null)).rejects.toMatchObject({ code: "too-busy" });
	first.post({ kind: "progress", id: 2, done: 9, total: 9 });
	first.post({ kind: "result", id: 2, result: "fast" });
	first.post({ kind: "progress", id: 1, done: 1, total: 2, partial: "half" });
	first.post({ kind: "result", id: 1, result: "slow" });
	expect([await slow, await fast, progress, client.pendingCount]).toEqual(["slow", "fast", [[1, 2, "half"]], 0]);
});

test("an abort is forwarded only while its request is pending", async () => {
	const { client, first } = createClient();
	const controller = new AbortController();
	const answered = client.request("answered", null, controller);
	void client.request("pending", null, controller);
	first.post({ kind: "result", id: 1, result: null });
	await answered;
	controller.abort();
	await expect(client.request("late", null, controller)).rejects.toMatchObject({ code: "cancelled" });
	expect(first.received.slice(2)).toEqual([{ kind: "cancel", id: 2 }]);
});

test("a crash rejects the pending requests, and the next request starts a new thread", async () => {
	const { client, first, second } = createClient();
	const lost = client.request("lost", null);
	first.emit("error", new Error("a bug"));
	first.emit("exit");
	await expect(lost).rejects.toThrow("crashed: a bug");
	const next = client.request("next", null);
	second.post({ kind: "result", id: 2, result: "answered" });
	expect(await next).toBe("answered");
});

test("the exit of a terminated thread does not affect its successor", async () => {
	const { client, first, second } = createClient();
	const lost = client.request("lost", null);
	client.terminate(new Error("too slow"));
	const next = client.request("next", null);
	first.emit("exit");
	second.post({ kind: "result", id: 2, result: "answered" });
	await expect(lost).rejects.toThrow("too slow");
	expect(await next).toBe("answered");
});

test("closing can complete the pending requests, and rejects new ones", async () => {
	const { client, first } = createClient();
	const pending = client.request("append", null);
	const closed = client.close("complete");
	await expect(client.request("late", null)).rejects.toMatchObject({ code: "cancelled" });
	expect(first.isTerminated).toBe(false);
	first.post({ kind: "result", id: 1, result: "saved" });
	await closed;
	expect([await pending, first.isTerminated]).toEqual(["saved", true]);
});
