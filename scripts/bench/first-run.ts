/**
 * First-run latency: from launch to the start page, and from the first click to a running lab. Also the peak memory of
 * host and browser, which must fit a 4 GB computer.
 */
import { readdirSync, readFileSync } from "node:fs";
import { loadavg } from "node:os";
import { withTempFolder } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";
import { startLab, withWindow } from "./window.ts";

const secondsMax = 10;
const memoryMbMax = 4_096;

/** Sum of the peak resident memory of all descendant processes. Shared pages count once per process. */
export function peakMb(): number {
	const statuses = readdirSync("/proc").flatMap((name) => {
		if (!/^\d+$/.test(name)) return [];
		try {
			const text = readFileSync(`/proc/${name}/status`, "utf8");
			const readField = (field: string): number => Number(new RegExp(`^${field}:\\s+(\\d+)`, "m").exec(text)?.[1] ?? 0);
			return [{ id: Number(name), parent: readField("PPid"), peakKb: readField("VmHWM") }];
		} catch {
			return []; // the process has just exited
		}
	});
	const descendantsKb = (parent: number): number =>
		statuses
			.filter((status) => status.parent === parent)
			.reduce((sum, { id, peakKb }) => sum + peakKb + descendantsKb(id), 0);
	return rounded(descendantsKb(process.pid) / 1_024);
}

export async function benchFirstRun(): Promise<BenchResult> {
	return withTempFolder(async (folder) => {
		const startedMs = performance.now();
		return withWindow(folder, async (page) => {
			await page.locator(".to-labs").waitFor();
			const shownMs = performance.now();
			await startLab(page, {});
			await page.locator(".clock", { hasText: /00:0[1-9]/ }).waitFor();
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
