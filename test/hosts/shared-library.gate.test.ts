/** Two processes on one library. */
import { readdirSync } from "node:fs";
import { rm } from "node:fs/promises";
import { afterEach, expect, test } from "vitest";
import { startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";
import { killHosts, startHost } from "../support/hosts/web-host-process.ts";

let lab: TestLab;

afterEach(async () => {
	killHosts();
	await lab.close();
});

test.each([
	["library", {}],
	["system", { trashFile: (path: string) => rm(path) }],
])("a session that another process records cannot be renamed or moved to the %s trash", async (_, hostOptions) => {
	lab = testLab(undefined, hostOptions);
	const client = lab.connectClient();
	const other = await startHost({ library: lab.folder });
	const session = "theirs";
	const { run } = await other.client.call("runs.start", startRequest("ping", { session, startPaused: true }));
	await expect(client.call("sessions.trash", { session })).rejects.toMatchObject({ code: "session-locked" });
	await expect(client.call("sessions.rename", { session, to: "mine" })).rejects.toMatchObject({
		code: "session-locked",
	});
	expect((await other.client.call("runs.stop", { runId: run.id })).run.error).toBeNull();
	await client.call("sessions.rename", { session, to: "mine" });
	await client.call("sessions.trash", { session: "mine" });
	expect(readdirSync(lab.folder).filter((name) => name.includes(".quorate"))).toEqual([]);
});

test("the scratch files of another process are deleted only after that process is killed", async () => {
	lab = testLab();
	const { scratch } = lab.service.library;
	const other = await startHost({ library: lab.folder });
	const { run } = await other.client.call("runs.start", startRequest("ping", { scratch: true, startPaused: true }));
	await scratch.sweep();
	expect(readdirSync(scratch.folder)).toContain(`${run.session}.quorate`);
	other.child.kill("SIGKILL");
	await other.ended;
	await scratch.sweep();
	expect(readdirSync(scratch.folder)).toEqual([]);
});
