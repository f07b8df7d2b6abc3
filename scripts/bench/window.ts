/**
 * Window performance in a real browser with software rendering: time to first paint for a session of a million events,
 * and frame times with the timeline open. For live runs see `real-time.ts`, for memory see `window-memory.ts`.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { loadavg } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { WindowDriver } from "../../test/browser/e2e/window-driver.ts";
import { openBrowser } from "../../test/support/browser/browser.ts";
import { cliOf, thisCheckout } from "./baseline.ts";
import { runLab, withTempFolder } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";

const viewport = { width: 1280, height: 720 };
const firstPaintMsMax = 2_000;
export const frameMsMax = 33;
const phaseMs = 8_000;
const zoomSteps = 60;
const wheelStepPx = 40;

interface FrameStats {
	readonly p50Ms: number;
	readonly p95Ms: number;
	readonly frames: number;
}

interface TaskStats {
	/** Main-thread tasks that used over 50 ms of CPU time. */
	readonly longTasks: number;
	readonly longestMs: number;
	/** The same by wall time, which other load inflates. */
	readonly longTasksWall: number;
}

/** Globals of the page, as used by the `page.evaluate` callbacks. */
interface PageGlobal {
	frameTimes: number[];
	isWatching: boolean;
	requestAnimationFrame(step: (ms: number) => void): void;
}

interface TraceEvent {
	readonly name: string;
	readonly pid: number;
	readonly tid: number;
	/** Wall duration, and in `tdur` thread CPU time, in microseconds. */
	readonly dur?: number;
	readonly tdur?: number;
	readonly args: { readonly name?: string };
}

const longTaskUs = 50_000;

/** Tasks on the renderers' main threads. */
function pageTasks(trace: Buffer): readonly TraceEvent[] {
	const { traceEvents } = JSON.parse(trace.toString()) as { readonly traceEvents: readonly TraceEvent[] };
	const mainThreads = new Set(
		traceEvents
			.filter(({ name, args }) => name === "thread_name" && args.name === "CrRendererMain")
			.map(({ pid, tid }) => `${pid} ${tid}`),
	);
	return traceEvents.filter(({ name, pid, tid }) => name.endsWith("RunTask") && mainThreads.has(`${pid} ${tid}`));
}

/** Records frame times during `action`. */
export async function measureFrames(page: Page, action: () => Promise<void>): Promise<FrameStats> {
	await page.evaluate(() => {
		const global = globalThis as unknown as PageGlobal;
		global.frameTimes = [];
		global.isWatching = true;
		let lastMs = 0;
		const step = (ms: number): void => {
			if (lastMs > 0) global.frameTimes.push(ms - lastMs);
			lastMs = ms;
			if (global.isWatching) global.requestAnimationFrame(step);
		};
		global.requestAnimationFrame(step);
	});
	await action();
	const times = await page.evaluate(() => {
		const global = globalThis as unknown as PageGlobal;
		global.isWatching = false;
		return global.frameTimes;
	});
	const sorted = times.sort((a, b) => a - b);
	const percentile = (fraction: number): number =>
		rounded(sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * fraction))] ?? 0);
	return { p50Ms: percentile(0.5), p95Ms: percentile(0.95), frames: sorted.length };
}

/** Also records long tasks. Tracing needs processor time, which a live run on two cores would lack. */
async function traceFrames(page: Page, action: () => Promise<void>): Promise<FrameStats & TaskStats> {
	const browser = page.context().browser();
	await browser?.startTracing(page, { categories: ["toplevel", "devtools.timeline"] });
	const frames = await measureFrames(page, action);
	const tasks = pageTasks((await browser?.stopTracing()) ?? Buffer.from('{"traceEvents":[]}'));
	const taskCpuUs = tasks.map(({ tdur }) => tdur ?? 0);
	return {
		...frames,
		longTasks: taskCpuUs.filter((us) => us > longTaskUs).length,
		longestMs: rounded(taskCpuUs.reduce((max, us) => Math.max(max, us), 0) / 1_000),
		longTasksWall: tasks.filter(({ dur }) => (dur ?? 0) > longTaskUs).length,
	};
}

interface HostOptions {
	readonly checkout?: string;
	/** Further arguments of `quorate serve`. */
	readonly args?: readonly string[];
}

/** Starts a web host on the given library folder, without a browser. */
async function serve(
	library: string,
	{ checkout = thisCheckout, args = [] }: HostOptions,
): Promise<{ readonly host: ChildProcess; readonly url: string }> {
	const host = spawn(process.execPath, [cliOf(checkout), "serve", "--no-open", "--library", library, ...args], {
		stdio: ["ignore", "pipe", "inherit"],
	});
	let out = "";
	host.stdout.setEncoding("utf8");
	for await (const text of host.stdout) {
		out += text;
		if (/token=\S+\n/.test(out)) break;
	}
	if (out === "") throw new Error("the host exited before printing its URL");
	return { host, url: out.trim() };
}

