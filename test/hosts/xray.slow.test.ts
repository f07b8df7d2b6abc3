/**
 * `log.xray` lists the nodes that took part in one traced request. In the lab used here, the user never names a server.
 */
import { afterEach, beforeEach, expect, test } from "vitest";
import type { CallReply } from "../../src/contract/calls.ts";
import type { LabClient } from "../../src/contract/client.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";

let lab: TestLab;
let client: LabClient;

beforeEach(async () => {
	lab = testLab();
	client = lab.connectClient();
	await client.welcome;
});

afterEach(() => lab.close());

test("log.xray of a file save lists the laptop first, and a majority of servers that wrote to disk", async () => {
	const ended = nextPush(client, "run", ({ run }) => run.mode === "ended" || run.mode === "failed");
	await client.call("runs.start", startRequest("budget-pdf", { untilUs: 5_000_000 }));
	const { run } = await ended;
	const { plan } = await client.call("runs.describe", { runId: run.id });
	const { traces } = await client.call("log.traces", {
		runId: run.id,
		fromUs: 3_000_000,
		toUs: 5_000_000,
		order: "latest",
		limit: 100,
	});
	const saveTrace = traces.find(({ name }) => plan.names[name] === "shell.save");
	const xray = (fromUs: number, toUs: number): Promise<CallReply<"log.xray">> =>
		client.call("log.xray", {
			runId: run.id,
			traceNode: saveTrace?.traceNode ?? -1,
			traceSequence: saveTrace?.traceSequence ?? -1,
			fromUs,
			toUs,
		});
	const { machines, truncated } = await xray(3_000_000, 5_000_000);
	const byName = new Map(machines.map((machine) => [plan.nodes[machine.node]?.name ?? "", machine]));
	expect(truncated).toBe(false);
	expect([...byName.keys()][0]).toBe("laptop");
	expect(byName.get("laptop")?.diskWrites).toBe(0);
	const writers = ["texas-1", "ireland-1", "tokyo-1"].filter(
		(name) => (byName.get(name)?.diskWrites ?? 0) > 0 && (byName.get(name)?.diskSyncs ?? 0) > 0,
	);
	expect(writers.length).toBeGreaterThanOrEqual(2);
	expect(machines.reduce((sum, { sent }) => sum + sent, 0)).toBeGreaterThan(0);
	expect(machines.reduce((sum, { received }) => sum + received, 0)).toBeGreaterThan(0);
	// At the start of the request only the laptop is involved.
	expect((await xray(3_000_000, 3_000_000)).machines.map(({ node }) => plan.nodes[node]?.name)).toEqual(["laptop"]);
	// An unknown trace involves no nodes.
	expect(
		await client.call("log.xray", { runId: run.id, traceNode: 0, traceSequence: 999_999, fromUs: 0, toUs: 5_000_000 }),
	).toEqual({
		machines: [],
		truncated: false,
	});
});
