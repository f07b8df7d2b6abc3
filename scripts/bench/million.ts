/**
 * A million visitors on fifty servers (the workload of `simulators.ts`). Compares the inline, groups and threads executors, and how
 * time and memory grow from 100,000 visitors at the same rate. Run alone: `node scripts/bench/million.ts`.
 */
import { join } from "node:path";
import { runLab, runProgram } from "./lab-child.ts";
import { type BenchResult, median, printResult, rounded } from "./result.ts";
import { frontDoorArgs } from "./simulators.ts";

const memoryGrowthMax = 1.15;
const groupsRatioMax = 1.3;
const smallArgs = frontDoorArgs(100_000);
const largeArgs = frontDoorArgs(1_000_000);

export async function benchMillion(): Promise<BenchResult> {
	const bareMs: number[] = [];
	const small = { inline: [] as number[], groups: [] as number[], threads: [] as number[] };
	const peaks = { small: [] as number[], large: [] as number[] };
	const large = { wallMs: [] as number[], cpuMs: [] as number[], smallCpuMs: [] as number[] };
	const digests = new Set<string>();
	for (let round = 0; round < 3; round++) {
		bareMs.push((await runProgram(join(import.meta.dirname, "bare-loop.ts"), [])).cpuMs);
		const inline = await runLab([...smallArgs, "--executor", "inline"]);
		const groups = await runLab([...smallArgs, "--executor", "groups"]);
		const threads = await runLab([...smallArgs, "--executor", "threads"]);
		const million = await runLab([...largeArgs, "--executor", "inline"]);
		small.inline.push(inline.wallMs);
		small.groups.push(groups.wallMs);
		small.threads.push(threads.wallMs);
		peaks.small.push(inline.peakBytes);
		peaks.large.push(million.peakBytes);
		large.wallMs.push(million.wallMs);
		large.cpuMs.push(million.cpuMs);
		large.smallCpuMs.push(inline.cpuMs);
		digests.add(inline.digest).add(groups.digest).add(threads.digest);
	}
	const metrics = {
		inlineCpuOverBareLoop: rounded(median(large.cpuMs) / median(bareMs)),
		groupsOverInline: rounded(median(small.groups) / median(small.inline)),
		threadsOverInline: rounded(median(small.threads) / median(small.inline)),
		cpuTenfoldVisitors: rounded(median(large.cpuMs) / median(large.smallCpuMs)),
		memoryTenfoldVisitors: rounded(median(peaks.large) / median(peaks.small)),
	};
	return {
		name: "million",
		metrics,
		target: "peak memory within 15 % of that of 100,000 visitors; groups take at most 1.3 of the inline time",
		isTargetMet: metrics.memoryTenfoldVisitors < memoryGrowthMax && metrics.groupsOverInline <= groupsRatioMax && digests.size === 1,
		note: [
			`medians: a million inline ${rounded(median(large.wallMs) / 1_000)} s and ${Math.round(median(peaks.large) / 1e6)} MB`,
			`100,000: inline ${rounded(median(small.inline) / 1_000)} s, threads ${rounded(median(small.threads) / 1_000)} s`,
			`digests ${digests.size === 1 ? "equal" : "DIFFER"}`,
		].join("; "),
	};
}

if (import.meta.main) printResult(await benchMillion());
