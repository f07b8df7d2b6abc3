/** `quorate sweep` with real processes and threads. */
import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, watch, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { afterEach, beforeEach, expect, test } from "vitest";
import { CliProcess, type CliResult, quorate } from "../../support/hosts/cli-process.ts";
import { parseLastJson, type RunJson } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

let folder: TempFolder;
beforeEach(() => {
	folder = new TempFolder();
});
afterEach(() => folder.remove());

const sweep = (...args: string[]): Promise<CliResult> =>
	quorate(["sweep", ...args], { cwd: folder.path, env: { QUORATE_COMMAND: "quorate" } });
const read = (name: string): string => readFileSync(folder.file(name), "utf8");
const readRows = (name: string): Record<string, string>[] => parse(read(name), { columns: true });

test("rows have the digests of quorate run, and merged parts give the bytes of the unsplit sweep", async () => {
	const runOptions = ["--variant", "two-writers", "--until", "15s", "--at", "1s pause ann-1", "--explore-races"];
	const args = [
		"split-brain",
		"--seed",
		"4",
		"--seeds",
		"3",
		"--set",
		"tokens=checked,ignored",
		"--measure",
		"count messageSent",
		...runOptions,
	];
	const whole = await sweep(...args, "--threads", "3", "--out", "whole.csv");
	expect(whole.out).toMatch(/ignored +3 of 3 \(100%\)/);
	expect([whole.code, readdirSync(folder.path)]).toEqual([0, ["whole.csv", "whole.csv.seeds-3.jsonl"]]);
	const printedArgs = /quorate (run .*)/.exec(whole.out)?.[1]?.match(/"[^"]*"|'[^']*'|\S+/g) ?? [];
	const run = parseLastJson<RunJson>(
		await quorate([...printedArgs.map((word) => word.replaceAll(/["']/g, "")), "--json"]),
	);
	const firstFailure = readRows("whole.csv").find(({ result }) => result === "failed");
	expect(firstFailure).toMatchObject({
		seed: `${run.seed}`,
		digest: run.digest,
		events: `${run.events}`,
		"count messageSent": `${run.messages.sent}`,
	});
	for (const { id, result } of run.checks)
		expect(firstFailure?.[`check ${id}`]).toBe(result.replace("undecided", "not decided"));

	await sweep(...args, "--threads", "1", "--part", "2/2", "--out", "split.csv");
	expect(await sweep("--merge", "--out", "split.csv")).toMatchObject({
		code: 2,
		err: expect.stringContaining("Missing part: 1 of 2"),
	});
	await sweep(...args, "--threads", "1", "--part", "1/2", "--out", "split.csv");
	await sweep("--merge", "--out", "split.csv");
	expect(read("split.csv")).toBe(read("whole.csv"));

	const extended = await sweep(...args, "--seeds", "4", "--threads", "1", "--out", "split.csv");
	expect(extended).toMatchObject({ code: 0, out: expect.stringContaining("Continuing after 6 saved runs.") });
	expect(readRows("split.csv").filter(({ seed }) => seed !== "7")).toEqual(readRows("whole.csv"));
});

test.skipIf(process.platform === "win32")(
	"a sweep continues after Ctrl-C and after a kill, with each run once",
	async () => {
		const args = ["split-brain", "--seeds", "150", "--until", "8s", "--threads", "1", "--out", "runs.csv"];
		const journal = "runs.csv.progress.jsonl";
		const countLines = (): number => (existsSync(folder.file(journal)) ? read(journal).split("\n").length : 1);
		const stopAfterProgress = (signal: NodeJS.Signals): Promise<CliResult> => {
			const linesBefore = countLines();
			const cli = new CliProcess(["sweep", ...args], { cwd: folder.path });
			const watcher = watch(folder.path, () => {
				if (!cli.child.killed && countLines() > linesBefore) cli.child.kill(signal);
			});
			return cli.finished.finally(() => watcher.close());
		};
		expect(await stopAfterProgress("SIGINT")).toMatchObject({
			code: 130,
			out: expect.stringMatching(/This summary rests on \d+ of 150 runs\.\n +failed/),
			err: expect.stringContaining("give the same command again"),
		});
		expect(await stopAfterProgress("SIGKILL")).toMatchObject({
			signal: "SIGKILL",
			out: expect.stringContaining("Continuing after"),
		});
		writeFileSync(folder.file(journal), read(journal).slice(0, -20));
		expect(await sweep(...args, "--set", "guard=lease")).toMatchObject({
			code: 2,
			err: expect.stringContaining("other options"),
		});
		expect((await sweep(...args)).code).toBe(0);
		const rows = readRows("runs.csv");
		expect(rows.map(({ seed }) => Number(seed))).toEqual(Array.from({ length: 150 }, (_, index) => index + 1));
		expect(new Set(rows.map(({ digest }) => digest)).size).toBe(150);
	},
);

test("programs that hang or use all memory stop only their own node", async () => {
	await sweep("misbehaving", "--seeds", "1", "--set", "habit=loop,allocate,none", "--out", "runs.csv");
	const results = readRows("runs.csv").map((row) => [row.habit, row.result, row["check the-others-go-on"]].join(" "));
	expect(results).toEqual(["loop failed passed", "allocate failed passed", "none passed passed"]);
});

test("an existing table is kept, and a refused sweep leaves no file", async () => {
	writeFileSync(folder.file("runs.csv"), "mine");
	const results = await Promise.all([
		sweep("ping", "--out", "runs.csv"),
		sweep("front-door", "--seeds", "200000", "--set", "servers=3..9", "--out", "big.csv"),
	]);
	expect(results).toMatchObject([
		{ code: 2, err: expect.stringContaining("already exists") },
		{ code: 2, err: expect.stringContaining("1,400,000 runs") },
	]);
	expect([readdirSync(folder.path), read("runs.csv")]).toEqual([["runs.csv"], "mine"]);
});

test.skipIf(process.platform === "win32")(
	"the Slurm script adds the task's part and cores, and keeps quoted arguments",
	() => {
		const script = join(import.meta.dirname, "../../../resources/slurm/quorate-array.sh");
		const env = { ...process.env, SLURM_ARRAY_TASK_ID: "3", SLURM_CPUS_PER_TASK: "4" };
		expect(execFileSync("sh", [script, "16", "printf", "%s|", "p99 of *"], { env, encoding: "utf8" })).toBe(
			"p99 of *|--part|3/16|--threads|4|",
		);
	},
);

test("a heap that is too small to start a thread is refused", async () => {
	const { code, err } = await sweep("ping", "--memory-mb", "1");
	expect({ code, err }).toEqual({
		code: 2,
		err: expect.stringContaining("--memory-mb must be a whole number from 16"),
	});
});
