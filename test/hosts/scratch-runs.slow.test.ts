/** Scratch runs, which lessons use: they are temporary, unlisted and can run past the lab's duration. */
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { CallRequest } from "../../src/contract/calls.ts";
import type { LabClient } from "../../src/contract/client.ts";
import type { RunView } from "../../src/main/lab-service/runs/run-entry.ts";
import { liveRunsMax } from "../../src/main/lab-service/runs/run-limit.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";

let lab: TestLab;
let client: LabClient;

beforeEach(async () => {
	lab = testLab();
	client = lab.connectClient();
	await client.welcome;
});

afterEach(() => lab.close());

const scratchFiles = (): string[] => readdirSync(lab.service.library.scratch.folder);

async function startScratch(options: Partial<CallRequest<"runs.start">> = {}, window = client): Promise<RunView> {
	const { run } = await window.call(
		"runs.start",
		startRequest("elections", { scratch: true, startPaused: true, lessonTitle: "Who leads", ...options }),
	);
	await window.call("runs.watch", { runId: run.id });
	return run;
}

async function advance(runId: string, untilUs: number): Promise<void> {
	const paused = nextPush(client, "paused", (push) => push.runId === runId);
	await client.call("runs.runUntil", { runId, untilUs, waitFor: null });
	expect(await paused).toMatchObject({ reason: "until", virtualUs: untilUs });
}

async function fork(runId: string, atUs: number): Promise<RunView> {
	return (
		await client.call("runs.fork", {
			runId,
			atUs,
			commands: [],
			untilUs: null,
			separate: true,
			speed: "max",
			startPaused: true,
		})
	).run;
}

async function crashFirstNode(runId: string, atUs: number | null): Promise<void> {
	const { plan } = await client.call("runs.describe", { runId });
	expect((await client.call("runs.command", { runId, line: `crash ${plan.nodes[0]?.name}`, atUs })).refusal).toBe("");
}

async function expectVerified(session: string): Promise<void> {
	const ended = nextPush(client, "job", ({ job }) => job.state !== "running");
	await client.call("jobs.verify", { session, branch: null });
	expect(JSON.stringify((await ended).job)).toContain('"same"');
}

test("a scratch run is not listed, and stopping deletes it", async () => {
	const { id: runId, session } = await startScratch();
	await advance(runId, 1_000_000);
	await client.call("log.view", { runId, atUs: 500_000 });
	expect((await client.call("sessions.describe", { session })).branches).toHaveLength(1);
	expect((await client.call("sessions.list", {})).sessions).toEqual([]);
	expect((await client.call("runs.list", {})).runs).toEqual([]);
	await client.call("runs.stop", { runId });
	expect(scratchFiles()).toEqual([]);
	await expect(client.call("runs.describe", { runId })).rejects.toMatchObject({ code: "run-not-found" });
});

test("a disconnect deletes only that window's scratch runs, and shutdown deletes the rest", async () => {
	const other = lab.connectClient();
	const [ownRun, otherRun] = await Promise.all([startScratch(), startScratch({}, other)]);
	const closed = nextPush(client, "runClosed");
	other.close();
	expect((await closed).runId).toBe(otherRun.id);
	expect(scratchFiles().filter((name) => name.endsWith(".quorate"))).toEqual([`${ownRun.session}.quorate`]);
	await lab.service.close();
	expect(scratchFiles()).toEqual([]);
});

test("scratch runs do not evict a paused run", async () => {
	await client.call("runs.start", startRequest("elections", { startPaused: true }));
	for (let i = 0; i < liveRunsMax; i++) await startScratch();
	await client.call("runs.start", startRequest("elections", { startPaused: true }));
	expect((await client.call("runs.list", {})).runs.map(({ mode }) => mode)).toEqual(["paused", "paused"]);
});

test("a second service deletes orphaned scratch files and keeps those of live runs", async () => {
	const { id: runId, session } = await startScratch();
	for (const suffix of ["", "-journal", "-lock"])
		writeFileSync(join(lab.service.library.scratch.folder, `scratch-0123456789abcdef.quorate${suffix}`), "");
	const second = testLab(lab.folder);
	await expect.poll(() => scratchFiles().filter((name) => !name.startsWith(session)), { timeout: 30_000 }).toEqual([]);
	await second.service.close();
	expect(scratchFiles()).toContain(`${session}.quorate`);
	await advance(runId, 1_000_000);
});

test("commands and log queries work at and far past the lab's duration", async () => {
	const { id: runId, untilUs: labDurationUs } = await startScratch();
	await advance(runId, labDurationUs);
	await crashFirstNode(runId, 3 * labDurationUs);
	await client.call("log.view", { runId, atUs: labDurationUs });
	await advance(runId, 4 * labDurationUs);
	const nodeAt = async (atUs: number) => (await client.call("log.view", { runId, atUs })).view.nodes[0];
	expect(await nodeAt(4 * labDurationUs)).toMatchObject({ status: "down" });
	expect(await nodeAt(2 * labDurationUs)).toMatchObject({ status: "up" });
	const nameIndexes = (await client.call("runs.describe", { runId })).plan.names.map((_, index) => index);
	const facts = await client.call("log.facts", { runId, atUs: 4 * labDurationUs, names: nameIndexes });
	expect(facts.entries).not.toEqual([]);
	expect(facts).toEqual(await client.call("log.facts", { runId, atUs: null, names: nameIndexes }));
	const chart = await client.call("log.chart", {
		runId,
		fromUs: 2 * labDurationUs,
		toUs: 4 * labDurationUs,
		points: 2,
		expressions: ["count nodeCrashed"],
	});
	expect(chart.series[0]).toMatchObject({ problem: "", numbers: [0, 1] });
});

test.each([0, 0.5, 1, 2])(
	"a fork of a scratch run at %s times the lab's duration has the latest command, verifies and lists no failed checks",
	async (ratio) => {
		const { id: runId, untilUs: labDurationUs } = await startScratch();
		const atUs = ratio * labDurationUs;
		await advance(runId, atUs);
		await crashFirstNode(runId, null);
		const stopped = await fork(runId, atUs);
		const finished = await fork(runId, atUs);
		expect(stopped.session).toMatch(/^Who leads \d{4}-/);
		expect(stopped.untilUs).toBeGreaterThan(atUs);
		expect(await client.call("log.view", { runId: stopped.id, atUs })).toEqual(
			await client.call("log.view", { runId, atUs }),
		);
		await client.call("runs.stop", { runId });
		await client.call("runs.stop", { runId: stopped.id });
		const ended = nextPush(client, "run", (push) => push.run.finished);
		await client.call("runs.toEnd", { runId: finished.id });
		await ended;
		for (const { session } of [stopped, finished]) await expectVerified(session);
		const expectedEntry = { content: { isFromLesson: true, checksFailed: 0 } };
		expect((await client.call("sessions.list", {})).sessions).toMatchObject([expectedEntry, expectedEntry]);
	},
);

test("a scratch run uses labText instead of the built-in lab", async () => {
	const { text } = await client.call("labs.describe", { lab: "elections" });
	expect((await startScratch({ lab: "beside", labText: text.replace(/^title:.*$/m, "title: My lab") })).title).toBe(
		"My lab",
	);
	await expect(startScratch({ labText: "nodes: [" })).rejects.toMatchObject({ code: "lab-invalid" });
});