/** Runs `work` in a browser on a new web host, and closes both afterwards. */
export async function withWindow<Result>(
	library: string,
	work: (page: Page, hostId: number) => Promise<Result>,
	options: HostOptions = {},
): Promise<Result> {
	const { host, url } = await serve(library, options);
	const browser = await openBrowser([], []);
	try {
		const page = await (await browser.newContext({ viewport })).newPage();
		await page.goto(url);
		return await work(page, host.pid as number);
	} finally {
		await browser.close();
		host.kill("SIGTERM");
		await once(host, "exit");
	}
}

/** Times from clicking a session until its nodes and clock are drawn, and until its timeline is too. */
async function measureOpening(page: Page): Promise<{ readonly paintMs: number; readonly timelineMs: number }> {
	await new WindowDriver(page).toLabs();
	await page.locator(".session-open").first().waitFor();
	const startedMs = performance.now();
	await page.locator(".session-open").first().click();
	await page.locator(".run-summary").waitFor();
	const paintMs = performance.now() - startedMs;
	await page.keyboard.press("2");
	await page.getByRole("list", { name: "Rows of the timeline" }).waitFor({ state: "attached" });
	await page.evaluate(
		() => new Promise((resolve) => (globalThis as unknown as PageGlobal).requestAnimationFrame(() => resolve(null))),
	);
	return { paintMs, timelineMs: performance.now() - startedMs };
}

/** Drags the scrubber back and forth over the whole run. */
async function scrub(page: Page, durationMs: number): Promise<void> {
	const box = await page.locator(".scrubber input").boundingBox();
	if (box === null) throw new Error("the scrubber is not visible");
	const y = box.y + box.height / 2;
	await page.mouse.move(box.x + 5, y);
	await page.mouse.down();
	const endMs = performance.now() + durationMs;
	for (let step = 0; performance.now() < endMs; step++) {
		const fraction = Math.abs(((step / 150) % 2) - 1);
		await page.mouse.move(box.x + 5 + (1 - fraction) * (box.width - 10), y);
		await page.waitForTimeout(8);
	}
	await page.mouse.up();
}

async function playFromStart(page: Page, durationMs: number): Promise<void> {
	const driver = new WindowDriver(page);
	await page.locator(".timeline-canvas").press("Home");
	await driver.button("Play").click();
	await page.waitForTimeout(durationMs);
	await driver.button("Pause").click();
}

/** Zooms the timeline from the whole run to single messages, and back. */
async function zoom(page: Page, durationMs: number): Promise<void> {
	await page.locator(".timeline-canvas").hover();
	const endMs = performance.now() + durationMs;
	for (let step = 0; performance.now() < endMs; step++) {
		await page.mouse.wheel(0, Math.floor(step / zoomSteps) % 2 === 0 ? -wheelStepPx : wheelStepPx);
		await page.waitForTimeout(16);
	}
}

/** Starts the load balancing lab from the start page or the lab list. */
export async function startLab(page: Page, settings: { readonly [label: string]: string }): Promise<void> {
	await new WindowDriver(page).selectLab("front-door");
	for (const [label, value] of Object.entries(settings)) await page.getByLabel(label, { exact: true }).fill(value);
	await page.getByRole("button", { name: "Start", exact: true }).click();
	await page.locator(".lab").waitFor();
}

const formatFrameStats = ({
	p50Ms,
	p95Ms,
	frames,
	longTasks,
	longestMs,
	longTasksWall,
}: FrameStats & TaskStats): string =>
	`p50 ${p50Ms} ms, p95 ${p95Ms} ms of ${frames} frames, ${longTasks} tasks over 50 ms of CPU time (${longTasksWall} by wall time), the longest ${longestMs} ms`;

export async function benchWindow(): Promise<BenchResult> {
	return withTempFolder(async (folder) => {
		const recorded = await runLab([
			"front-door",
			"--executor",
			"inline",
			"--set",
			"servers=20",
			"--set",
			"ratePerSecond=4000",
			"--detail",
			"full",
			"--save",
			join(folder, "million.quorate"),
		]);
		return withWindow(folder, async (page) => {
			const { paintMs, timelineMs } = await measureOpening(page);
			const scrubbing = await traceFrames(page, () => scrub(page, phaseMs));
			const playing = await measureFrames(page, () => playFromStart(page, phaseMs));
			const zooming = await measureFrames(page, () => zoom(page, phaseMs));
			return {
				name: "window",
				metrics: {
					firstPaintSeconds: rounded(paintMs / 1_000),
					timelineSeconds: rounded(timelineMs / 1_000),
					scrubbingFrameP95Ms: scrubbing.p95Ms,
					playingFrameP95Ms: playing.p95Ms,
					zoomingFrameP95Ms: zooming.p95Ms,
				},
				target:
					"a million events to first paint in 2 s; p95 of frames under 33 ms while scrubbing, playing and zooming",
				isTargetMet:
					paintMs < firstPaintMsMax && [scrubbing, playing, zooming].every(({ p95Ms }) => p95Ms < frameMsMax),
				note: `load average ${loadavg().map(rounded).join(", ")}; ${recorded.events} events; scrubbing: ${formatFrameStats(scrubbing)}`,
			};
		});
	});
}
