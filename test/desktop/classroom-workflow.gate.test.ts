/**
 * The desktop application's main job: run a lab with a thread per node, inject faults, branch, save, quit, reopen,
 * replay and export. The run advances only to given times, so that it cannot end early on a slow computer.
 */

import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { expect, test } from "vitest";
import { required } from "../../src/shared/errors.ts";
import type { ExportFormat } from "../../src/shared/session/export-formats.ts";
import { chooseExport, exportAs } from "../browser/e2e/export-dialog.ts";
import { performAndWait } from "../browser/e2e/notices.ts";
import type { WindowDriver } from "../browser/e2e/window-driver.ts";
import { isDeep } from "../support/depth.ts";
import { Computer } from "../support/desktop/computer.ts";
import type { DesktopApp } from "../support/desktop/desktop-app.ts";
import { runCli } from "../support/hosts/command-line.ts";

type FormatCheck = (bytes: Buffer) => unknown;

const createMarkupCheck =
	(pattern: RegExp): FormatCheck =>
	(bytes) =>
		expect(bytes.toString()).toMatch(pattern);

/** A quick validity check of the exported bytes, for each format. */
const formatChecks: { readonly [Format in ExportFormat | "png-topology" | "png-timeline"]: FormatCheck } = {
	jsonl: (bytes) => {
		const events = bytes
			.toString()
			.trimEnd()
			.split("\n")
			.map((line) => JSON.parse(line));
		// After 700 ms the balancer has noticed the crash and sends web-3 only health checks, until the scenario restarts
		// it.
		const crashedUs = events.find(({ node, kind }) => node === "web-3" && kind === "nodeCrashed").atUs;
		const restartedUs =
			events.find(({ atUs, node, kind }) => atUs > crashedUs && node === "web-3" && kind === "nodeBooted")?.atUs ??
			Infinity;
		const balancerSends = events.filter(
			({ atUs, node, kind, fields }) =>
				atUs > crashedUs + 700_000 &&
				atUs < restartedUs &&
				node === "balancer" &&
				kind === "messageSent" &&
				fields.name !== "http.health",
		);
		expect(balancerSends.filter(({ fields }) => fields.to === "web-3")).toEqual([]);
		expect(balancerSends.filter(({ fields }) => fields.to === "web-2").length).toBeGreaterThan(5);
	},
	csv: (bytes) => expect(bytes.toString()).toMatch(/^\w+(,\w+)+\r\n/),
	"csv-excel": (bytes) => expect(bytes.toString("utf16le")).toMatch(/^\ufeff\w+(\t\w+)+\r\n/),
	shiviz: (bytes) => expect(bytes.toString()).toMatch(/^.*\{"[\w-]+":1\}$/m),
	trace: (bytes) => expect(JSON.parse(bytes.toString()).traceEvents.length).toBeGreaterThan(100),
	otlp: (bytes) => {
		const batches = bytes.toString().trimEnd().split("\n");
		expect(batches.flatMap((batch) => JSON.parse(batch).resourceSpans).length).toBeGreaterThan(5);
	},
	pcapng: (bytes) => expect(bytes.subarray(0, 4).toString("hex")).toBe("0a0d0d0a"),
	"svg-topology": createMarkupCheck(/^(<\?xml[^>]*>\s*)?<svg [\s\S]*web-3[\s\S]*<\/svg>\s*$/),
	"svg-timeline": createMarkupCheck(/^(<\?xml[^>]*>\s*)?<svg [\s\S]*web-3[\s\S]*<\/svg>\s*$/),
	html: createMarkupCheck(/^<!doctype html>[\s\S]*Load balancing[\s\S]*<\/html>\s*$/i),
	"png-topology": (bytes) => expect(bytes.subarray(1, 4).toString("latin1")).toBe("PNG"),
	"png-timeline": (bytes) => expect(bytes.subarray(1, 4).toString("latin1")).toBe("PNG"),
};

type Format = keyof typeof formatChecks;

/** Two formats are built from the event log, and the page renders the third. */
const testedFormats = (isDeep ? Object.keys(formatChecks) : ["svg-timeline", "jsonl", "png-topology"]) as Format[];

async function startLab(driver: WindowDriver): Promise<void> {
	await driver.selectLab("front-door");
	await driver.page.getByLabel("Visitors per second (mean)").fill("100");
	await driver.button("Start paused").click();
	await driver.page.locator(".lab").waitFor();
	await driver.runUntil("10ms");
}

