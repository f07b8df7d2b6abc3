/**
 * Sweeps `split-brain` through the CLI: against a shell loop over `quorate run`, on one core against two, and with ten times the runs
 * to see whether memory grows. Needs Linux with two cores.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { runProgram } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";

const cli = join(import.meta.dirname, "..", "..", "out", "main", "cli.js");
const lab = "split-brain";
const targets = { overLoop: 20, overOneCore: 1.7, growthMax: 1.15 };
/** Each process of the loop does the same work, so a sample predicts the whole loop, which would take minutes. */
const loopSampleMax = 20;

interface SweepCost {
	readonly seconds: number;
	readonly peakBytes: number;
	readonly table: string;
}

async function timeSweep(out: string, { runs, cores }: { readonly runs: number; readonly cores: 1 | 2 }): Promise<SweepCost> {
	const startMs = performance.now();
	const args = ["sweep", lab, "--seeds", String(runs), "--threads", String(cores), "--out", out, "--force"];
	const { code, lastLine, peakBytes } = await runProgram(cli, args, { isOnOneCore: cores === 1 });
	const seconds = (performance.now() - startMs) / 1_000;
	if (code !== 0) throw new Error(`the sweep ended with ${code}: ${lastLine}`);
	return { seconds, peakBytes, table: readFileSync(out, "utf8") };
}

/** Calls the built CLI directly, without npm or the launcher, which is the fastest loop that a user can write. */
function timeLoop(runs: number): { readonly seconds: number; readonly digests: readonly string[] } {
	const startMs = performance.now();
	const loop = `for seed in $(seq ${runs}); do "$0" "$1" run ${lab} --seed $seed --json; done; true`;
	const lines = execFileSync("sh", ["-c", loop, process.execPath, cli], { encoding: "utf8" }).trimEnd().split("\n");
	return { seconds: (performance.now() - startMs) / 1_000, digests: lines.map((line) => (JSON.parse(line) as { digest: string }).digest) };
}

export async function benchSweep(runs = 1_000): Promise<BenchResult> {
	const folder = mkdtempSync(join(tmpdir(), "quorate-sweep-"));
	try {
		const out = join(folder, "runs.csv");
		const sample = Math.min(runs, loopSampleMax);
		const loop = timeLoop(sample);
		const oneCore = await timeSweep(out, { runs, cores: 1 });
		const twoCores = await timeSweep(out, { runs, cores: 2 });
		const large = await timeSweep(out, { runs: runs * 10, cores: 2 });
		if (![oneCore, twoCores].every(({ table }) => large.table.startsWith(table))) throw new Error("the tables of the sweeps differ");
		if (loop.digests.length !== sample || !loop.digests.every((digest) => large.table.includes(digest))) throw new Error("the loop has other digests");
		const [oneSeconds, twoSeconds] = [oneCore.seconds, twoCores.seconds];
		const loopSeconds = (loop.seconds / sample) * runs;
		const { peakBytes } = twoCores;
		const [overLoop, overOneCore, growth] = [loopSeconds / twoSeconds, oneSeconds / twoSeconds, large.peakBytes / peakBytes];
		return {
			name: "sweep",
			metrics: {
				"speed over a shell loop": rounded(overLoop),
				"speed on two cores over one": rounded(overOneCore),
				[`memory for ${runs * 10} over ${runs} runs`]: rounded(growth),
			},
			target: `at least ${targets.overLoop} times a shell loop, ${targets.overOneCore} times one core, and flat memory (at most ${targets.growthMax})`,
			isTargetMet: overLoop >= targets.overLoop && overOneCore >= targets.overOneCore && growth <= targets.growthMax,
			note: [
				`${runs} runs of ${lab}: ${rounded(twoSeconds)} s and ${Math.round(peakBytes / 1e6)} MB with two threads on ${availableParallelism()} cores`,
				`${rounded(oneSeconds)} s pinned to one core`,
				`the loop ${Math.round(loopSeconds)} s, extrapolated from ${sample} runs`,
				`${runs * 10} runs: ${rounded(large.seconds)} s, ${Math.round(large.peakBytes / 1e6)} MB`,
			].join("; "),
		};
	} finally {
		rmSync(folder, { recursive: true, force: true });
	}
}
