/** Undo, Cancel and the search for a cause in a session that is too long to be repeated at once. */
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import type { RunView } from "../../src/contract/views.ts";
import { explainRun } from "../../src/main/batch/why/explain-session.ts";
import { LogReader } from "../../src/main/log-queries/log-reader.ts";
import { registry } from "../../src/os/registry.ts";
import { briefly, saveRun } from "../simulator/why/explain-inline.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";
import { labText } from "../support/runs/lab-run.ts";

let lab: TestLab;
let client: LabClient;

beforeEach(async () => {
	lab = testLab();
	client = lab.connectClient();
	await client.welcome;
});
afterEach(() => lab.close());

const secondUs = 1_000_000;
const branching = { commands: [], untilUs: null, separate: false, speed: 1, startPaused: true };

async function playUntil(runId: string, seconds: number): Promise<void> {
	const paused = nextPush(client, "paused");
	await client.call("runs.runUntil", { runId, untilUs: seconds * secondUs, waitFor: null, isFullSpeed: true });
	await paused;
}

/** About 130,000 events. */
async function startLongRun(): Promise<RunView> {
	const request = startRequest("one-computer", { freePlay: true, startPaused: true, speed: 1 });
	const { run } = await client.call("runs.start", request);
	await client.call("runs.watch", { runId: run.id });
	const steps = [
		[5, 'ask laptop "echo milk > notes.txt"'],
		[20, "crash a1"],
		[225, "crash names-a"],
	] as const;
	for (const [seconds, line] of steps) {
		await playUntil(run.id, seconds);
		await client.call("runs.command", { runId: run.id, line, atUs: null });
	}
	await playUntil(run.id, 230);
	return run;
}

test("a branch of a long live run has the account, the state and the events of one that is read from its start", async () => {
	const parent = await startLongRun();
	const period = { fromUs: 0, toUs: 225 * secondUs };
	// The reader answers this only after it has followed the run.
	await client.call("nodes.inspect", { runId: parent.id, node: 0, atUs: 200 * secondUs });
	const { run } = await client.call("runs.fork", { ...branching, runId: parent.id, atUs: period.toUs });
	const { points } = await client.call("log.turningPoints", { ...period, runId: run.id });
	const before = await client.call("log.turningPoints", { ...period, toUs: period.toUs - 1, runId: parent.id });
	expect(points).toEqual(before.points);
	expect(points.map(({ text }) => text).join()).toContain("a1 crashed");
	const readScreen = (runId: string, toUs: number) =>
		Promise.all([
			client.call("log.view", { runId, atUs: toUs }),
			client.call("log.density", { runId, fromUs: 0, toUs, buckets: 1, nodes: null }).then(({ faults }) => faults),
		]);
	for (const toUs of [100 * secondUs, period.toUs - secondUs])
		expect(await readScreen(run.id, toUs)).toEqual(await readScreen(parent.id, toUs));
	expect((await readScreen(run.id, period.toUs))[1]).toEqual((await readScreen(parent.id, period.toUs - 1))[1]);

	await client.call("runs.stop", { runId: run.id });
	const ended = nextPush(client, "job", ({ job }) => job.state !== "running");
	await client.call("jobs.verify", { session: run.session, branch: run.branch });
	expect((await ended).job).toMatchObject({ state: "done", verdict: { same: true } });
});

test("the screen of a branch reads only the events after the trail, although the file was released for it", async () => {
	const parent = await startLongRun();
	const atUs = 225 * secondUs;
	const { run } = await client.call("runs.fork", { ...branching, runId: parent.id, atUs });
	await client.call("runs.stop", { runId: run.id });
	const path = join(lab.folder, `${run.session}.quorate`);
	const countSlices = async (untilUs: number): Promise<number> => {
		const reader = new LogReader({ registry, sliceEvents: 2_000 });
		let count = 0;
		const hooks = { onProgress() {}, yieldControl: async () => void count++ };
		const location = { path, branch: run.branch, salvage: false, committedEvents: 0 };
		await reader.handle("log.trail", { location: { ...location, branch: parent.branch }, untilUs }, hooks);
		await reader.handle("forget", { path }, hooks);
		count = 0;
		const period = { fromUs: 0, toUs: atUs };
		await reader.handle("log.turningPoints", { location, request: period }, hooks);
		await reader.handle("log.density", { location, request: { ...period, buckets: 1, nodes: null } }, hooks);
		await reader.handle("log.view", { location, request: { atUs } }, hooks);
		await reader.handle("forget", { path }, hooks);
		return count;
	};
	expect(await countSlices(atUs - 5 * secondUs)).toBeLessThan(10);
	// This trail has passed the branch point, so it has events that the branch lacks.
	expect(await countSlices(atUs + secondUs)).toBeGreaterThan(150);
});

test("a cancelled continuation or branch leaves the session as it was", async () => {
	const { id: runId, session, branch } = await startLongRun();
	await client.call("runs.stop", { runId });
	const head = await client.call("log.head", { runId });
	const continuation = { session, branch, speed: 1, startPaused: true };
	const stop = client.on("replayProgress", () => void client.call("runs.cancelReplays", { runId }));
	await expect(client.call("runs.continue", continuation)).rejects.toMatchObject({ code: "cancelled" });
	const fork = client.call("runs.fork", { ...branching, runId, atUs: 170 * secondUs });
	await expect(fork).rejects.toMatchObject({ code: "cancelled" });
	stop();

	expect((await client.call("runs.list", {})).runs.filter(({ mode }) => mode !== "ended")).toEqual([]);
	const { run } = await client.call("runs.continue", continuation);
	expect(await client.call("log.head", { runId: run.id })).toEqual(head);
	expect((await client.call("log.branches", { runId: run.id, hasOutcomes: false })).branches).toHaveLength(1);
});

test("old harmless crashes cost no runs, so the least limit still finds the cause", async () => {
	const old = ["a1", "b2", "c3", "a4", "b1", "c2"].map(
		(node, position) => `${10 + 15 * position}s crash ${node} for 5s`,
	);
	const recent = ["204s crash names-a", "207s crash names-b"];
	const typed = ['4s ask laptop "echo milk > notes.txt"', ...old, ...recent, '210s ask laptop "cat notes.txt"'];
	const saved = saveRun(labText("one-computer"), { freePlay: true, untilUs: 240 * secondUs, typed });
	const focus = { checks: ["no-error"], outageSinceUs: null, atUs: saved.untilUs, untilUs: saved.untilUs };
	const search = new AbortController();
	const { failures } = await explainRun(
		{ ...saved, focus },
		{
			runsMax: 14,
			signal: search.signal,
			onPartial: (partial) => partial.failures[0]?.obstacle === null && search.abort(),
		},
	);
	expect(briefly(failures[0]!)).toMatchObject({ causes: [recent], notNeeded: old });
	expect(failures[0]!.confirmation).toBeUndefined();
});
