/** The time and memory of exporting the timeline of a session with about a million events. */
import { join } from "node:path";
import { type BenchOptions, cliOf, compareWithBaseline, type Measurements } from "./baseline.ts";
import { runLab, runProgram, withTempFolder } from "./lab-child.ts";
import type { BenchResult } from "./result.ts";

const defaultLab = "fifty-servers";
/** Earlier versions only counted the events of such a session, and read no states. */
const ratioMax = 1.5;

/** Each version exports a session that it has recorded itself. */
function measureExport(checkout: string, lab: string): Promise<Measurements> {
	return withTempFolder(async (folder) => {
		const session = join(folder, "run.quorate");
		await runLab([lab, "--seed", "1", "--executor", "inline", "--save", session], { checkout });
		const args = ["export", session, "--format", "svg-timeline", "--out", join(folder, "timeline.svg")];
		const startedMs = performance.now();
		const { code, cpuMs, peakBytes } = await runProgram(cliOf(checkout), args);
		if (code !== 0) throw new Error(`quorate export ended with ${code} in ${checkout}`);
		return { wallMs: performance.now() - startedMs, cpuMs, peakMb: peakBytes / 1e6 };
	});
}

export function benchTimelineExport(options: BenchOptions): Promise<BenchResult> {
	const measure = (checkout: string): Promise<Measurements> => measureExport(checkout, options.labs?.[0] ?? defaultLab);
	return compareWithBaseline({ name: "timeline-export", measure, ratioMax }, options);
}
