/**
 * Latency of a timeline query on the watched run, alone and beside seven other runs at full speed. Run alone: `node
 * scripts/bench/many-runs.ts`.
 */
import { withTempFolder } from "./lab-child.ts";
import { type BenchResult, printResult, rounded } from "./result.ts";
import { measure } from "./service.ts";

const others = 7;
const queries = 20;
const secondsMax = 2;

export async function benchManyRuns(): Promise<BenchResult> {
	return withTempFolder(async (folder) => {
		const {
			alone = Number.NaN,
			aloneLongest = Number.NaN,
			busy = Number.NaN,
			busyLongest = Number.NaN,
		} = (await measure(folder, { kind: "beside", others, queries }, "inline")).figures;
		return {
			name: "many-runs",
			ratios: { "a question, beside seven other runs": rounded(busy / alone), longestSeconds: rounded(busyLongest / 1_000) },
			aim: `a question about the timeline of the run that is shown takes less than ${secondsMax} s, while eight runs go on`,
			holds: busyLongest < secondsMax * 1_000,
			note: `half of the questions took less than ${Math.round(alone)} ms alone and ${Math.round(busy)} ms beside the others; the longest ${Math.round(aloneLongest)} and ${Math.round(busyLongest)} ms`,
		};
	});
}

if (import.meta.main) printResult(await benchManyRuns());