/** Reads each node's thread in the inspector. Do so early, because a slow computer may move the run to one thread. */
async function expectThreadPerNode(driver: WindowDriver): Promise<void> {
	const threads: string[] = [];
	const thread = driver.page.getByText(/^thread \d+, its own$/);
	// It unfolds the details, which then stay open for every node.
	await driver.page.locator(".run-threads").click();
	for (const name of await driver.nodeNames()) {
		await driver.row(name).getByRole("button", { name, exact: true }).press("Enter");
		await driver.page.locator(".inspect-head h2", { hasText: name }).waitFor();
		threads.push(await thread.innerText());
		await driver.showPanel("Nodes");
	}
	expect(new Set(threads).size).toBe(7);
}

async function injectFaults(driver: WindowDriver): Promise<void> {
	await driver.runUntil("1s");
	await driver.waitForRowRate("web-3", /^[1-9]/);

	// Crashing web-3 by mouse moves its traffic to the other servers.
	await driver.clickNodeMenu("web-3", "Crash");
	await driver.waitForRowState("web-3", "down");
	await driver.runUntil("4s");
	await driver.waitForRowRate("web-3", /^–$/);
	for (const name of ["web-1", "web-2", "web-4", "web-5"]) await driver.waitForRowRate(name, /^[1-9]/);

	// Cutting a link by keyboard stops the traffic to web-1 only.
	await driver.tabTo("balancer – web-1");
	await driver.keyboard.press("x");
	await driver.waitForRowState("balancer – web-1", "cut");
	await driver.runUntil("7s");
	await driver.waitForRowRate("web-1", /^0$/);
	for (const name of ["web-2", "web-4", "web-5"]) await driver.waitForRowRate(name, /^[1-9]/);

	// Partitioning two servers with the lasso stops their traffic.
	await driver.lasso("web-4", "web-5");
	await driver.page.getByRole("button", { name: "Partition 2 nodes from the rest" }).first().click();
	await driver.page.getByText("Partition: web-4 and web-5 cannot reach 5 other nodes").first().waitFor();
	await driver.runUntil("10s");
	for (const name of ["web-4", "web-5"]) await driver.waitForRowRate(name, /^0$/);
	await driver.waitForRowRate("web-2", /^[1-9]/);
}

async function branchFromThePast(driver: WindowDriver): Promise<void> {
	// Seeking and stepping back show the state of the link at the viewed time.
	await driver.keyboard.press("Home");
	await driver.page.getByText("Viewing the past").waitFor();
	await driver.waitForRowState("balancer – web-1", "up");
	await driver.keyboard.press("End");
	await driver.waitForRowState("balancer – web-1", "cut");
	await driver.keyboard.press(",");
	await driver.page.getByText("Viewing the past").waitFor();
	await driver.waitForRowState("balancer – web-1", "cut");

	// A new branch continues from the viewed time to the end of the run.
	await driver.keyboard.press("f");
	await driver.page.getByText("branch 1", { exact: true }).waitFor();
	await driver.keyboard.press("End");
	await driver.page.getByText("Ended", { exact: true }).waitFor();
}

async function saveSession(app: DesktopApp, path: string): Promise<void> {
	await app.answerSave(path);
	const action = (): Promise<void> => app.clickMenu("File", "Save");
	await performAndWait(app.page, { action, result: `Saved as ${basename(path)}` });
}

async function replay(driver: WindowDriver): Promise<void> {
	await driver.button("Watch from the start").waitFor();
	await driver.button("Stop watching").click();
	await driver.keyboard.press("Home");
	await driver.waitForRowState("web-3", "up");
	await driver.waitForRowState("balancer – web-1", "up");
	await driver.button("Play").click();
	await driver.waitForRowState("balancer – web-1", "cut");
	await driver.keyboard.press("End");
}

async function verifyAndCompare(driver: WindowDriver): Promise<void> {
	await driver.chooseMenuItem("Menu", "Branches");
	await driver.page.getByRole("button", { name: "Verify session" }).click();
	await driver.page.getByText("Verified: all events match.").waitFor();
	await driver.page.getByRole("status").getByRole("button", { name: "Dismiss" }).click();
	await driver.page.getByRole("button", { name: /^Compare .+ with this$/ }).click();
	await driver.page.getByText(/^The runs are the same until /).waitFor();
	await driver.button("Close comparison").click();
}

