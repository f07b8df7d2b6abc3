/**
 * Whether labs hold their default speed in the window, with smooth frames. Host and browser share the computer's cores.
 */
import type { Page } from "playwright-core";
import { describeLabs } from "../../src/main/catalog/lab-catalog.ts";
import { initialSpeed } from "../../src/renderer/maths/speed-scale.ts";
import type { LabDescription } from "../../src/shared/lab/describe.ts";
import { WindowDriver } from "../../test/browser/e2e/window-driver.ts";
import { withTempFolder } from "./lab-child.ts";
import { endRun } from "./lab-start.ts";
import { peakMb } from "./processes.ts";
import { type BenchResult, rounded } from "./result.ts";
import { frameMsMax, measureFrames, withWindow } from "./window.ts";

/** The labs with the most events per second. */
export const busiestLabs = ["fifty-servers", "slowest-answer", "movie-night", "front-door"] as const;
/** Time for threads to start, and for a switch of the executor. */
const settleMs = 3_000;
const measureMs = 4_000;
export const paceRatioMin = 0.95;
const memoryMbMax = 4_096;

/** The simulation time on the page's clock, and the wall time of the reading. */
export async function readClock(page: Page): Promise<{ readonly seconds: number; readonly wallMs: number }> {
	const [, days = "0", time = ""] =
		/^(?:(\d+) d )?([\d:]+(?:\.\d{3})?)/.exec((await page.locator(".clock").getAttribute("title")) ?? "") ?? [];
	return {
		seconds: Number(days) * 86_400 + time.split(":").reduce((sum, part) => sum * 60 + Number(part), 0),
		wallMs: performance.now(),
	};
}

/** `paceRatio` is 1 at the default speed, and null for a lab that runs unpaced or ends during the measurement. */
export async function measureLab(
	page: Page,
	{ id, durationUs }: LabDescription,
): Promise<{ paceRatio: number | null; frameP95Ms: number; isFallback: boolean }> {
	await new WindowDriver(page).start(id, "Start");
	await page.waitForTimeout(settleMs);
	const speed = initialSpeed(durationUs);
	let paceRatio: number | null = null;
	const { p95Ms } = await measureFrames(page, async () => {
		const start = await readClock(page);
		await page.waitForTimeout(measureMs);
		const end = await readClock(page);
		if (speed !== "max" && end.seconds < durationUs / 1e6)
			paceRatio = rounded(((end.seconds - start.seconds) * 1_000) / (end.wallMs - start.wallMs) / speed);
	});
	const isFallback = (await page.locator(".run-threads.is-shared").count()) > 0;
	await endRun(page);
	return { paceRatio, frameP95Ms: p95Ms, isFallback };
}

/** @param ids the labs to measure; all by default */
export function benchRealTime(ids?: readonly string[]): Promise<BenchResult> {
	return withTempFolder(async (folder) => {
		return withWindow(folder, async (page) => {
			const metrics: { [name: string]: number } = {};
			const fallbacks: string[] = [];
			let isTargetMet = true;
			for (const lab of describeLabs().labs.filter(({ id }) => ids?.includes(id) ?? true)) {
				const { paceRatio, frameP95Ms, isFallback } = await measureLab(page, lab);
				if (paceRatio !== null) metrics[`${lab.id}: pace`] = paceRatio;
				metrics[`${lab.id}: frame p95 ms`] = frameP95Ms;
				if (isFallback) fallbacks.push(lab.id);
				isTargetMet &&= (paceRatio ?? 1) >= paceRatioMin && frameP95Ms < frameMsMax;
			}
			const memoryMb = process.platform === "linux" ? peakMb() : 0;
			return {
				name: ids === undefined ? "real-time-all" : "real-time",
				metrics: { ...metrics, memoryMb },
				target: `default speed, p95 of frames under ${frameMsMax} ms, less than ${memoryMbMax} MB`,
				isTargetMet: isTargetMet && memoryMb < memoryMbMax,
				note: `on one thread: ${fallbacks.join(", ") || "none"}`,
			};
		});
	});
}
