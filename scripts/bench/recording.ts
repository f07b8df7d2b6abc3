/** Overhead of recording at detail `full`, measured in interleaved pairs of runs. Run alone: `node scripts/bench/recording.ts`. */
import { statSync } from "node:fs";
import { join } from "node:path";
import { runLab, withTempFolder } from "./lab-child.ts";
import { type BenchResult, median, printResult, rounded } from "./result.ts";

const pairCount = 5;

export async function benchRecording(): Promise<BenchResult> {
	const args = ["front-door", "--executor", "inline", "--set", "servers=20", "--set", "ratePerSecond=2000", "--until", "40s"];
	const slowdowns: number[] = [];
	const notes: string[] = [];
	await withTempFolder(async (folder) => {
		for (let pair = 0; pair < pairCount; pair++) {
			const path = join(folder, `run-${pair}.quorate`);
			const unrecorded = await runLab(args);
			const recorded = await runLab([...args, "--save", path, "--detail", "full"]);
			if (unrecorded.digest !== recorded.digest) throw new Error("recording changed the run");
			slowdowns.push(recorded.wallMs / unrecorded.wallMs);
			notes.push(
				`${Math.round(unrecorded.wallMs)} and ${Math.round(recorded.wallMs)} ms, ${Math.round(statSync(path).size / 1e6)} MB of ${unrecorded.events} events`,
			);
		}
	});
	const slowdown = median(slowdowns);
	return {
		name: "recording",
		metrics: { recordedOverUnrecorded: rounded(slowdown) },
		target: "slower by under 25 % at detail full",
		isTargetMet: slowdown < 1.25,
		note: notes.join("; "),
	};
}

if (import.meta.main) printResult(await benchRecording());
