/** A query on a live run sees every event that had happened when the query was sent. */
import { readFileSync } from "node:fs";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { CallRequest } from "../../src/contract/calls.ts";
import type { LabClient } from "../../src/contract/client.ts";
import { readEventPage } from "../../src/contract/event-page.ts";
import { openSession } from "../../src/main/session-store/reader.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";

let lab: TestLab;
let client: LabClient;

beforeEach(async () => {
	lab = testLab();
	client = lab.connectClient();
	await client.welcome;
});
afterEach(() => lab.close());

type EventQuery = Omit<CallRequest<"log.events">, "runId">;
const lastEventQuery: EventQuery = {
	fromIndex: null,
	toIndex: null,
	fromUs: null,
	toUs: null,
	kinds: null,
	nodes: null,
	text: null,
	limit: 1,
	backwards: true,
};

test("a query directly after a step sees that step's event", async () => {
	const { id: runId } = (await client.call("runs.start", startRequest("front-door", { startPaused: true }))).run;
	for (let step = 1; step <= 40; step++) {
		await client.call("runs.stepEvent", { runId });
		const [page, view, { past }] = await Promise.all([
			client.call("log.events", { ...lastEventQuery, runId }),
			client.call("log.view", { runId, atUs: 1_000_000 }),
			client.call("log.causality", { runId, index: step - 1, limit: 10 }),
		]);
		expect([page.eventCount >= step, view.view.events, past.every((index) => index < step)]).toEqual([
			true,
			page.eventCount,
			true,
		]);
		expect(readEventPage(page).map(({ index }) => index)).toEqual([page.eventCount - 1]);
	}
});

test("a query directly after a command sees its effect", async () => {
	const { id: runId } = (await client.call("runs.start", startRequest("front-door", { startPaused: true }))).run;
	for (let i = 1; i <= 5; i++) {
		await client.call("runs.command", { runId, line: `crash web-${i}`, atUs: null });
		const page = await client.call("log.events", { ...lastEventQuery, runId, kinds: ["nodeCrashed"], limit: 10 });
		expect(readEventPage(page).length).toBe(i);
	}
});

test("concurrent queries at full speed see at least the events of the last status", async () => {
	const { run } = await client.call("runs.start", startRequest("front-door", { untilUs: 600_000_000 }));
	await client.call("runs.watch", { runId: run.id });
	for (let round = 0; round < 5; round++) {
		const { now } = await nextPush(client, "status");
		const pages = await Promise.all(
			Array.from({ length: 6 }, () => client.call("log.events", { ...lastEventQuery, runId: run.id })),
		);
		for (const page of pages) expect(page.eventCount).toBeGreaterThanOrEqual(now.view.events);
	}
	await client.call("runs.stop", { runId: run.id });
});

test("copies and exports include the latest events", async () => {
	const { id: runId, session } = (await client.call("runs.start", startRequest("front-door", { startPaused: true })))
		.run;
	for (let step = 0; step < 10; step++) await client.call("runs.stepEvent", { runId });
	const { ticket } = await client.call("files.session", { session });
	const copy = openSession(lab.service.files.get(ticket).path);
	const { eventCount } = copy.head();
	copy.close();
	expect(eventCount).toBeGreaterThanOrEqual(10);
	const done = nextPush(client, "job", ({ job }) => job.state !== "running");
	await client.call("runs.command", { runId, line: "crash web-3", atUs: null });
	await client.call("jobs.export", {
		runId,
		format: "jsonl",
		fromUs: null,
		toUs: null,
		kinds: ["nodeCrashed"],
		nodes: null,
		search: null,
		drawing: null,
	});
	const { file } = (await done).job;
	expect(readFileSync(lab.service.files.get(file?.ticket ?? "").path, "utf8")).toContain("nodeCrashed");
});
