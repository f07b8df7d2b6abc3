/** The one-file page in Chromium: its size, the CPU time of its start and of a run, and its pace. Linux only. */
import { statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import type { LabClient } from "../../src/contract/client.ts";
import { describeLabs } from "../../src/main/catalog/lab-catalog.ts";
import { connectToPage } from "../../test/browser/one-file/page-client.ts";
import { openBrowser } from "../../test/support/browser/browser.ts";
import { nextPush, startRequest, testLab } from "../../test/support/hosts/lab-window.ts";
import { pageFile } from "../build-state.mjs";
import { type BenchOptions, compareWithBaseline } from "./baseline.ts";
import { withTempFolder } from "./lab-child.ts";
import { descendantProcesses } from "./processes.ts";
import { measureLab, paceRatioMin } from "./real-time.ts";
import { type BenchResult, rounded } from "./result.ts";

const labIds = ["front-door", "leader-election"];
const sizeMbMax = 7;
const cpuRatioMax = 1.5;
/** Beside 0.5.0. */
const startRatioMax = 0.7;
/** Each poll for frames costs the browser CPU time. */
const pollMs = 250;

const browserCpuMs = (): number => descendantProcesses().reduce((sum, { cpuMs }) => sum + cpuMs, 0);
const ownCpuMs = (): number => (process.cpuUsage().user + process.cpuUsage().system) / 1_000;

async function withPage<Result>(work: (page: Page) => Promise<Result>): Promise<Result> {
	const browser = await openBrowser([], []);
	return work(await browser.newPage()).finally(() => browser.close());
}

async function measureRun(client: LabClient, lab: string, readCpuMs: () => number): Promise<number> {
	await client.call("labs.describe", { lab });
	const startMs = readCpuMs();
	const ended = nextPush(client, "run", ({ run }) => run.kind !== "live");
	await client.call("runs.start", startRequest(lab, { speed: "max", startPaused: false }));
	await ended;
	client.close();
	return readCpuMs() - startMs;
}

async function measureStart(page: Page, checkout: string): Promise<number> {
	// The browser's own start is over when it uses no more CPU time.
	let startMs = -1;
	while (startMs !== browserCpuMs()) {
		startMs = browserCpuMs();
		await delay(pollMs);
	}
	await page.goto(pathToFileURL(join(checkout, "out", "quorate.html")).href);
	await page.locator(".to-labs").waitFor();
	return browserCpuMs() - startMs;
}

export function benchPageStart(options: BenchOptions): Promise<BenchResult> {
	const measure = (checkout: string) => withPage(async (page) => ({ "CPU ms": await measureStart(page, checkout) }));
	return compareWithBaseline({ name: "page-start", measure, ratioMax: startRatioMax }, options);
}

export async function benchOneFile(): Promise<BenchResult> {
	const sizeMb = statSync(pageFile).size / 1e6;
	const metrics: { [name: string]: number } = { sizeMb: rounded(sizeMb) };
	let isTargetMet = sizeMb <= sizeMbMax;
	for (const lab of describeLabs().labs.filter(({ id }) => labIds.includes(id))) {
		const nodeLab = testLab();
		const nodeMs = await measureRun(nodeLab.connectClient(), lab.id, ownCpuMs).finally(() => nodeLab.close());
		const pageMs = await withTempFolder((folder) =>
			withPage(async (page) => measureRun(await connectToPage(page, folder, pollMs), lab.id, browserCpuMs)),
		);
		const { paceRatio } = await withPage(async (page) => {
			await page.goto(pathToFileURL(pageFile).href);
			return measureLab(page, lab);
		});
		metrics[`${lab.id}: CPU ms`] = pageMs;
		metrics[`${lab.id}: CPU ratio`] = rounded(pageMs / nodeMs);
		if (paceRatio !== null) metrics[`${lab.id}: pace`] = paceRatio;
		isTargetMet &&= pageMs / nodeMs <= cpuRatioMax && paceRatio !== null && paceRatio >= paceRatioMin;
	}
	const target = `at most ${sizeMbMax} MB and ${cpuRatioMax} times Node's CPU time, default speed`;
	const note = "the first run of a lab service, without a window; Node's time includes starting the run's threads";
	return { name: "one-file", metrics, target, isTargetMet, note };
}
