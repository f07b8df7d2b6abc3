/** Five simulated minutes of free play: the time of an Undo beside that of an inline run, and the growth of memory. */
import { join } from "node:path";
import type { BenchOptions } from "./baseline.ts";
import type { FreePlayCost } from "./free-play-child.ts";
import { runLab, runProgram } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";

const memoryRatioMax = 1.15;
const child = join(import.meta.dirname, "free-play-child.ts");

export async function benchFreePlay({ labs = ["leader-election", "front-door"] }: BenchOptions): Promise<BenchResult> {
	const metrics: { [name: string]: number } = {};
	const notes: string[] = [];
	let isTargetMet = true;
	for (const lab of labs) {
		const { code, lastLine } = await runProgram(child, [lab]);
		if (code !== 0) throw new Error(`free play of ${lab} ended with ${code}`);
		const { undoMs, earlyBytes, lateBytes, executor } = JSON.parse(lastLine) as FreePlayCost;
		// Its time is that of the simulation alone, without the start of the process.
		const inline = await runLab([lab, "--free-play", "--until", "5min", "--seed", "7", "--executor", "inline"]);
		metrics[`${lab} undo`] = rounded(undoMs / inline.wallMs);
		metrics[`${lab} memory`] = rounded(lateBytes / earlyBytes);
		isTargetMet &&= lateBytes <= earlyBytes * memoryRatioMax;
		const memory = `${Math.round(earlyBytes / 1e6)} to ${Math.round(lateBytes / 1e6)} MB with ${executor}`;
		notes.push(
			`${lab}: Undo ${Math.round(undoMs)} ms, inline ${Math.round(inline.wallMs)} ms, ${inline.events} events, ${memory}`,
		);
	}
	return {
		name: "free-play",
		metrics,
		target: `at most ${memoryRatioMax} times the memory after one minute`,
		isTargetMet,
		note: notes.join("; "),
	};
}
