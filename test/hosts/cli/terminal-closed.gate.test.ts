/** When its terminal closes, a run receives several signals, because both the OS and the shell send one. */
import { readdirSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { CliProcess } from "../../support/hosts/cli-process.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

test("a run ends cleanly and flushes its file when the terminal closes", async () => {
	const cli = new CliProcess([
		"run",
		"ping",
		"--executor",
		"inline",
		"--speed",
		"1x",
		"--save",
		folder.file("closed.quorate"),
		"--at",
		"10ms pause server-1",
	]);
	await cli.waitForOutput(/server-1 paused/);
	for (const signal of ["SIGHUP", "SIGHUP", "SIGTERM"] as const) cli.child.kill(signal);
	expect((await cli.finished).out).toMatch(/stopped early/);
	expect(readdirSync(folder.path)).toEqual(["closed.quorate"]);
	const session = openSession(folder.file("closed.quorate"));
	session.close();
	expect(session.head().eventCount).toBeGreaterThan(0);
});