async function copyTimeline(app: DesktopApp): Promise<void> {
	await chooseExport(app.page, "png-timeline");
	await app.driver.button("Copy picture").click();
	await app.page.getByText("Copied to the clipboard.").waitFor();
	await app.page.getByRole("radio", { name: /^Report/ }).check();
	// The page may not read the clipboard, but the user can paste.
	await app.page.evaluate(`document.addEventListener("paste", async ({ clipboardData }) => {
		window.pastedWidthPx = (await createImageBitmap(clipboardData.files[0])).width;
	})`);
	await app.page.getByLabel("Your name").fill("Student A");
	await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.webContents.paste());
	await expect.poll(() => app.page.evaluate("window.pastedWidthPx")).toBeGreaterThan(2_000);
	await app.driver.keyboard.press("Escape");
}

async function startPdf({ page }: DesktopApp): Promise<void> {
	const save = await chooseExport(page, "pdf");
	await page.getByLabel("Explain failures").uncheck();
	await save.click();
}

/** Starts a PDF, and holds its print until the application gets the event `resume-print`. */
async function startHeldPdf(desktop: DesktopApp): Promise<void> {
	const held = desktop.evaluate(
		({ app }) =>
			new Promise<void>((onHeld) => {
				app.once("web-contents-created", (_event, contents) => {
					const print = contents.printToPDF.bind(contents);
					contents.printToPDF = async (options) => {
						onHeld();
						await new Promise((resume) => (app as NodeJS.EventEmitter).once("resume-print", resume));
						return print(options);
					};
				});
			}),
	);
	await startPdf(desktop);
	await held;
}

async function cancelAndSavePdf(desktop: DesktopApp, path: string): Promise<void> {
	const dialogCount = desktop.dialogs.length;
	await startHeldPdf(desktop);
	expect(await desktop.evaluate(({ BaseWindow }) => BaseWindow.getAllWindows().length)).toBe(1);
	await desktop.page.locator(".jobs").getByRole("button", { name: "Cancel" }).click();
	await desktop.page.locator(".jobs").getByText("Cancelled").waitFor();
	await desktop.evaluate(({ app }) => app.emit("resume-print"));

	await desktop.answerSave(path);
	await performAndWait(desktop.page, { action: () => startPdf(desktop), result: `Saved as ${basename(path)}` });
	expect(desktop.dialogs.slice(dialogCount)).toMatchObject([
		{ options: { defaultPath: expect.stringMatching(/week 3, branch 1\.pdf$/) } },
	]);
	const pdf = readFileSync(path, "latin1");
	expect(pdf).toMatch(/^%PDF-[\s\S]*\/Title \(Load balancing.*Student A\)[\s\S]*%%EOF\s*$/);
	// A4 is 595 by 842 points.
	expect(pdf).toMatch(/\/MediaBox \[0 0 59[45][.\d]* 84[12][.\d]*\]/);
	await expect.poll(() => desktop.evaluate(({ webContents }) => webContents.getAllWebContents().length)).toBe(1);
}

async function quit(app: DesktopApp): Promise<void> {
	expect(app.driver.pageErrors).toEqual([]);
	expect(await app.quit()).toBe(0);
	expect(app.requestedUrls).toEqual([]);
}

test("a run with faults is saved, verified by the command line, reopened, replayed and exported", async () => {
	const computer = await Computer.forTest();
	const sessionPath = computer.file("week 3.quorate");
	const first = await computer.start();
	await startLab(first.driver);
	await expectThreadPerNode(first.driver);
	await injectFaults(first.driver);
	await branchFromThePast(first.driver);
	await saveSession(first, sessionPath);
	await quit(first);

	expect(await runCli(["verify", sessionPath])).toMatchObject({ code: 0, out: expect.stringContaining("PASS") });

	// With another library, everything must come from the file.
	const second = await computer.start({ env: { QUORATE_LIBRARY: computer.file("other library") } });
	await second.answerOpen(sessionPath);
	await second.page.getByRole("button", { name: "Open a file…" }).click();
	await replay(second.driver);
	await verifyAndCompare(second.driver);
	for (const format of testedFormats) {
		await second.answerSave(computer.file(format));
		await performAndWait(second.page, { action: () => exportAs(second.page, format), result: `Saved as ${format}` });
		const name = readdirSync(computer.home).find((file) => file.split(".")[0] === format);
		formatChecks[format](readFileSync(computer.file(required(name, "the exported file"))));
	}
	await copyTimeline(second);
	await cancelAndSavePdf(second, computer.file("report.pdf"));
	// A print does not hold up the exit.
	await startHeldPdf(second);
	await quit(second);
});
