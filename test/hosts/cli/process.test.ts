/** The built command line as a process of its own. Other tests of the fast tier run it in theirs. */
import { readFileSync } from "node:fs";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { CliProcess, quorate } from "../../support/hosts/cli-process.ts";
import { record } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

test("--version prints the version of package.json", async () => {
	const { version } = JSON.parse(readFileSync(new URL("../../../package.json", import.meta.url), "utf8")) as {
		readonly version: string;
	};
	expect(await quorate(["--version"])).toMatchObject({ code: 0, out: `${version}\n`, err: "" });
});

test("an export exits quietly when the pipe is closed", async () => {
	const path = folder.file("run.quorate");
	await record(path, ["front-door", "--until", "500ms"]);
	const cli = new CliProcess(["export", path, "--format", "jsonl"]);
	cli.child.stdout?.once("data", () => cli.child.stdout?.destroy());
	expect(await cli.finished).toMatchObject({ code: 0, err: "" });
});

test("serve prints its URL first, serves it, and exits on Ctrl-C", async () => {
	const cli = new CliProcess(["serve", "--no-open", "--port", "0", "--library", folder.file("library")]);
	onTestFinished(() => void cli.child.kill("SIGKILL"));
	const address = await cli.address();
	expect(address).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/\?token=[\w-]{43}$/);
	expect((await fetch(address, { redirect: "manual" })).status).toBe(303);
	cli.child.kill("SIGINT");
	expect((await cli.finished).code).toBe(0);
});
