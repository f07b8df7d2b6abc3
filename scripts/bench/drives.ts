/**
 * Simulates one year of 10,000 drives inline, with all repair traffic on the simulated network: triple replication, a
 * 6+3 erasure code, and copysets.
 */
import { runLab } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";

const secondsMax = 60;
const configurations: readonly (readonly [name: string, settings: readonly string[]])[] = [
	["3 copies", []],
	["6+3", ["copies=6+3"]],
	["3 copies, copysets", ["placement=copysets"]],
	["3 copies, 100 units per drive", ["unitsPerDrive=100"]],
];

export async function benchDrives(): Promise<BenchResult> {
	const costs: { name: string; wallMs: number; cpuMs: number; events: number; peakBytes: number }[] = [];
	for (const [name, settings] of configurations) {
		const args = [
			"ten-thousand-drives",
			"--executor",
			"inline",
			"--detail",
			"summary",
			...settings.flatMap((setting) => ["--set", setting]),
		];
		costs.push({ name, ...(await runLab(args)) });
	}
	return {
		name: "drives",
		metrics: Object.fromEntries(costs.map(({ name, cpuMs }) => [`${name}: CPU seconds`, rounded(cpuMs / 1_000)])),
		target: `one simulated year of 10,000 drives in under ${secondsMax} s on one core`,
		isTargetMet: costs.every(({ cpuMs }) => cpuMs < secondsMax * 1_000),
		note: costs
			.map(
				({ name, wallMs, cpuMs, events, peakBytes }) =>
					`${name}: ${rounded(cpuMs / 1_000)} s CPU, ${rounded(wallMs / 1_000)} s wall, ${events} events, ${Math.round(peakBytes / 1e6)} MB`,
			)
			.join("; "),
	};
}
