/** Renaming a session while it is being recorded. */
import { readdirSync } from "node:fs";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { openSession } from "../../src/main/session-store/reader.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";

let lab: TestLab;
let client: LabClient;
let runId = "";

beforeEach(async () => {
	lab = testLab();
	client = lab.connectClient();
	await client.welcome;
	({ id: runId } = (
		await client.call(
			"runs.start",
			startRequest("front-door", { session: "before", startPaused: true, untilUs: 3_000_000 }),
		)
	).run);
	await client.call("runs.watch", { runId });
});
afterEach(() => lab.close());

const runUntil = async (untilUs: number): Promise<void> => {
	const paused = nextPush(client, "paused", (push) => push.runId === runId && push.reason === "until");
	await client.call("runs.runUntil", { runId, untilUs, waitFor: null });
	await paused;
};
/** Session files in the library folder. */
const files = (): readonly string[] => readdirSync(lab.folder).filter((name) => !name.startsWith("."));

test("a live session can be renamed while queries are in flight", async () => {
	await runUntil(1_000_000);
	await client.call("sessions.writeLayout", { session: "before", text: "{}" });
	const renamePush = nextPush(client, "run", (push) => push.run.session === "after");
	const queries = Array.from({ length: 20 }, (_, i) => client.call("log.view", { runId, atUs: i * 50_000 }));
	const renamed = client.call("sessions.rename", { session: "before", to: "after" });
	queries.push(...Array.from({ length: 20 }, (_, i) => client.call("log.view", { runId, atUs: i * 50_000 })));
	await renamed;
	expect((await Promise.all(queries)).map(({ view }) => view.virtualUs)).toEqual(
		Array.from({ length: 40 }, (_, i) => (i % 20) * 50_000),
	);
	expect((await renamePush).run).toMatchObject({ id: runId, kind: "live", mode: "paused" });
	expect(files().filter((name) => !name.startsWith("after"))).toEqual([]);
	expect(await client.call("sessions.readLayout", { session: "after" })).toEqual({ text: "{}" });

	await client.call("runs.command", { runId, line: "crash web-3", atUs: null });
	await client.call("notes.add", { session: "after", branch: 0, eventIndex: 1, text: "here" });
	await runUntil(2_000_000);
	expect(
		(await client.call("log.view", { runId, atUs: 1_500_000 })).view.nodes.find(({ name }) => name === "web-3")?.status,
	).toBe("down");
	const { run: ended } = await client.call("runs.stop", { runId });
	expect(ended).toMatchObject({ session: "after", error: null });
	expect(files().filter((name) => !name.startsWith("after"))).toEqual([]);
	const session = openSession(lab.service.library.pathOf("after"));
	expect([session.head().eventCount, [...session.notes()].length]).toEqual([ended.events, 1]);
	session.close();
	const verified = nextPush(client, "job", ({ job }) => job.state !== "running");
	await client.call("jobs.verify", { session: "after", branch: null });
	expect((await verified).job).toMatchObject({ state: "done", verdict: { same: true } });
});

test("a running session can be renamed twice without a missing-file notice", async () => {
	const notices: unknown[] = [];
	client.on("notice", (notice) => void notices.push(notice));
	await client.call("runs.setSpeed", { runId, speed: 0.5 });
	await client.call("runs.play", { runId });
	for (const [session, to] of [
		["before", "between"],
		["between", "before"],
	] as const) {
		await client.call("sessions.rename", { session, to });
		const { run: current } = await nextPush(client, "status");
		await nextPush(client, "status", (status) => status.run.committedEvents > current.events);
		expect(current).toMatchObject({ session: to, mode: "running" });
	}
	const { run: ended } = await client.call("runs.stop", { runId });
	expect([ended.session, ended.error, notices]).toEqual(["before", null, []]);
	expect(files().filter((name) => !name.startsWith("before"))).toEqual([]);
});

test("renaming to an existing name fails, and the run continues", async () => {
	await runUntil(500_000);
	const { session: copy } = await client.call("sessions.duplicate", { session: "before" });
	await expect(client.call("sessions.rename", { session: "before", to: copy })).rejects.toMatchObject({
		code: "session-exists",
	});
	await runUntil(1_000_000);
	expect((await client.call("log.view", { runId, atUs: 900_000 })).view.virtualUs).toBe(900_000);
	const { sessions } = await client.call("sessions.list", {});
	expect(Object.fromEntries(sessions.map(({ session, isLive }) => [session, isLive]))).toEqual({
		before: true,
		[copy]: false,
	});
});

test("a live session is verified up to its current time, and continues", async () => {
	await runUntil(700_000);
	await client.call("runs.command", { runId, line: "crash web-3", atUs: null });
	const verified = nextPush(client, "job", ({ job }) => job.state !== "running");
	await client.call("jobs.verify", { session: "before", branch: null });
	expect((await verified).job).toMatchObject({ state: "done", verdict: { same: true } });
	await runUntil(1_000_000);
	expect((await client.call("runs.describe", { runId })).run).toMatchObject({ kind: "live", virtualUs: 1_000_000 });
});
