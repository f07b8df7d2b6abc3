/**
 * First-run latency: from launch to the start page, and from the first click to a running lab. Also the peak memory of
 * host and browser, which must fit a 4 GB computer.
 */
import { loadavg } from "node:os";
import { withTempFolder } from "./lab-child.ts";
import { peakMb } from "./processes.ts";
import { type BenchResult, rounded } from "./result.ts";
import { startLab, withWindow } from "./window.ts";

const secondsMax = 10;
const memoryMbMax = 4_096;

export async function benchFirstRun(): Promise<BenchResult> {
	return withTempFolder(async (folder) => {
		const startedMs = performance.now();
		return withWindow(folder, async (page) => {
			await page.locator(".to-labs").waitFor();
			const shownMs = performance.now();
			await startLab(page, {});
			await page.locator(".clock", { hasText: /^0:0[1-9]/ }).waitFor();
			const startSeconds = rounded((shownMs - startedMs) / 1_000);
			const runSeconds = rounded((performance.now() - shownMs) / 1_000);
			const memoryMb = process.platform === "linux" ? peakMb() : 0;
			return {
				name: "first-run",
				metrics: {
					"seconds to the start page": startSeconds,
					"seconds from the first click to the first second of a run": runSeconds,
					memoryMb,
				},
				target: `at most ${secondsMax} seconds from the first click, with less than ${memoryMbMax} MB`,
				isTargetMet: runSeconds <= secondsMax && memoryMb < memoryMbMax,
				note: `load average ${rounded(loadavg()[0] ?? 0)}; peak memory of host and browser ${memoryMb} MB`,
			};
		});
	});
}
