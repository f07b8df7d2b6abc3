/**
 * Adding seeds to a sweep, and summarising a stopped one. The fixture is a sweep that release 0.3.0 left unfinished.
 */
import { appendFileSync, cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { enterFolder, runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

beforeEach(() => {
	const folder = new TempFolder();
	cpSync(join(import.meta.dirname, "../../fixtures/journals-0.3.0"), folder.path, { recursive: true });
	const leaveFolder = enterFolder(folder.path);
	return () => {
		leaveFolder();
		folder.remove();
	};
});

const labArguments = ["./lab.yaml", "--set", "loss=0,0.1,0.2", "--measure", "p50 of ping", "--threads", "1"];
const sweep = (options: string) => runCli(["sweep", ...labArguments, ...options.split(" ")]);
const summarise = () => runCli(["sweep", "--summary", "--out", "runs.csv"]);
const read = (name: string): string => readFileSync(name, "utf8");

test("a stopped sweep is summarised, extended twice, and then equals a new sweep", async () => {
	const { out: summary } = await summarise();
	expect(summary).toContain("This summary rests on 4 of 9 runs. No runs yet for 1 of 3 combinations.");
	expect(summary).toMatch(/\n {2}0 +0 of 3 .*\n {2}0\.1 +\d of 1 .*\n\n/);
	expect((await sweep("--seeds 3 --out runs.csv")).err).toContain("another version of Quorate");

	await sweep("--seeds 3 --out whole.csv");
	const headerAndFourRuns = read("whole.csv.seeds-3.jsonl").split("\n").slice(0, 5);
	writeFileSync("runs.csv.progress.jsonl", `${headerAndFourRuns.join("\n")}\n`);
	expect((await sweep("--seeds 2 --out runs.csv")).err).toContain("other options");
	expect((await sweep("--seeds 4 --until 1s --out runs.csv")).err).toContain("other options");

	expect((await sweep("--seeds 4 --out runs.csv")).out).toContain("Continuing after 4 saved runs.");
	expect((await sweep("--seeds 4 --out runs.csv")).err).toContain("already exists");
	expect((await sweep("--seeds 5 --until 1s --out runs.csv")).err).toContain("already exists");
	const extended = await sweep("--seeds 6 --out runs.csv");
	const fresh = await sweep("--seeds 6 --out fresh.csv");
	expect(read("runs.csv")).toBe(read("fresh.csv"));
	expect(extended.out.replace("Continuing after 12 saved runs.\n", "")).toBe(
		fresh.out.replace("fresh.csv", "runs.csv"),
	);
	expect(fresh.out).toContain((await summarise()).out);
	expect(readdirSync(".").filter((name) => name.startsWith("runs"))).toEqual(["runs.csv", "runs.csv.seeds-6.jsonl"]);

	appendFileSync("runs.csv", "my note");
	expect((await sweep("--seeds 7 --out runs.csv")).err).toContain("already exists");
	expect((await sweep("--seeds 7 --until 1s --out runs.csv --force")).out).not.toContain("Continuing");
});

test("parts with more seeds reuse the merged runs, and give the table of a new sweep", async () => {
	for (const seeds of [3, 4]) {
		let reused = 0;
		for (const part of [1, 2]) {
			const { out } = await sweep(`--seeds ${seeds} --part ${part}/2 --out split.csv`);
			reused += Number(/Continuing after (\d+)/.exec(out)?.[1] ?? 0);
		}
		expect(reused).toBe(seeds === 3 ? 0 : 9);
		expect((await runCli(["sweep", "--merge", "--out", "split.csv"])).code).toBe(0);
	}
	await sweep("--seeds 4 --out fresh.csv");
	expect(read("split.csv")).toBe(read("fresh.csv"));
});
