/**
 * However a run ends, its session file contains the whole run without sidecar files (journal, lock) and passes
 * verification.
 */
import { copyFileSync, readdirSync } from "node:fs";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { openSession } from "../../src/main/session-store/reader.ts";
import { CliProcess } from "../support/hosts/cli-process.ts";
import { runCli } from "../support/hosts/command-line.ts";
import { nextPush, startRequest } from "../support/hosts/lab-window.ts";
import { connectClient } from "../support/hosts/web-host-process.ts";
import { TempFolder } from "../support/temp-folder.ts";

const watchedUs = 200_000;
/** Longer than any test, so that a run ends only when the test ends it. */
const hourUs = 3_600_000_000;

let folder: TempFolder;
let host: CliProcess;
let client: LabClient;

async function startHost(): Promise<void> {
	host = new CliProcess(["serve", "--no-open", "--library", folder.file("library")]);
	client = await connectClient(await host.address());
}

async function stopHost(signal: NodeJS.Signals): Promise<void> {
	host.child.kill(signal);
	await host.finished;
}

beforeEach(async () => {
	folder = new TempFolder();
	await startHost();
});
afterEach(async () => {
	await stopHost("SIGKILL");
	folder.remove();
});

const pathOf = (session: string): string => folder.file(`library/${session}.quorate`);
const sidecarFiles = (): readonly string[] =>
	readdirSync(folder.file("library")).filter((name) => /\.quorate./.test(name));

/**
 * Starts a run and queries its log as a window does, so that a reader thread has the file open.
 * @returns the id of the run
 */
async function startWatchedRun(session: string): Promise<string> {
	const { id: runId } = (await client.call("runs.start", startRequest("ping", { speed: 1, session, untilUs: hourUs })))
		.run;
	await client.call("runs.watch", { runId });
	await nextPush(
		client,
		"status",
		(status) => status.run.id === runId && status.run.virtualUs >= watchedUs && status.run.committedEvents > 0,
	);
	await client.call("log.view", { runId, atUs: watchedUs });
	return runId;
}

async function expectComplete(
	name: string,
	{ untilUs = watchedUs, branches = 1, finished = false } = {},
): Promise<void> {
	const copy = folder.file(`${name}.quorate`);
	copyFileSync(pathOf(name), copy);
	const session = openSession(copy);
	const heads = session.branches.map(({ head }) => head);
	session.close();
	expect(heads, name).toHaveLength(branches);
	expect(heads[0]?.finished, name).toBe(finished);
	expect(heads[0]?.untilUs, name).toBeGreaterThanOrEqual(untilUs);
	const { code, out, err } = await runCli(["verify", copy]);
	expect([code, err], `${name}: ${out}`).toEqual([0, ""]);
}

test("stopped, branched and running sessions survive SIGKILL and a restart", async () => {
	await client.call("runs.stop", { runId: await startWatchedRun("stopped") });
	const forkRequest = {
		runId: await startWatchedRun("branched"),
		atUs: watchedUs / 2,
		commands: ["crash server-1"],
		untilUs: null,
		separate: false,
		speed: 1,
		startPaused: false,
	};
	await client.call("runs.stop", { runId: (await client.call("runs.fork", forkRequest)).run.id });
	await startWatchedRun("killed");
	await stopHost("SIGKILL");
	expect(sidecarFiles()).toContain("killed.quorate-lock");

	await startHost();
	await client.call("sessions.list", {});
	await stopHost("SIGTERM");
	expect(sidecarFiles()).toEqual([]);
	await expectComplete("stopped");
	await expectComplete("branched", { branches: 2 });
	// Events after the last commit are lost.
	await expectComplete("killed", { untilUs: 1 });
});

test("on SIGTERM the host saves runs that no window is watching", async () => {
	await client.call("runs.unwatch", { runId: await startWatchedRun("left") });
	await startWatchedRun("disconnected");
	client.close();
	await stopHost("SIGTERM");
	expect(sidecarFiles()).toEqual([]);
	await expectComplete("left");
	await expectComplete("disconnected");
});

test("on SIGINT the host saves a finished run, and a run that another process is reading", async () => {
	const runId = await startWatchedRun("finished");
	await Promise.all([
		nextPush(client, "run", (push) => push.run.mode === "ended"),
		client.call("runs.toEnd", { runId }),
	]);
	await startWatchedRun("read");
	const reader = openSession(pathOf("read"));
	const events = reader.events();
	events.next();
	await stopHost("SIGINT");
	expect(sidecarFiles()).toEqual([]);
	expect([...events].length).toBe(reader.head().eventCount - 1);
	reader.close();
	await expectComplete("finished", { untilUs: hourUs, finished: true });
	await expectComplete("read");
});

test("the host saves the run when its terminal closes", async () => {
	await startWatchedRun("hangup");
	host.child.stdout?.destroy();
	host.child.stderr?.destroy();
	await stopHost("SIGHUP");
	expect(sidecarFiles()).toEqual([]);
	await expectComplete("hangup");
});
