/** What a Python pool gains on the one computer, and what it costs the real one. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { WindowDriver } from "../../test/browser/e2e/window-driver.ts";
import { cliOf, thisCheckout } from "./baseline.ts";
import { runProgram, withTempFolder } from "./lab-child.ts";
import { readClock } from "./real-time.ts";
import { type BenchResult, rounded } from "./result.ts";
import { frameMsMax, measureFrames, withWindow } from "./window.ts";

const lab = "one-computer";
const programPath = join(import.meta.dirname, "pool.py");
const workerCount = 23;
/** About 20 simulated seconds for each of the 23 parts. */
const numbersPerPart = 6_000;
const startSeconds = 7;
const speedupMin = 19;
const cpuRatioMax = 1.5;
const answerMsMax = 600_000;

const lineFor = (workers: number): string => `python pool.py ${workers} ${numbersPerPart}`;

interface PoolCost {
	/** From the line to its answer, in simulation time. */
	readonly seconds: number;
	readonly cpuMs: number;
	readonly digest: string | undefined;
}

async function runPool(workers: number, executor: "inline" | "threads"): Promise<PoolCost> {
	const lines = ['4s ask laptop "save pool.py"', `${startSeconds}s ask laptop "${lineFor(workers)}"`];
	const untilSeconds = 15 + Math.ceil((25 * workerCount) / workers);
	const args = ["run", lab, "--no-scenario", "--attach", programPath, "--until", `${untilSeconds}s`];
	const { out, cpuMs } = await runProgram(cliOf(thisCheckout), [
		...args,
		"--executor",
		executor,
		...lines.flatMap((line) => ["--at", line]),
	]);
	const answerSeconds = /([\d.]+)s .* answered: \d+ primes/.exec(out)?.[1];
	if (answerSeconds === undefined) throw new Error(`The pool of ${workers} has not answered:\n${out}`);
	return { seconds: Number(answerSeconds) - startSeconds, cpuMs, digest: /digest +(\w+)/.exec(out)?.[1] };
}

async function measureWindow(
	page: Page,
): Promise<{ readonly pace: number; readonly frameP95Ms: number; readonly isFallback: boolean }> {
	const driver = new WindowDriver(page);
	const waitForAnswer = (hasText: RegExp): Promise<void> =>
		page.locator(".terminal-answer", { hasText }).waitFor({ timeout: answerMsMax });
	await driver.playFreely(lab);
	await page.locator("[data-takes-files]").waitFor();
	await driver.drop({ name: "pool.py", bytes: readFileSync(programPath) }, "[data-takes-files]");
	await waitForAnswer(/saved pool\.py/);
	const prompt = page.getByRole("textbox", { name: "Command, laptop" });
	await prompt.fill(lineFor(workerCount));
	let pace = 0;
	const { p95Ms } = await measureFrames(page, async () => {
		const start = await readClock(page);
		await prompt.press("Enter");
		await waitForAnswer(/\d+ primes/);
		const end = await readClock(page);
		pace = rounded(((end.seconds - start.seconds) * 1_000) / (end.wallMs - start.wallMs));
	});
	return { pace, frameP95Ms: p95Ms, isFallback: (await page.locator(".run-threads.is-shared").count()) > 0 };
}

export async function benchPool(): Promise<BenchResult> {
	const alone = await runPool(1, "inline");
	const inline = await runPool(workerCount, "inline");
	const threads = await runPool(workerCount, "threads");
	if (threads.digest !== inline.digest) throw new Error("The executors give different digests for the pool");
	const { pace, frameP95Ms, isFallback } = await withTempFolder((library) => withWindow(library, measureWindow));
	const speedup = rounded(alone.seconds / inline.seconds);
	const cpuRatio = rounded(threads.cpuMs / inline.cpuMs);
	return {
		name: "pool",
		metrics: { speedup, frameP95Ms, cpuRatio, pace },
		target: `${workerCount} workers ${speedupMin} times as fast as one, p95 of frames under ${frameMsMax} ms, threads at most ${cpuRatioMax} times the CPU of inline`,
		isTargetMet: speedup >= speedupMin && frameP95Ms < frameMsMax && cpuRatio <= cpuRatioMax,
		note: [
			`simulated: ${rounded(alone.seconds)} s with one worker, ${rounded(inline.seconds)} s with ${workerCount}`,
			`CPU: ${Math.round(inline.cpuMs)} ms inline, ${Math.round(threads.cpuMs)} ms with threads`,
			`the window ended ${isFallback ? "on one thread" : "with node threads"}`,
		].join("; "),
	};
}
