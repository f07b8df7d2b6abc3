/** Wall time of the lab `fifty-servers` under each executor, including the start of threads. */
import { type LabCost, runLab } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";

const runWith = (executor: string): Promise<LabCost> => runLab(["fifty-servers", "--executor", executor]);

export async function benchExecutors(): Promise<BenchResult> {
	const inline = await runWith("inline");
	const threads = await runWith("threads");
	if (threads.digest !== inline.digest) throw new Error("the executor changed the run");
	const metrics = {
		threadsOverInline: rounded(threads.wallMs / inline.wallMs),
		inlineSeconds: rounded(inline.wallMs / 1_000),
		threadsPeakMb: Math.round(threads.peakBytes / 1e6),
	};
	return {
		name: "executors",
		metrics,
		target: "none: own-threads checks that labs of up to 20 nodes keep their threads",
		isTargetMet: true,
		note: `${inline.events} events`,
	};
}
