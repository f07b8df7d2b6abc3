/** Runs the command of the manual's example, and compares the page's figures with its table. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { expect, onTestFinished, test } from "vitest";
import { valueText } from "../../../src/shared/check/value-text.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const root = join(import.meta.dirname, "../../..");
const page = readFileSync(join(root, "docs/reference/election-timeouts.md"), "utf8");
const [, lab = "", seeds = "", spreads = "", measure = ""] =
	/^quorate sweep program\/(\S+) --seeds (\d+) --set "spread=(\S+)" --measure "(.*)"$/m.exec(page) ?? [];

/** For each spread: the runs without a value, the median and the longest time. */
async function sweep(...settings: readonly string[]): Promise<readonly (readonly string[])[]> {
	const folder = new TempFolder();
	onTestFinished(() => folder.remove());
	const out = folder.file("runs.csv");
	const options = [...settings.flatMap((setting) => ["--set", setting]), "--measure", measure, "--out", out];
	await runCli(["sweep", join(root, lab), "--seeds", seeds, ...options]);
	const rows: Record<string, string>[] = parse(readFileSync(out), { columns: true });
	return [...Map.groupBy(rows, (row) => row.spread).values()].map((runs) => {
		const cells = runs.map((run) => run[`${measure} (us)`]).filter((cell) => cell !== "");
		const timesUs = cells.map(Number).sort((a, b) => a - b);
		const middle = (timesUs.length - 1) / 2;
		const figuresUs = [
			(Number(timesUs[Math.floor(middle)]) + Number(timesUs[Math.ceil(middle)])) / 2,
			Math.max(...timesUs),
		];
		return [
			String(runs.length - cells.length),
			...figuresUs.map((us) => (cells.length === 0 ? "–" : valueText(us, "us"))),
		];
	});
}

/** The figures of Quorate in the table of a section. */
function tableOf(section: string): readonly (readonly string[])[] {
	const rows = section.split("\n").filter((line) => line.startsWith("| 150"));
	return rows.map((line) =>
		line
			.split("|")
			.slice(2, 5)
			.map((cell) => cell.trim()),
	);
}

const [localNetwork = "", slowLinks = ""] = page.split("## A second experiment");

test("the table beside the Raft paper's figures is what the page's command gives", async () => {
	expect(await sweep(`spread=${spreads}`)).toEqual(tableOf(localNetwork));
});

test("the table of the second experiment is what its latency gives", async () => {
	const [, latency = ""] = /`--set (latency=\w+)`/.exec(slowLinks) ?? [];
	expect(await sweep("spread=5ms,25ms,50ms", latency)).toEqual(tableOf(slowLinks));
});
