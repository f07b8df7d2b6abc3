/** A full disk during recording, simulated with the operating system's file size limit. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { nextPush, startRequest } from "../support/hosts/lab-window.ts";
import { killHosts, startHost } from "../support/hosts/web-host-process.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-full-"));

afterEach(() => {
	killHosts();
	rmSync(folder, { recursive: true, force: true });
});

test.runIf(process.platform === "linux")(
	"a full disk ends the recording with an error; committed events stay readable and the service continues",
	async () => {
		// Shells count this limit in 512 or 1,024 bytes; bash uses 1,024.
		const { client, child } = await startHost({ library: folder, setupScript: "ulimit -f 768" });
		const notice = nextPush(client, "notice", ({ tone }) => tone === "fault");
		const ended = nextPush(client, "run", ({ run }) => run.mode === "failed");
		const request = startRequest("front-door", { session: "large", untilUs: 600_000_000, startPaused: true });
		const { id: runId } = (await client.call("runs.start", request)).run;
		// At full speed, the disk can be full before the first periodic commit. A query of the log commits it.
		await client.call("runs.watch", { runId });
		const paused = nextPush(client, "paused", ({ reason }) => reason === "until");
		await client.call("runs.runUntil", { runId, untilUs: 500_000, waitFor: null });
		await paused;
		await client.call("log.facts", { runId, atUs: null, names: [] });
		await client.call("runs.play", { runId });
		const { error } = await notice;
		expect(error).toMatchObject({ code: "disk-full" });
		expect(error?.kept).not.toBe("");
		const { run } = await ended;
		expect(run).toMatchObject({ session: "large", error: { code: "disk-full" }, finished: false });
		expect(run.committedEvents).toBeGreaterThan(1_000);

		// Every event that was reported as committed is readable.
		const lastTenEvents = {
			fromIndex: run.committedEvents - 10,
			toIndex: run.committedEvents - 1,
			fromUs: null,
			toUs: null,
		} as const;
		const page = await client.call("log.events", {
			runId: run.id,
			...lastTenEvents,
			kinds: null,
			nodes: null,
			text: null,
			limit: 10,
			backwards: false,
		});
		expect(page.indexes).toHaveLength(10);
		const { sessions } = await client.call("sessions.list", {});
		expect(sessions).toMatchObject([{ session: "large", isLive: false, problem: null, content: { finished: false } }]);
		await expect(client.call("sessions.duplicate", { session: "large" })).resolves.toMatchObject({
			session: "large copy",
		});

		const smallRunEnded = nextPush(client, "run", (push) => push.run.session === "small" && push.run.mode === "ended");
		await client.call("runs.start", startRequest("ping", { session: "small", untilUs: 500_000 }));
		expect((await smallRunEnded).run).toMatchObject({ finished: true, error: null });
		expect(child.exitCode).toBeNull();

		const verified = nextPush(client, "job", ({ job }) => job.state !== "running");
		await client.call("jobs.verify", { session: "large", branch: null });
		expect((await verified).job).toMatchObject({ state: "done", verdict: { same: true } });
	},
);
