/**
 * Checks the window for memory leaks during a ten-minute run of fifty nodes: heap after garbage collection, resident
 * memory of the renderer, DOM nodes and listeners. Runs only when named: `npm run bench -- window-memory`.
 */
import { readFileSync } from "node:fs";
import type { CDPSession, Page } from "playwright-core";
import { withTempFolder } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";
import { startLab, withWindow } from "./window.ts";

const minutes = 10;
const sampleCount = 40;
/** Simulated duration of the lab. */
const labSeconds = 20;
const growthMax = 1.1;
const pageBytes = 4_096;

interface Sample {
	readonly heapMb: number;
	/** Null on systems without /proc. */
	readonly processMb: number | null;
	/** DOM nodes. */
	readonly nodes: number;
	readonly listeners: number;
}

/** Pid of the renderer process that hosts the page. */
async function rendererPid(page: Page): Promise<number | null> {
	const browser = page.context().browser();
	if (browser === null) return null;
	const session = await browser.newBrowserCDPSession();
	const { processInfo } = await session.send("SystemInfo.getProcessInfo");
	// The renderer with the most CPU time is the one that draws.
	const [busiest] = processInfo.filter(({ type }) => type === "renderer").sort((a, b) => b.cpuTime - a.cpuTime);
	return busiest?.id ?? null;
}

function residentMb(pid: number | null): number | null {
	if (pid === null) return null;
	try {
		return rounded((Number(readFileSync(`/proc/${pid}/statm`, "utf8").split(" ")[1]) * pageBytes) / 1e6);
	} catch {
		return null; // no /proc: only the heap is reported
	}
}

async function takeSample(devtools: CDPSession, pid: number | null): Promise<Sample> {
	await devtools.send("HeapProfiler.collectGarbage");
	const { usedSize } = await devtools.send("Runtime.getHeapUsage");
	const { nodes, jsEventListeners } = await devtools.send("Memory.getDOMCounters");
	return { heapMb: rounded(usedSize / 1e6), processMb: residentMb(pid), nodes, listeners: jsEventListeners };
}

const mean = (values: readonly number[]): number =>
	values.reduce((sum, value) => sum + value, 0) / Math.max(1, values.length);
/** Mean of the last quarter divided by that of the second; the first is warm-up. */
const growthRatio = (values: readonly number[]): number =>
	rounded(
		mean(values.slice(-Math.floor(values.length / 4))) /
			mean(values.slice(Math.floor(values.length / 4), Math.floor(values.length / 2))),
	);

export async function benchWindowMemory(): Promise<BenchResult> {
	return withTempFolder(async (folder) => {
		return withWindow(folder, async (page) => {
			await startLab(page, { "Web servers": "48" });
			// Slow the run down to last the whole measurement. State updates arrive at the same rate at any speed.
			const slowDownSteps = Math.ceil(Math.log2((minutes * 60) / labSeconds)) + 1;
			for (let step = 0; step < slowDownSteps; step++) await page.keyboard.press("<");
			const devtools = await page.context().newCDPSession(page);
			const pid = await rendererPid(page);
			const measurements: Sample[] = [];
			for (let sample = 0; sample < sampleCount; sample++) {
				await page.waitForTimeout((minutes * 60_000) / sampleCount);
				measurements.push(await takeSample(devtools, pid));
			}
			const heapGrowth = growthRatio(measurements.map(({ heapMb }) => heapMb));
			const residentGrowth = growthRatio(measurements.map(({ processMb }) => processMb ?? 1));
			const stride = Math.ceil(sampleCount / 10);
			const reportedSamples = measurements.filter((_, i) => (i + 1) % stride === 0);
			return {
				name: "window-memory",
				metrics: {
					"heap, the last quarter over the second": heapGrowth,
					"process, the last quarter over the second": residentGrowth,
				},
				target: `flat over ${minutes} minutes: the last quarter within 10 % of the second`,
				isTargetMet: heapGrowth < growthMax && residentGrowth < growthMax,
				note: [
					`heap after garbage collection, at ten evenly spaced times: ${reportedSamples.map(({ heapMb }) => heapMb).join(", ")} MB`,
					`process: ${reportedSamples.map(({ processMb }) => processMb ?? "?").join(", ")} MB`,
					`elements: ${reportedSamples.map(({ nodes }) => nodes).join(", ")}`,
					`listeners: ${reportedSamples.map(({ listeners }) => listeners).join(", ")}`,
				].join("; "),
			};
		});
	});
}
