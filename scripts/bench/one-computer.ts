/** Whether 500 machines with 400 tasks play in real time, and how their cost compares with that of 50 machines. */
import type { Page } from "playwright-core";
import { WindowDriver } from "../../test/browser/e2e/window-driver.ts";
import { runLab, withTempFolder } from "./lab-child.ts";
import { waitForClock } from "./playing.ts";
import { paceRatioMin, readClock } from "./real-time.ts";
import { type BenchResult, rounded } from "./result.ts";
import { frameMsMax, measureFrames, withWindow } from "./window.ts";

const lab = "one-computer-500";
/** In the scenario, the 400 tasks run throughout this time, and a rack crashes. */
const busySeconds = { from: 12, to: 22 };
const cpuRatioMax = 10;

/** The difference between two runs leaves out the start of the process and of the cluster. */
async function measureCpuMsPerSecond(machinesEach: number): Promise<number> {
	const runUntil = (seconds: number) =>
		runLab([lab, "--set", `machinesEach=${machinesEach}`, "--executor", "inline", "--until", `${seconds}s`]);
	const before = await runUntil(busySeconds.from);
	const after = await runUntil(busySeconds.to);
	return (after.cpuMs - before.cpuMs) / (busySeconds.to - busySeconds.from);
}

async function measureWindow(page: Page): Promise<{ readonly pace: number; readonly frameP95Ms: number }> {
	await new WindowDriver(page).start(lab, "Start");
	await waitForClock(page, busySeconds.from);
	let pace = 0;
	const { p95Ms } = await measureFrames(page, async () => {
		const start = await readClock(page);
		await waitForClock(page, busySeconds.to);
		const end = await readClock(page);
		pace = rounded(((end.seconds - start.seconds) * 1_000) / (end.wallMs - start.wallMs));
	});
	return { pace, frameP95Ms: p95Ms };
}

export async function benchOneComputer(): Promise<BenchResult> {
	const smallMs = await measureCpuMsPerSecond(5);
	const largeMs = await measureCpuMsPerSecond(50);
	const { pace, frameP95Ms } = await withTempFolder((library) => withWindow(library, measureWindow));
	const cpuRatio = rounded(largeMs / smallMs);
	return {
		name: "one-computer",
		metrics: { pace, frameP95Ms, cpuRatio },
		target: `1× in the window, p95 of frames under ${frameMsMax} ms, at most ${cpuRatioMax} times the CPU of 50 machines`,
		isTargetMet: pace >= paceRatioMin && frameP95Ms < frameMsMax && cpuRatio <= cpuRatioMax,
		note: `CPU per simulated second: ${Math.round(largeMs)} ms for 500 machines, ${Math.round(smallMs)} ms for 50`,
	};
}
