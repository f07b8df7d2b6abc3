/** How time and memory grow from 100,000 visitors to a million, on fifty servers (the workload of `simulators.ts`). */
import { join } from "node:path";
import { runLab, runProgram } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";
import { frontDoorArgs } from "./simulators.ts";

const memoryGrowthMax = 1.15;

export async function benchMillion(): Promise<BenchResult> {
	const bare = await runProgram(join(import.meta.dirname, "bare-loop.ts"), []);
	const small = await runLab([...frontDoorArgs(100_000), "--executor", "inline"]);
	const large = await runLab([...frontDoorArgs(1_000_000), "--executor", "inline"]);
	const metrics = {
		inlineCpuOverBareLoop: rounded(large.cpuMs / bare.cpuMs),
		cpuTenfoldVisitors: rounded(large.cpuMs / small.cpuMs),
		memoryTenfoldVisitors: rounded(large.peakBytes / small.peakBytes),
		peakMb: Math.round(large.peakBytes / 1e6),
	};
	return {
		name: "million",
		metrics,
		target: "peak memory within 15 % of that of 100,000 visitors",
		isTargetMet: metrics.memoryTenfoldVisitors < memoryGrowthMax,
		note: `a million visitors took ${rounded(large.wallMs / 1_000)} s inline`,
	};
}
