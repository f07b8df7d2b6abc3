/** The Unix shell had other events in 0.8.0. Its sessions and hand-ins are no dead end. */
import { copyFileSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { beforeEach, expect, test } from "vitest";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { setUpFilesOf } from "../../support/hosts/release-archive.ts";

const samples = ["one-computer.quorate", "one-computer-summary.quorate"];

setUpFilesOf("aac4432bb-shell");
beforeEach(() => {
	for (const name of samples) copyFileSync(join(import.meta.dirname, "../../fixtures/sessions/aac4432bb", name), name);
});

function readInputs(path: string, branch: number) {
	const session = openSession(path);
	const commands = [...session.commands(branch)].map(({ atUs, origin, line }) => `${atUs} ${origin} ${line}`);
	const { labText, header } = session;
	const { untilUs } = session.head(branch);
	session.close();
	return { labText, seed: header.seed, commands, untilUs };
}

test.each(samples)("verify names the changed services of %s, and does not fail it", async (name) => {
	const { out } = await runCli(["verify", name]);
	expect(out).toMatch(
		/(PARTLY|NOT) VERIFIED.*changed since the run: files-steward .*jobs \(version 3, .*shell \(version 5, /s,
	);
	expect(out).not.toContain("FAIL");
});

test("a branch runs again with its lab, seed and typed lines, and the new session verifies", async () => {
	const [old = ""] = samples;
	expect((await runCli(["run", "--fork", old, "--from", "5s"])).err).toContain("run --again");
	await runCli(["run", "--again", old, "--branch", "1", "--save", "again.quorate"]);
	expect(readInputs("again.quorate", 0)).toEqual(readInputs(old, 1));
	expect(readInputs(old, 1).commands).toContain('7500000 user ask laptop "cat more.txt"');
	expect((await runCli(["verify", "again.quorate"])).out).toMatch(/^PASS/);
});

test("a hand-in that was not marked before the update leaves only its answers about the run to the teacher", async () => {
	for (const path of ["marking/marks", "marking/marks.csv"]) rmSync(path, { recursive: true });
	await runCli([
		"mark",
		"marking/in",
		"--key",
		"marking/release.key.json",
		"--out",
		"marking/marks.csv",
		"--threads",
		"1",
	]);
	const [first] = parse(readFileSync("marking/marks.csv", "utf8"), { bom: true, columns: true });
	expect(first).toMatchObject({
		"terminal/save": "to mark",
		"terminal/where": "2",
		"terminal/why": "1.5",
		remarks: expect.stringMatching(/cannot be repeated, because .*the service shell/),
	});
});
