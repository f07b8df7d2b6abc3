import { once } from "node:events";
import type { Worker } from "node:worker_threads";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";

let lab: TestLab;
let client: LabClient;

beforeEach(() => {
	lab = testLab(undefined, {}, {});
	client = lab.connectClient();
});
afterEach(() => lab.close());

/** Resolves with the next cluster thread that the lab service starts. */
async function nextClusterThread(): Promise<Worker> {
	for (;;) {
		const [worker] = (await once(process, "worker")) as [Worker];
		if (worker.threadName === "cluster") return worker;
	}
}

test("a run takes the thread that was loaded for it, and a pause loads one that ends with the service", async () => {
	const [first] = await Promise.all([nextClusterThread(), client.call("labs.prepare", {})]);
	const firstMessage = once(first, "message");
	const { run } = await client.call("runs.start", startRequest("ping", { speed: 1 }));
	expect(await firstMessage).toMatchObject([{ kind: "recording" }]);

	const [second] = await Promise.all([nextClusterThread(), client.call("runs.pause", { runId: run.id })]);
	await lab.service.close();
	expect(second.threadId).toBe(-1);
});

test("waiting threads end when the last window closes", async () => {
	const [worker] = await Promise.all([nextClusterThread(), client.call("labs.prepare", {})]);
	const exit = once(worker, "exit");
	client.close();
	await exit;
});
