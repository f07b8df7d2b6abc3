/** The first window on different Linux systems, and the self-test, under the Electron stand-in. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { openBrowser } from "../../support/browser.ts";
import { type DesktopOptions, DesktopStandIn } from "../../support/electron-double/desktop.ts";

const root = mkdtempSync(join(tmpdir(), "quorate-desktop-start-"));
let browser: Browser;
let folder: string;

beforeAll(async () => {
	browser = await openBrowser();
});
beforeEach(() => {
	folder = mkdtempSync(join(root, "test-"));
	mkdirSync(join(folder, "temporary"));
});
afterAll(async () => {
	await browser.close();
	rmSync(root, { recursive: true, force: true });
});

async function start(options: Partial<DesktopOptions>): Promise<DesktopStandIn> {
	const desktop = await DesktopStandIn.open({
		browser,
		folder: join(folder, "electron"),
		libraryFolder: join(folder, "library"),
		...options,
		env: { TMPDIR: join(folder, "temporary"), ...options.env },
	});
	onTestFinished(() => desktop.close());
	return desktop;
}

describe("the first window", () => {
	test.each([
		["on Wayland, without ready-to-show", { system: ["wayland"] }],
		["from an AppImage that had to turn the sandbox off", { system: ["noUserNamespaces"], args: ["--no-sandbox"] }],
	] as const)("appears %s, and signals npm start", async (_, options) => {
		const shownFile = join(folder, "shown");
		const desktop = await start({ ...options, env: { QUORATE_SHOWN_FILE: shownFile } });
		await expect.poll(() => existsSync(shownFile)).toBe(true);
		expect((await desktop.state()).visibleWindows).toBe(1);
		await (await desktop.page()).locator(".card").first().waitFor();
	});

	test("is not reported if it shows an error page", async () => {
		const shownFile = join(folder, "shown");
		const desktop = await start({ system: ["errorPage"], env: { QUORATE_SHOWN_FILE: shownFile } });
		await desktop.focusedPage(0);
		await desktop.quit();
		expect(existsSync(shownFile)).toBe(false);
	});

	test("is not reported if its page cannot start, but a second start shows it", async () => {
		const shownFile = join(folder, "shown");
		const desktop = await start({ system: ["noUserNamespaces"], env: { QUORATE_SHOWN_FILE: shownFile } });
		await desktop.page();
		expect((await desktop.state()).visibleWindows).toBe(0);
		await desktop.startSecondInstance([], folder);
		await desktop.focusedPage(0);
		expect([(await desktop.state()).visibleWindows, existsSync(shownFile)]).toEqual([1, false]);
	});
});

describe("the self-test", () => {
	test("passes beside another instance, shows its result, and touches neither library nor profile", async () => {
		const desktop = await start({ args: ["--self-test"], env: { QUORATE_STAND_IN_SECOND: "1" } });
		expect((await desktop.output).split("\n").slice(1)).toEqual([
			"passed  start Quorate",
			"passed  open the window",
			"passed  save a lab with a program",
			"passed  run a lab with one thread per node",
			"passed  crash a node",
			"passed  save the session",
			"passed  verify the session",
			"passed  check Python's files",
			"passed  run a Python program",
			"passed  close Quorate",
			"The self-test passed.",
			"",
		]);
		expect(await desktop.ended).toBe(0);
		expect(desktop.dialogs).toMatchObject([{ type: "info", message: "The self-test passed." }]);
		expect(readdirSync(folder, { recursive: true })).toEqual(["temporary"]);
	});

	test("fails at the window when its page does not load within the time limit", async () => {
		const desktop = await start({ args: ["--self-test=2"], system: ["noUserNamespaces"] });
		expect(await desktop.ended).toBe(1);
		expect(desktop.dialogs).toMatchObject([
			{
				type: "error",
				message: 'The self-test failed at the step "open the window".',
				detail: expect.stringContaining("The time limit was reached."),
			},
		]);
	});

	test("fails when the user closes the window", async () => {
		const desktop = await start({ args: ["--self-test"], system: ["noUserNamespaces"] });
		await desktop.page();
		await desktop.closeWindow();
		expect(await desktop.output).toContain("FAILED  open the window: The window was closed.");
		expect([await desktop.ended, desktop.dialogs]).toEqual([1, []]);
	});

	test("rejects a time limit that is no number", async () => {
		const desktop = await start({ args: ["--self-test=soon"] });
		expect(await desktop.output).toContain("FAILED  start Quorate: Give the time limit in seconds");
		expect(await desktop.ended).toBe(1);
	});
});
