/** The cost of a lab that plays in the window with one thread per node, and whether small labs keep their threads. */
import type { Page } from "playwright-core";
import { describeLabs } from "../../src/main/catalog/lab-catalog.ts";
import { labPlan } from "../../test/support/runs/lab-run.ts";
import { type BenchOptions, compareWithBaseline, type Measurements } from "./baseline.ts";
import { withTempFolder } from "./lab-child.ts";
import { chooseAndStart, endRun } from "./lab-start.ts";
import { descendantProcesses } from "./processes.ts";
import { readClock } from "./real-time.ts";
import type { BenchResult } from "./result.ts";
import { frameMsMax, measureFrames, withWindow } from "./window.ts";

const measuredSeconds = { from: 2, to: 16 };
const nodesMax = 22;
const pollMs = 500;

export async function waitForClock(page: Page, seconds: number): Promise<number> {
	for (;;) {
		const reading = await readClock(page);
		if (reading.seconds >= seconds) return reading.seconds;
		await page.waitForTimeout(pollMs);
	}
}

function readCpuMs(hostId: number): { readonly host: number; readonly browser: number } {
	const cpuMs = { host: 0, browser: 0 };
	for (const usage of descendantProcesses()) cpuMs[usage.id === hostId ? "host" : "browser"] += usage.cpuMs;
	return cpuMs;
}

/** CPU time per simulated second. The executor is fixed, because a fallback would hide the cost of the threads. */
function measureCpu(checkout: string): Promise<Measurements> {
	const work = async (page: Page, hostId: number): Promise<Measurements> => {
		await chooseAndStart(page, "front-door");
		const fromSeconds = await waitForClock(page, measuredSeconds.from);
		const start = readCpuMs(hostId);
		const seconds = (await waitForClock(page, measuredSeconds.to)) - fromSeconds;
		const end = readCpuMs(hostId);
		return {
			windowCpuMs: (end.browser - start.browser) / seconds,
			threadsCpuMs: (end.host - start.host) / seconds,
		};
	};
	return withTempFolder((library) => withWindow(library, work, { checkout, args: ["--executor", "threads"] }));
}

export function benchPlaying(options: BenchOptions): Promise<BenchResult> {
	return compareWithBaseline({ name: "playing", measure: measureCpu }, options);
}

/** Plays every small lab to its end. */
export function benchOwnThreads({ labs: only }: BenchOptions): Promise<BenchResult> {
	const labs = describeLabs().labs.filter(
		({ id }) => (only?.includes(id) ?? true) && labPlan(id).nodes.length <= nodesMax,
	);
	const work = async (page: Page): Promise<BenchResult> => {
		const metrics: { [name: string]: number } = {};
		const fallbacks: string[] = [];
		for (const { id } of labs) {
			await chooseAndStart(page, id);
			const { p95Ms } = await measureFrames(page, async () => {
				const ended = page.locator(".lab").getByText("Ended", { exact: true });
				while ((await ended.count()) === 0) await page.waitForTimeout(4 * pollMs);
			});
			metrics[`${id}: frame p95 ms`] = p95Ms;
			if ((await page.locator(".run-threads.is-shared").count()) > 0) fallbacks.push(id);
			await endRun(page);
		}
		return {
			name: "own-threads",
			metrics: { ...metrics, labs: labs.length, fallbacks: fallbacks.length },
			target: `one thread per node to the end, p95 of frames under ${frameMsMax} ms`,
			isTargetMet: fallbacks.length === 0 && Object.values(metrics).every((ms) => ms < frameMsMax),
			note: `on one thread: ${fallbacks.join(", ") || "none"}`,
		};
	};
	return withTempFolder((library) => withWindow(library, work));
}
