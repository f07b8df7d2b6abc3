/** Limits on the number of runs, eviction of idle runs, and responses to rejected commands. */
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { readEventPage } from "../../src/contract/event-page.ts";
import { liveRunsMax, runsMax } from "../../src/main/lab-service/runs/run-limit.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";

let lab: TestLab;
let client: LabClient;

beforeEach(async () => {
	lab = testLab();
	client = lab.connectClient();
	await client.welcome;
});

afterEach(() => lab.close());

/** Starts a paused run and watches it briefly. */
async function startIdleRun(session: string): Promise<string> {
	const { run } = await client.call("runs.start", startRequest("ping", { session, startPaused: true }));
	await client.call("runs.watch", { runId: run.id });
	await client.call("runs.command", { runId: run.id, line: "pause server-1", atUs: null });
	await client.call("runs.unwatch", { runId: run.id });
	return run.id;
}

async function modesBySession(): Promise<ReadonlyMap<string, string>> {
	const { runs } = await client.call("runs.list", {});
	return new Map(runs.map(({ session, mode }) => [session, mode]));
}

describe("at the limit of live runs", () => {
	test("the paused run that was unwatched for longest is ended and saved", async () => {
		const runIds: string[] = [];
		for (let i = 0; i < liveRunsMax; i++) runIds.push(await startIdleRun(`run ${i}`));
		// Run 0 is watched and run 1 was watched recently, so run 2 is evicted.
		await client.call("runs.watch", { runId: runIds[0] as string });
		await client.call("runs.watch", { runId: runIds[1] as string });
		await client.call("runs.unwatch", { runId: runIds[1] as string });
		await client.call("runs.start", startRequest("ping", { session: "one more", startPaused: true }));
		const modes = await modesBySession();
		expect([
			modes.get("run 0"),
			modes.get("run 1"),
			modes.get("run 2"),
			modes.get("run 3"),
			modes.get("one more"),
		]).toEqual(["paused", "paused", "ended", "paused", "paused"]);
		const unfilteredQuery = {
			fromIndex: null,
			toIndex: null,
			fromUs: null,
			toUs: null,
			nodes: null,
			text: null,
			limit: 100,
			backwards: false,
		};
		const page = await client.call("log.events", {
			runId: runIds[2] as string,
			...unfilteredQuery,
			kinds: ["nodePaused"],
		});
		expect(readEventPage(page)).toHaveLength(1);
		const { sessions } = await client.call("sessions.list", {});
		expect(sessions.find(({ session }) => session === "run 2")).toMatchObject({
			isLive: false,
			content: { finished: false },
			problem: null,
		});
		const continued = await client.call("runs.continue", { session: "run 2", branch: 0, speed: 1, startPaused: true });
		expect(continued.run.kind).toBe("live");
	});

	test("a new run is rejected if all others are watched or running", async () => {
		for (let i = 0; i < liveRunsMax; i++) {
			const { run } = await client.call(
				"runs.start",
				startRequest("ping", { session: `run ${i}`, startPaused: i % 2 === 0, speed: 0.01 }),
			);
			if (i % 2 === 0) await client.call("runs.watch", { runId: run.id });
		}
		await expect(client.call("runs.start", startRequest("ping", { startPaused: true }))).rejects.toMatchObject({
			code: "too-busy",
			kept: "All of them continue.",
			advice: "End one of them. The start screen lists them.",
		});
		expect([...(await modesBySession()).values()].filter((mode) => mode === "ended")).toEqual([]);
	});

	test("a fork reuses the slot of its parent", async () => {
		const runIds: string[] = [];
		for (let i = 0; i < liveRunsMax; i++) runIds.push(await startIdleRun(`run ${i}`));
		for (const runId of runIds) await client.call("runs.watch", { runId });
		const forkRequest = {
			runId: runIds[3] as string,
			atUs: 0,
			commands: [],
			untilUs: null,
			separate: false,
			speed: 1,
			startPaused: true,
		};
		expect((await client.call("runs.fork", forkRequest)).run.branch).toBe(1);
	});
});

test("unwatched recorded runs are evicted at the limit of open runs", async () => {
	const ended = nextPush(client, "run", ({ run }) => run.mode === "ended");
	await client.call("runs.start", startRequest("ping", { session: "first", untilUs: 10_000 }));
	await ended;
	const { run: watched } = await client.call("runs.open", { session: "first", branch: 0, salvage: false });
	await client.call("runs.watch", { runId: watched.id });
	for (let i = 0; i < runsMax + 5; i++) {
		await client.call("sessions.duplicate", { session: "first" });
	}
	const { sessions } = await client.call("sessions.list", {});
	for (const { session } of sessions) await client.call("runs.open", { session, branch: 0, salvage: false });
	const { runs } = await client.call("runs.list", {});
	expect(runs).toHaveLength(runsMax);
	expect(runs.map(({ id: runId }) => runId)).toContain(watched.id);
});

describe("a command that cannot be applied", () => {
	test("returns the reason, whether the run is paused or running", async () => {
		const { run } = await client.call("runs.start", startRequest("front-door", { startPaused: true, speed: 1 }));
		const sendCommand = (line: string): Promise<{ readonly refusal: string }> =>
			client.call("runs.command", { runId: run.id, line, atUs: null });
		expect((await sendCommand("crash web-3")).refusal).toBe("");
		expect((await sendCommand("crash web-3")).refusal).toBe("web-3 is already down");
		await client.call("runs.play", { runId: run.id });
		expect((await sendCommand("crash web-3")).refusal).toBe("web-3 is already down");
		expect((await sendCommand("crash web-*")).refusal).toBe("");
		expect((await sendCommand("drop crowd#999999")).refusal).toMatch(/not on its way/);
	});

	test("is accepted at once if it is scheduled for later", async () => {
		const { run } = await client.call("runs.start", startRequest("front-door", { startPaused: true }));
		expect(await client.call("runs.command", { runId: run.id, line: "resume web-3", atUs: 5_000_000 })).toEqual({
			atUs: 5_000_000,
			line: "resume web-3",
			refusal: "",
		});
	});

	test("is reported by a fork that starts with it", async () => {
		const { run } = await client.call("runs.start", startRequest("front-door", { startPaused: true }));
		await client.call("runs.command", { runId: run.id, line: "crash web-3", atUs: null });
		await client.call("runs.stepMessage", { runId: run.id });
		const forkRequest = {
			runId: run.id,
			atUs: 1_000,
			commands: ["resume web-1", "crash web-2"],
			untilUs: null,
			separate: false,
			speed: 1,
			startPaused: true,
		};
		const { refusals } = await client.call("runs.fork", { ...forkRequest, atUs: 0 });
		expect(refusals).toHaveLength(1);
		expect(refusals[0]).toMatch(/web-1/);
	});
});
