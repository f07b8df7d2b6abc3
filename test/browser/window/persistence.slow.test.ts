/**
 * State that survives reopening: layout, seeds, notes, sessions, and the run of a killed server. Also covers cancelling
 * a verification.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { CliProcess } from "../../support/hosts/cli-process.ts";
import { record } from "../../support/hosts/command-line.ts";
import { eventually, WindowDriver } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const { driver, openRun } = fixture;

const sessionRow = (name: string) =>
	driver.page.locator(".session", { has: driver.page.locator(".session-name", { hasText: new RegExp(`^${name}$`) }) });
const listSessionFiles = (): readonly string[] =>
	readdirSync(fixture.library).filter((name) => name.endsWith(".quorate"));

/** A node's position in model coordinates, independent of pan and zoom. */
const readModelPosition = (nodeIndex: number) =>
	driver.page.locator(".topology-graph").evaluate((element, id) => {
		interface GraphContainer {
			readonly _cyreg: {
				readonly cy: { getElementById(id: string): { position(): { readonly x: number; readonly y: number } } };
			};
		}
		const { x, y } = (element as unknown as GraphContainer)._cyreg.cy.getElementById(id).position();
		return { x: Math.round(x), y: Math.round(y) };
	}, `n${nodeIndex}`);

test("a dragged node and a hidden lane are restored when the session is reopened", async () => {
	await openRun({ lab: "front-door" });
	await driver.keyboard.press("m");
	const nodeIndex = (await driver.nodeNames()).indexOf("web-3");
	await driver.showDrawing();
	const initialPosition = await readModelPosition(nodeIndex);
	const dragStart = await driver.positionOf("web-3");
	await driver.page.mouse.move(dragStart.x, dragStart.y);
	await driver.page.mouse.down();
	await driver.page.mouse.move(dragStart.x + 30, dragStart.y - 60, { steps: 5 });
	await driver.page.mouse.move(dragStart.x + 60, dragStart.y - 120, { steps: 5 });
	await driver.page.mouse.up();
	const draggedPosition = await readModelPosition(nodeIndex);
	expect(Math.hypot(draggedPosition.x - initialPosition.x, draggedPosition.y - initialPosition.y)).toBeGreaterThan(40);
	await driver.keyboard.press("2");
	await driver.chooseMenuItem("View", "Lanes…");
	await driver.page.getByRole("checkbox", { name: "web-5", exact: true }).click();
	await driver.keyboard.press("Escape");
	await driver.page.getByText("1 lane hidden").waitFor();
	const [sessionFile = ""] = listSessionFiles();
	const layoutPath = join(fixture.library, ".layouts", sessionFile.replace(".quorate", ".json"));
	await expect
		.poll(() => existsSync(layoutPath) && readFileSync(layoutPath, "utf8"), eventually)
		.toMatch(/"web-3".*"hidden":\["web-5"\]/);

	await driver.endRun();
	await driver.home();
	await driver.openSession();
	await driver.keyboard.press("1");
	await expect.poll(() => readModelPosition(nodeIndex), eventually).toEqual(draggedPosition);
	await driver.keyboard.press("2");
	await driver.page.getByText("1 lane hidden").waitFor();
});

test("the seed is shown, can be copied, and can be changed for a new run", async () => {
	await driver.page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
	await driver.selectLab("front-door");
	await driver.page.getByLabel("Seed", { exact: true }).fill("77");
	await driver.button("Start paused").click();
	expect(await driver.seed()).toBe("77");
	await driver.chooseMenuItem("Menu", "This run", /^Copy seed/);
	await driver.page.getByText("Seed copied").waitFor();
	expect(await driver.page.evaluate("navigator.clipboard.readText()")).toBe("77");
	await driver.chooseMenuItem("Menu", "This run", "Run with another seed…");
	const field = driver.page.getByRole("dialog").getByLabel("Seed", { exact: true });
	expect(await field.inputValue()).toBe("78");
	await field.fill("4711");
	await driver.button("Start paused").click();
	await field.waitFor({ state: "detached" });
	expect(await driver.seed()).toBe("4711");
});

test("a note is pinned to the selected event and links back to it after a reload", async () => {
	await openRun({ lab: "front-door" });
	await driver.keyboard.press("m");
	await driver.waitForOtherTime("00:00.000000");
	await driver.keyboard.press(",");
	await driver.page.getByText("Viewing the past").waitFor();
	await driver.keyboard.press("i");
	const title = driver.page.locator(".event-title");
	await title.waitFor();
	const eventTitle = (await title.textContent()) ?? "nothing";
	await driver.keyboard.press("o");
	const place = await driver.page.getByText(/At .*, on event \d+/).innerText();
	const eventLabel = /event \d+/.exec(place)?.[0] ?? "";
	await driver.page.getByRole("textbox", { name: "Add note" }).fill("Here it began");
	await driver.button("Add note").click();
	await driver.page.locator(".pinned-note", { hasText: "Here it began" }).getByText(eventLabel).waitFor();
	await fixture.lab.reload();
	await driver.page.locator(".lab").waitFor();
	await driver.keyboard.press("o");
	await driver.page
		.locator(".pinned-note", { hasText: "Here it began" })
		.getByRole("button", { name: eventLabel })
		.click();
	await title.filter({ hasText: eventTitle }).waitFor();
});

