/** Recovery of sessions after the host is killed during a recording. */
import { createHash } from "node:crypto";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { CallReply } from "../../src/contract/calls.ts";
import { firstSeeds } from "../support/depth.ts";
import { nextPush, startRequest } from "../support/hosts/lab-window.ts";
import { killHosts, startHost } from "../support/hosts/web-host-process.ts";

let folder = "";

beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-killed-"));
});
afterEach(() => {
	killHosts();
	rmSync(folder, { recursive: true, force: true });
});

/** A deterministic pseudo-random integer in [0, bound). */
function randomBelow(seed: number, bound: number): number {
	return createHash("sha256").update(`killed ${seed} ${bound}`).digest().readUInt32BE(0) % bound;
}

const seeds = firstSeeds(1, 3).slice(0, 200);

test.each(seeds)(
	"a host killed at a random time (seed %i) loses no committed event, and the session verifies",
	async (seed) => {
		const killedHost = await startHost({ library: folder });
		const speed = randomBelow(seed, 2) === 0 ? 1 : "max";
		const eventsBeforeKill = 1 + randomBelow(seed, speed === 1 ? 3_000 : 60_000);
		const { run } = await killedHost.client.call(
			"runs.start",
			startRequest("front-door", { speed, session: "lesson", untilUs: 600_000_000 }),
		);
		await killedHost.client.call("runs.watch", { runId: run.id });
		const { run: lastStatus } = await nextPush(
			killedHost.client,
			"status",
			(status) => status.run.committedEvents >= eventsBeforeKill,
		);
		killedHost.child.kill("SIGKILL");
		await killedHost.ended;

		const { client } = await startHost({ library: folder });
		const { sessions } = await client.call("sessions.list", {});
		expect(sessions).toMatchObject([{ session: "lesson", isLive: false, problem: null, content: { finished: false } }]);
		expect(sessions[0]?.content?.events).toBeGreaterThanOrEqual(lastStatus.committedEvents);
		const verified = nextPush(client, "job", ({ job }) => job.state !== "running");
		await client.call("jobs.verify", { session: "lesson", branch: null });
		expect((await verified).job).toMatchObject({ state: "done", verdict: { same: true } });
	},
);

test("a host killed after the first event leaves a session that opens", async () => {
	const killedHost = await startHost({ library: folder });
	const { run } = await killedHost.client.call(
		"runs.start",
		startRequest("front-door", { speed: 1, session: "lesson" }),
	);
	await killedHost.client.call("runs.watch", { runId: run.id });
	await nextPush(killedHost.client, "status", (status) => status.run.events > 0);
	killedHost.child.kill("SIGKILL");
	await killedHost.ended;
	const { client } = await startHost({ library: folder });
	expect((await client.call("sessions.list", {})).sessions).toMatchObject([
		{ session: "lesson", problem: null, content: { finished: false } },
	]);
	const { run: opened } = await client.call("runs.open", { session: "lesson", branch: 0, salvage: false });
	expect((await client.call("log.view", { runId: opened.id, atUs: 0 })).view.nodes.length).toBeGreaterThan(5);
});

test("renaming a killed host's session leaves one file with all committed events", async () => {
	const killedHost = await startHost({ library: folder });
	const { run } = await killedHost.client.call(
		"runs.start",
		startRequest("front-door", { speed: 1, session: "lesson" }),
	);
	await killedHost.client.call("runs.watch", { runId: run.id });
	const { run: lastStatus } = await nextPush(
		killedHost.client,
		"status",
		(status) => status.run.committedEvents > 2_000,
	);
	killedHost.child.kill("SIGKILL");
	await killedHost.ended;
	const files = (): readonly string[] => readdirSync(folder).filter((name) => name.includes("quorate"));
	expect(files()).toContain("lesson.quorate-lock");

	const { client } = await startHost({ library: folder });
	// Renaming works even while a window has the session open.
	const { run: opened } = await client.call("runs.open", { session: "lesson", branch: 0, salvage: false });
	await client.call("log.view", { runId: opened.id, atUs: 0 });
	await client.call("sessions.rename", { session: "lesson", to: "homework" });
	expect(files()).toEqual(["homework.quorate"]);
	const { sessions } = await client.call("sessions.list", {});
	expect(sessions).toMatchObject([{ session: "homework", problem: null }]);
	expect(sessions[0]?.content?.events).toBeGreaterThanOrEqual(lastStatus.committedEvents);
});

test("a session of a killed host is listed, continued to its end and verified", async () => {
	const killedHost = await startHost({ library: folder });
	const { run } = await killedHost.client.call(
		"runs.start",
		startRequest("front-door", { speed: 1, session: "lesson" }),
	);
	await killedHost.client.call("runs.watch", { runId: run.id });
	const { run: lastStatus } = await nextPush(
		killedHost.client,
		"status",
		(status) => status.run.committedEvents > 2_000,
	);
	killedHost.child.kill("SIGKILL");
	expect(await killedHost.ended).toBeNull();

	const { client, child, ended: exited } = await startHost({ library: folder });
	const { sessions }: CallReply<"sessions.list"> = await client.call("sessions.list", {});
	expect(sessions).toMatchObject([{ session: "lesson", isLive: false, problem: null, content: { finished: false } }]);
	expect(sessions[0]?.content?.events).toBeGreaterThanOrEqual(lastStatus.committedEvents);
	const { run: continued } = await client.call("runs.continue", {
		session: "lesson",
		branch: 0,
		speed: "max",
		startPaused: false,
	});
	const { run: ended } = await nextPush(
		client,
		"run",
		(push) => push.run.id === continued.id && push.run.mode !== "running",
	);
	expect(ended).toMatchObject({ mode: "ended", finished: true, error: null, session: "lesson", branch: 0 });
	await client.call("jobs.verify", { session: "lesson", branch: null });
	const { job } = await nextPush(client, "job", (push) => push.job.state !== "running");
	expect(job.verdict).toMatchObject({ same: true });
	child.kill("SIGINT");
	expect(await exited).toBe(0);
});

test("a command right after continuing a killed recording comes after all its stored events", async () => {
	const killedHost = await startHost({ library: folder });
	const request = startRequest("ping", { startPaused: true, session: "lesson" });
	const { run } = await killedHost.client.call("runs.start", request);
	await killedHost.client.call("runs.watch", { runId: run.id });
	const committed = nextPush(
		killedHost.client,
		"status",
		(status) => status.run.virtualUs === 1_500_000 && status.run.committedEvents === status.run.events,
	);
	await killedHost.client.call("runs.runUntil", {
		runId: run.id,
		untilUs: 1_500_000,
		waitFor: null,
		isFullSpeed: true,
	});
	await committed;
	killedHost.child.kill("SIGKILL");
	await killedHost.ended;

	const { client } = await startHost({ library: folder });
	const continued = await client.call("runs.continue", { session: "lesson", branch: 0, speed: 1, startPaused: true });
	const runId = continued.run.id;
	expect(await client.call("runs.command", { runId, line: "crash server-1", atUs: null })).toMatchObject({
		refusal: "",
	});
	await client.call("runs.stop", { runId });
	await client.call("jobs.verify", { session: "lesson", branch: null });
	const { job } = await nextPush(client, "job", (push) => push.job.state !== "running");
	expect(job.verdict).toMatchObject({ same: true });
});
