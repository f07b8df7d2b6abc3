/**
 * A library on a read-only disk, on a small one, and on one that is removed during a run. Uses real mounts in a private mount
 * namespace.
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { nextPush, startRequest } from "../support/hosts/lab-window.ts";
import { killHosts, startHost } from "../support/hosts/web-host-process.ts";

const unshareCommand = ["unshare", "--user", "--map-root-user", "--mount"];
const canMount =
	process.platform === "linux" &&
	spawnSync("unshare", [...unshareCommand.slice(1), "sh", "-ec", "mount -t tmpfs tmpfs /mnt"], { encoding: "utf8" })
		.status === 0;

let library = "";
beforeEach(() => {
	library = join(mkdtempSync(join(tmpdir(), "quorate-places-")), "library");
	mkdirSync(library);
});
afterEach(() => {
	killHosts();
	rmSync(join(library, ".."), { recursive: true, force: true });
});

async function recordRun(client: LabClient, session: string): Promise<void> {
	const ended = nextPush(client, "run", ({ run }) => run.session === session && run.mode === "ended");
	await client.call("runs.start", startRequest("ping", { session, untilUs: 1_000_000 }));
	await ended;
}

async function startLiveRun(client: LabClient, session: string): Promise<string> {
	const { run } = await client.call(
		"runs.start",
		startRequest("front-door", { session, speed: 1, untilUs: 600_000_000 }),
	);
	await client.call("runs.watch", { runId: run.id });
	await nextPush(client, "status", (status) => status.run.committedEvents > 1_000);
	return run.id;
}

describe.skipIf(!canMount)("a read-only library", () => {
	test("can be listed, read, verified and copied, including a killed run; writes fail with a clear error", async () => {
		const killedHost = await startHost({ library });
		await recordRun(killedHost.client, "whole");
		await startLiveRun(killedHost.client, "killed");
		killedHost.child.kill("SIGKILL");
		await killedHost.ended;
		const before = readdirSync(library).sort();

		const { client } = await startHost({
			library,
			wrapper: unshareCommand,
			setupScript: 'mount --bind "$QUORATE_LIBRARY" "$QUORATE_LIBRARY"; mount -o remount,bind,ro "$QUORATE_LIBRARY"',
		});
		const { sessions } = await client.call("sessions.list", {});
		expect(sessions.map(({ session, problem, content }) => [session, problem, content?.finished]).sort()).toEqual([
			["killed", null, false],
			["whole", null, true],
		]);
		const { run } = await client.call("runs.open", { session: "killed", branch: 0, salvage: false });
		expect((await client.call("log.view", { runId: run.id, atUs: 100_000 })).view.events).toBeGreaterThan(0);
		const verified = nextPush(client, "job", ({ job }) => job.state !== "running");
		await client.call("jobs.verify", { session: "whole", branch: null });
		expect((await verified).job).toMatchObject({ state: "done", verdict: { same: true } });
		for (const session of ["whole", "killed"])
			expect((await client.call("files.session", { session })).bytes).toBeGreaterThan(10_000);

		const readOnlyError = {
			code: "session-not-found",
			message: expect.stringContaining("cannot be used: the disk is read-only"),
		};
		await expect(client.call("runs.start", startRequest("ping"))).rejects.toMatchObject(readOnlyError);
		await expect(
			client.call("notes.add", { session: "whole", branch: 0, eventIndex: 0, text: "mine" }),
		).rejects.toMatchObject(readOnlyError);
		await expect(
			client.call("runs.continue", { session: "killed", branch: 0, speed: 1, startPaused: false }),
		).rejects.toMatchObject(readOnlyError);
		const permissionError = {
			code: "not-here",
			message: expect.stringMatching(/could not be .+ \(E\w+\)$/),
			kept: expect.stringContaining("It was not"),
			advice: expect.stringContaining("permissions"),
		};
		await expect(client.call("sessions.rename", { session: "whole", to: "other" })).rejects.toMatchObject(
			permissionError,
		);
		await expect(client.call("sessions.duplicate", { session: "whole" })).rejects.toMatchObject(permissionError);
		await expect(client.call("sessions.trash", { session: "whole" })).rejects.toMatchObject(permissionError);
		expect(readdirSync(library).sort()).toEqual(before);
	});
});

describe.skipIf(!canMount)("a small disk", () => {
	test("is reported while a run fills it, before it is full", async () => {
		const { client } = await startHost({
			library,
			wrapper: unshareCommand,
			setupScript: 'mount -t tmpfs -o size=100300000 tmpfs "$QUORATE_LIBRARY"',
		});
		const warning = nextPush(client, "lowSpace");
		await client.call("runs.start", startRequest("front-door", { untilUs: 600_000_000 }));
		expect((await warning).freeBytes).toBeGreaterThan(50_000_000);
	});
});

describe.skipIf(!canMount)("a disk that is removed during a recording", () => {
	test("is reported at once, and the next run is recorded", async () => {
		const { client, child } = await startHost({
			library,
			wrapper: unshareCommand,
			setupScript: 'mount -t tmpfs tmpfs "$QUORATE_LIBRARY"',
		});
		await startLiveRun(client, "stick");
		const notice = nextPush(client, "notice", ({ tone }) => tone === "fault");
		expect(readFileSync(`/proc/${child.pid}/mounts`, "utf8")).toContain(library);
		const { status, stderr } = spawnSync(
			"nsenter",
			["-t", String(child.pid), "--user", "--mount", "umount", "--lazy", library],
			{ encoding: "utf8" },
		);
		expect([status, stderr]).toEqual([0, ""]);
		expect((await notice).error).toMatchObject({
			code: "session-not-found",
			kept: expect.stringMatching(/./),
			advice: expect.stringMatching(/./),
		});
		await recordRun(client, "afterwards");
		expect(readdirSync(library)).toContain("afterwards.quorate");
		expect(child.exitCode).toBeNull();
	});
});
