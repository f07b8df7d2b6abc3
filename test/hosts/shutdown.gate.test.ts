/** A host closes its recordings on every kind of exit except SIGKILL. */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, watch } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";
import { quorate } from "../support/hosts/cli-process.ts";
import { nextPush, startRequest } from "../support/hosts/lab-window.ts";
import { runToEnd } from "../support/hosts/run-to-end.ts";
import { type HostProcess, killHosts, startHost } from "../support/hosts/web-host-process.ts";

let folder = "";

beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-failed-"));
});
afterEach(() => {
	killHosts();
	rmSync(folder, { recursive: true, force: true });
});

async function startRecording(setupScript = ""): Promise<HostProcess> {
	const host = await startHost({ library: folder, setupScript });
	const { run } = await host.client.call("runs.start", startRequest("front-door", { speed: 1, session: "lesson" }));
	await host.client.call("runs.watch", { runId: run.id });
	await nextPush(host.client, "status", (status) => status.run.events > 100);
	return host;
}

async function expectClosed(): Promise<void> {
	expect(readdirSync(folder).filter((name) => /\.quorate./.test(name))).toEqual([]);
	expect((await quorate(["info", join(folder, "lesson.quorate"), "--json"])).code).toBe(0);
}

test("after repeated signals the host closes its recordings and exits cleanly", async () => {
	const { child, ended } = await startRecording();
	for (const signal of ["SIGINT", "SIGINT", "SIGTERM", "SIGINT", "SIGHUP"] as const) child.kill(signal);
	expect(await ended).toBe(0);
	await expectClosed();
});

test("the host also ends a branch that is still replaying its parent", async () => {
	const { child, client, ended } = await startHost({ library: folder, setupScript: "" });
	const { id: runId, virtualUs } = await runToEnd(client, "front-door", { session: "lesson" });
	const isRecording = Promise.withResolvers<void>();
	const watcher = watch(folder, () => existsSync(join(folder, "lesson.quorate-lock")) && isRecording.resolve());
	onTestFinished(() => watcher.close());
	const request = { runId, atUs: virtualUs - 1, commands: [], untilUs: null, separate: false, startPaused: true };
	const forked = Promise.allSettled([client.call("runs.fork", { ...request, speed: 1 })]);
	await isRecording.promise;
	child.kill("SIGTERM");
	expect(await ended).toBe(0);
	await forked;
	await expectClosed();
});

test("on an uncaught error the host logs the stack, closes its recordings and exits with code 70", async () => {
	const preloadScript = new URL("../support/hosts/throw-on-signal.mjs", import.meta.url).href;
	const { child, ended } = await startRecording(`export NODE_OPTIONS="--import=${preloadScript}"`);
	child.kill("SIGUSR2");
	expect(await ended).toBe(70);
	expect(readFileSync(join(folder, "quorate-errors.log"), "utf8")).toMatch(
		/Error: a fault that nobody caught\n {4}at .*throw-on-signal/,
	);
	await expectClosed();
});
