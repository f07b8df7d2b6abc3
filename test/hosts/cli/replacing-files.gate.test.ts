// Also runs under Wine.
/** No command changes a file that the user did not name, a session that is in use, or its own input. */
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { acquireFileLock } from "../../../src/main/database/file-lock.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { setUpFilesOf } from "../../support/hosts/release-archive.ts";

const sampleSession = new URL("../../fixtures/sessions/6c8c6553/program.quorate", import.meta.url);
const saveRun = "run ping --executor inline --until 10ms --force --save";
const mark = "mark marking/in --key marking/release.key.json --threads 1 --out";

// The archive has a file of every kind. The session has no extension, which would be reason enough for a refusal.
setUpFilesOf("6c8c6553");
beforeEach(() => copyFileSync(sampleSession, "week"));

/** Runs a command, and expects the file to stay as it is. */
async function runKeeping(path: string, args: readonly string[]): ReturnType<typeof runCli> {
	const before = readFileSync(path);
	const result = await runCli(args);
	expect(readFileSync(path).equals(before), path).toBe(true);
	return result;
}

const refusal = (reason: string): object => ({ code: 2, err: expect.stringContaining(reason) });

test.each([
	["week-old", `${saveRun} week`, "week"],
	["week.csv.partial", "export week --format csv --out week.csv", "week.csv"],
])("%s survives %s", async (path, command, output) => {
	copyFileSync("week", path);
	const names = new Set([...readdirSync("."), output]);
	await runKeeping(path, command.split(" "));
	expect(readFileSync(output).equals(readFileSync(path))).toBe(false);
	expect(new Set(readdirSync("."))).toEqual(names);
});

test.each(["new-lock", "new-journal", "new-shm", "week-lock", "week-journal", "week-wal"])(
	"a session is not saved if the user's file %s has the name of its sidecar",
	async (path) => {
		copyFileSync("week", path);
		const command = `${saveRun} ${path.replace(/-.*/, "")}`;
		expect(await runKeeping(path, command.split(" "))).toMatchObject(refusal(`${path} already exists`));
	},
);

test.each([
	["export week --format csv --force --out", "week"],
	["run --again week --force --save", "./week"],
	["run --fork week --from 1ms --force --save", "./week"],
	["sweep ping --seeds 1 --force --out", "week"],
	["search ./batches/lab.yaml --seeds 1 --force --out", "batches/lab.yaml"],
	["search ping --seeds 1 --force --out", "marking/release.key.json"],
	["course networks.course.json --force --page", "week"],
	[mark, "week"],
])("%s does not replace %s", async (command, path) => {
	expect(await runKeeping(path, [...command.split(" "), path])).toMatchObject(refusal("does not replace it"));
});

test("an export cannot take the name of a session's journal", async () => {
	expect(await runCli(["export", "week", "--format", "csv", "--out", "week-journal"])).toMatchObject(
		refusal("reserved"),
	);
});

test("marking refuses a folder of the user's in which it would replace a file", async () => {
	mkdirSync("data");
	writeFileSync("data/input.json", "{}");
	expect(await runKeeping("data/input.json", `${mark} data.csv`.split(" "))).toMatchObject(refusal("would replace"));
});

test("a hand-in that is being written is not replaced", async () => {
	writeFileSync("answers.yaml", "kinds:\n  nodes: 2\n");
	const args = "assignment work marking/release.assignment.json --name A --answers answers.yaml --out mine".split(" ");
	await runCli(args);
	const handIn = join("mine", ...readdirSync("mine"));
	const lock = acquireFileLock(handIn);
	const { err } = await runKeeping(handIn, args).finally(() => lock.release());
	expect(err).toContain("is being written by another program");
});