test("sessions are searched, renamed, duplicated and deleted by keyboard", async () => {
	await openRun({ lab: "front-door" });
	await driver.endRun();
	await driver.home();
	await driver.page.locator(".session-open").first().press("F2");
	await driver.page.getByRole("textbox", { name: "New name" }).fill("monday");
	await driver.keyboard.press("Enter");
	const mondayButton = sessionRow("monday").locator(".session-open");
	await mondayButton.press("Control+d");
	await sessionRow("monday copy").waitFor();
	await driver.page.getByRole("searchbox", { name: "Search sessions" }).fill("copy");
	await mondayButton.waitFor({ state: "detached" });
	expect(await sessionRow("monday copy").count()).toBe(1);
	await driver.page.getByRole("searchbox", { name: "Search sessions" }).fill("");
	await sessionRow("monday copy").locator(".session-open").press("Delete");
	await sessionRow("monday copy").waitFor({ state: "detached" });
	expect(listSessionFiles()).toEqual(["monday.quorate"]);
	expect(readdirSync(join(fixture.library, ".trash"))).toEqual([expect.stringMatching(/^monday copy .*\.quorate$/)]);
});

/**
 * Clicks Cancel from inside the page as soon as the job shows progress; a click from the test could arrive after the
 * job has finished. @returns the progress label
 */
function cancelOnFirstProgress(): Promise<string> {
	return driver.page.evaluate(() => {
		interface Element {
			readonly ariaLabel: string;
			click(): void;
		}
		interface BrowserGlobals {
			readonly document: { readonly body: unknown; querySelector(selector: string): Element | null };
			readonly MutationObserver: new (
				callback: () => void,
			) => { observe(target: unknown, options: object): void; disconnect(): void };
		}
		const { document, MutationObserver } = globalThis as unknown as BrowserGlobals;
		return new Promise<string>((resolve) => {
			const observer = new MutationObserver(() => {
				const progress = document.querySelector(".jobs progress");
				const button = document.querySelector(".jobs button[aria-label=Cancel]");
				if (progress === null || button === null) return;
				observer.disconnect();
				resolve(progress.ariaLabel);
				button.click();
			});
			observer.observe(document.body, { subtree: true, childList: true });
		});
	});
}

test("a verification shows progress and can be cancelled", async () => {
	// Large enough that verification is still running at the click.
	const busyArgs = ["front-door", "--set", "servers=20", "--set", "ratePerSecond=2000"];
	await record(join(fixture.library, "busy.quorate"), busyArgs);
	await fixture.openSession("busy");
	await driver.keyboard.press("6");
	const progressLabel = cancelOnFirstProgress();
	await driver.button("Verify session").click();
	const job = driver.page.locator(".jobs .notice");
	await job.getByText("Cancelled").waitFor();
	expect(await progressLabel).toMatch(/^\d+%$/);
	await job.getByRole("button", { name: "Dismiss" }).click();
	await job.waitFor({ state: "detached" });
});

test("the window reports that its server was killed and offers an unsaved note, and a new server continues the interrupted run", async () => {
	const startServer = async (): Promise<{ readonly host: CliProcess; readonly driver: WindowDriver }> => {
		const args = ["serve", "--no-open", "--library", fixture.library, "--executor", "inline"];
		const host = new CliProcess(args, { cwd: fixture.folder });
		let stdout = "";
		host.child.stdout?.on("data", (text: string) => {
			stdout += text;
		});
		await host.waitForOutput(/token=\S+\n/);
		const page = await (
			await fixture.browser.newContext({ viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" })
		).newPage();
		await page.goto(stdout.trim());
		return { host, driver: new WindowDriver(page) };
	};
	const first = await startServer();
	await first.driver.startSlowly("front-door");
	await first.driver.waitForRowRate("web-1", /^[1-9]/);
	await first.driver.command("crash web-3");
	await first.driver.waitForRowState("web-3", "down");
	await first.driver.keyboard.press("o");
	await first.driver.page.getByRole("textbox", { name: "Add note" }).fill("Half a thought");
	first.host.child.kill("SIGKILL");
	await first.host.finished;
	await first.driver.page.getByText("Connection lost").waitFor();
	await first.driver.page.getByText("These last changes are not saved").waitFor();
	expect(await first.driver.page.getByRole("textbox", { name: /your note$/ }).inputValue()).toBe("Half a thought");
	const [download] = await Promise.all([
		first.driver.page.waitForEvent("download"),
		first.driver.button("Download file").click(),
	]);
	expect(readFileSync(await download.path(), "utf8")).toBe("Half a thought");
	await first.driver.page.context().close();

	const next = await startServer();
	const { page } = next.driver;
	await next.driver.toLabs();
	const unfinishedSession = page.locator(".session").first();
	await unfinishedSession.getByText("not finished").waitFor();
	await unfinishedSession.getByRole("button", { name: /^Actions for/ }).click();
	await page.getByRole("menuitem", { name: "Continue run" }).click();
	await page.locator(".lab").waitFor();
	await next.driver.waitForRowState("web-1", "up");
	await page.getByText("Paused", { exact: true }).waitFor();
	expect(await next.driver.exactTime()).not.toMatch(/00:00\.000000/);
	await next.driver.keyboard.press(" ");
	await next.driver.waitForRowRate("web-1", /^[1-9]/);
	expect(next.driver.pageErrors).toEqual([]);
	await page.context().close();
	next.host.child.kill("SIGTERM");
	await next.host.finished;
});
