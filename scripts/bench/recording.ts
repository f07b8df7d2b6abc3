/** Overhead of recording at detail `full`. */
import { statSync } from "node:fs";
import { join } from "node:path";
import { runLab, withTempFolder } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";

const args = [
	"front-door",
	"--executor",
	"inline",
	"--set",
	"servers=20",
	"--set",
	"ratePerSecond=2000",
	"--until",
	"40s",
];

export function benchRecording(): Promise<BenchResult> {
	return withTempFolder(async (folder) => {
		const path = join(folder, "run.quorate");
		const unrecorded = await runLab(args);
		const recorded = await runLab([...args, "--save", path, "--detail", "full"]);
		if (unrecorded.digest !== recorded.digest) throw new Error("recording changed the run");
		const slowdown = recorded.wallMs / unrecorded.wallMs;
		return {
			name: "recording",
			metrics: { recordedOverUnrecorded: rounded(slowdown) },
			target: "slower by under 25 % at detail full",
			isTargetMet: slowdown < 1.25,
			note: `${Math.round(unrecorded.wallMs)} and ${Math.round(recorded.wallMs)} ms, ${Math.round(statSync(path).size / 1e6)} MB of ${unrecorded.events} events`,
		};
	});
}
