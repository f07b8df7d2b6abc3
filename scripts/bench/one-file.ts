/** The one-file page in Chromium: its size, the CPU time of a recorded run beside Node's, and its pace. Linux only. */
import { statSync } from "node:fs";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import type { LabClient } from "../../src/application/contract/client.ts";
import { describeLabs } from "../../src/main/run/lab-catalog.ts";
import { connectToPage } from "../../test/browser/one-file/page-client.ts";
import { openBrowser } from "../../test/support/browser.ts";
import { nextPush, startRequest, testLab } from "../../test/support/lab-window.ts";
import { pageFile } from "../build-state.mjs";
import { withTempFolder } from "./lab-child.ts";
import { descendantProcesses } from "./processes.ts";
import { measureLab, paceRatioMin } from "./real-time.ts";
import { type BenchResult, rounded } from "./result.ts";

const labIds = ["front-door", "leader-election"];
const sizeMbMax = 7;
const cpuRatioMax = 1.5;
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
