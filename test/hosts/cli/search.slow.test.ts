/** `quorate search` as a process: its output, the command that it prints, its files, and parts. */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { type CliResult, quorate } from "../../support/hosts/cli-process.ts";
import { parseLastJson, type RunJson } from "../../support/hosts/command-line.ts";
import { labText } from "../../support/runs/lab-run.ts";
import { TempFolder } from "../../support/temp-folder.ts";

interface SearchJson {
	readonly command: string;
	readonly failure: { readonly check: string; readonly digest: string; readonly isAddedInvariant: boolean };
}

const folder = new TempFolder();
afterAll(() => folder.remove());

const cli = (...args: readonly string[]): Promise<CliResult> =>
	quorate(args, { cwd: folder.path, env: { QUORATE_COMMAND: "quorate" } });
const pair = [
	"search",
	"split-brain",
	"--no-scenario",
	"--set",
	"tokens=ignored",
	"--until",
	"9s",
	"--check",
	"one-writer",
	"--seeds",
	"40",
];

function expectRepeated({ command, failure }: SearchJson): void {
	const env = { ...process.env, NODE: process.execPath, CLI: join(import.meta.dirname, "../../../out/main/cli.js") };
	const { status, stdout } = spawnSync("sh", ["-c", `quorate() { "$NODE" "$CLI" "$@"; }; ${command} --json`], {
		cwd: folder.path,
		env,
		encoding: "utf8",
	});
	const run = JSON.parse(stdout) as RunJson;
	expect([status, run.digest]).toEqual([1, failure.digest]);
	expect(run.checks.find(({ id }) => id === failure.check)?.result).toBe("failed");
}

test("the printed command and the saved session repeat the failure, and merged parts give the same result", async () => {
	const whole = await cli(...pair, "--save", "found.quorate", "--out", "whole.json", "--threads", "2");
	const result = JSON.parse(readFileSync(folder.file("whole.json"), "utf8")) as SearchJson;
	expect(whole.code).toBe(1);
	expect(whole.out).toMatch(/fails with 1 fault\.\n {2}failed {4}one-writer: /);
	expect(whole.out).toContain(result.command);
	expect(existsSync(folder.file("whole.json.progress.jsonl"))).toBe(false);
	expectRepeated(result);
	expect(await cli("verify", "found.quorate")).toMatchObject({
		code: 0,
		out: expect.stringContaining(result.failure.digest),
	});
	expect(parseLastJson<RunJson>(await cli("run", "--again", "found.quorate", "--json")).digest).toBe(
		result.failure.digest,
	);
	expect(await cli(...pair, "--save", "found.quorate")).toMatchObject({
		code: 2,
		out: "",
		err: expect.stringContaining("already exists"),
	});

	const inParts = [...pair, "--out", "parts.json", "--threads", "1"];
	await cli(...inParts, "--part", "2/2");
	expect(await cli(...inParts, "--merge")).toMatchObject({
		code: 2,
		err: expect.stringContaining("Missing part: 1 of 2"),
	});
	await cli(...inParts, "--part", "1/2");
	expect(parseLastJson(await cli(...inParts, "--merge", "--json"))).toEqual({ ...result, saved: null });
});

test("the command for an invariant that the lab does not check adds it to the run", async () => {
	writeFileSync(folder.file("Ada's lab.yaml"), labText("elections").split("\nchecks:")[0] ?? "");
	const result = parseLastJson<SearchJson>(
		await cli("search", "Ada's lab.yaml", "--faults", "partition", "--threads", "1", "--json"),
	);
	expect(result.failure.isAddedInvariant).toBe(true);
	expectRepeated(result);
});

test("without a failure, it exits with 0, says what it tried, and saves nothing", async () => {
	const { code, out } = await cli(
		"search",
		"elections",
		"--check",
		"one-leader-a-round",
		"--seeds",
		"4",
		"--threads",
		"1",
		"--save",
		"none.quorate",
	);
	expect(code).toBe(0);
	expect(out).toMatch(/No failure found\.[\s\S]*4 seeds in \d+ runs[\s\S]*crash \d+\nThis is no proof/);
	expect(existsSync(folder.file("none.quorate"))).toBe(false);
});
