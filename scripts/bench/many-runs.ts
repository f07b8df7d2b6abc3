/**
 * Latency of a timeline query on the watched run, alone and beside seven other runs at full speed.
 */
import { withTempFolder } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";
import { measure } from "./service.ts";

const otherRunCount = 7;
const queryCount = 20;
const secondsMax = 2;

export async function benchManyRuns(): Promise<BenchResult> {
	return withTempFolder(async (folder) => {
		const {
			aloneMedianMs = Number.NaN,
			aloneMaxMs = Number.NaN,
			contendedMedianMs = Number.NaN,
			contendedMaxMs = Number.NaN,
		} = (await measure(folder, { kind: "contended", otherRunCount, queryCount }, "inline")).clientMetrics;
		return {
			name: "many-runs",
			metrics: {
				"query latency, beside seven other runs over alone": rounded(contendedMedianMs / aloneMedianMs),
				longestSeconds: rounded(contendedMaxMs / 1_000),
			},
			target: `a timeline query on the watched run takes less than ${secondsMax} s, with eight runs executing`,
			isTargetMet: contendedMaxMs < secondsMax * 1_000,
			note: `median latency ${Math.round(aloneMedianMs)} ms alone and ${Math.round(contendedMedianMs)} ms beside the others; maximum ${Math.round(aloneMaxMs)} and ${Math.round(contendedMaxMs)} ms`,
		};
	});
}
