/** Compares a part that can only measure its own checkout, by running the baseline's copy of that part. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { BenchOptions } from "./baseline.ts";
import { withTempFolder } from "./lab-child.ts";
import type { BenchResult, BenchSummary } from "./result.ts";

const unknownPartExitCode = 2;

/** @returns no metrics if there is no baseline, or it lacks the part */
export async function measureInBaseline(
	part: string,
	{ baseline, labs = [] }: BenchOptions,
): Promise<BenchResult["metrics"]> {
	if (baseline === null) return {};
	return withTempFolder(async (folder) => {
		const out = join(folder, "bench.json");
		const args = ["--runs", "1", "--out", out, ...labs.flatMap((lab) => ["--lab", lab]), part];
		const { status, stderr } = spawnSync(process.execPath, [join(baseline, "scripts", "bench", "run.ts"), ...args], {
			cwd: baseline,
			encoding: "utf8",
		});
		if (status === unknownPartExitCode) return {};
		if (status !== 0) throw new Error(`${part} failed in the baseline: ${stderr}`);
		const { results } = JSON.parse(readFileSync(out, "utf8")) as { results: readonly BenchSummary[] };
		const metrics = results.flatMap((result) => Object.entries(result.metrics));
		return Object.fromEntries(metrics.map(([name, { median }]) => [`${name}, in the baseline`, median]));
	});
}
