/** The first window and the self-test, also where the page does not load. */
import { existsSync, readdirSync } from "node:fs";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { Computer } from "../support/desktop/computer.ts";
import type { DesktopApp, ElectronApi } from "../support/desktop/desktop-app.ts";

let computer: Computer;

beforeEach(async () => {
	computer = await Computer.create();
});
afterEach(() => computer.dispose());

function stallPage({ app }: ElectronApi): void {
	app.on("session-created", ({ webRequest }) => webRequest.onBeforeRequest(() => {}));
}

function failPage({ app }: ElectronApi): void {
	app.on("session-created", ({ webRequest }) => webRequest.onBeforeRequest((_, respond) => respond({ cancel: true })));
}

function dropReadyToShow({ app }: ElectronApi): void {
	app.on("browser-window-created", (_event, window) => {
		queueMicrotask(() => window.removeAllListeners("ready-to-show"));
	});
}

function windowVisibility(app: DesktopApp): Promise<readonly boolean[]> {
	return app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().map((window) => window.isVisible()));
}

describe("the first window", () => {
	test.each([
		["without ready-to-show, as on Wayland", { beforeStart: dropReadyToShow }],
		["without the sandbox, as from an AppImage on Ubuntu 24.04", { args: ["--no-sandbox"] }],
	])("appears %s, and signals npm start", async (_, options) => {
		const app = await computer.start(options);
		await app.page.locator(".card").first().waitFor();
		expect(await windowVisibility(app)).toEqual([true]);
	});

	test("is not reported if it shows an error page", async () => {
		const app = computer.spawn({ beforeStart: failPage });
		await expect.poll(() => windowVisibility(app)).toEqual([true]);
		expect(await app.quit()).toBe(0);
		expect(app.hasReportedWindow).toBe(false);
	});

	test("is not reported while its page does not load, but a second start shows it and a quit ends it", async () => {
		const app = computer.spawn({ beforeStart: stallPage });
		await expect.poll(() => windowVisibility(app)).toEqual([false]);
		expect(await computer.spawn().ended).toBe(0);
		await expect.poll(() => windowVisibility(app)).toEqual([true]);
		expect(await app.quit()).toBe(0);
		expect(app.hasReportedWindow).toBe(false);
	});
});

test("a page that keeps crashing is reloaded only five times", async () => {
	const app = await computer.start();
	const reloadCount = await app.evaluate(async ({ webContents }) => {
		const [contents] = webContents.getAllWebContents();
		if (contents === undefined) throw new Error("there is no page");
		let count = 0;
		contents.reload = () => void count++;
		for (let crashes = 0; crashes < 7; crashes++) contents.emit("render-process-gone", {}, { reason: "crashed" });
		// Each reload is deferred by a timer, and timers fire in order.
		await new Promise((resolve) => setTimeout(resolve));
		return count;
	});
	expect(reloadCount).toBe(5);
});

describe("the self-test", () => {
	test("passes beside another instance, shows its result, and leaves the library alone", async () => {
		await computer.spawn({ env: { QUORATE_LIBRARY: computer.file("other library") } }).waitForWindow();
		const app = computer.spawn({ args: ["--self-test=280"] });
		expect(await app.ended, app.stdout).toBe(0);
		expect(app.dialogs).toMatchObject([{ options: { type: "info", message: "The self-test passed." } }]);
		expect(existsSync(computer.library)).toBe(false);
		const leftovers = readdirSync(computer.tempFolder, { recursive: true, encoding: "utf8" });
		expect(leftovers.filter((path) => /^quorate-self-test-.*library/.test(path))).toEqual([]);
	});

	test("fails when its page does not load within the time limit", async () => {
		const app = computer.spawn({ args: ["--self-test=5"], beforeStart: stallPage });
		expect(await app.ended).toBe(1);
		expect(app.dialogs).toMatchObject([
			{ options: { type: "error", detail: expect.stringContaining("The time limit was reached.") } },
		]);
	});

	test("fails when the user closes the window", async () => {
		const app = computer.spawn({ args: ["--self-test"], beforeStart: stallPage });
		await expect.poll(() => windowVisibility(app)).toHaveLength(1);
		await app.closeWindow();
		expect(await app.ended).toBe(1);
		expect(app.stdout).toContain("FAILED  open the window: The window was closed.");
		expect(app.dialogs).toEqual([]);
	});

	test.each([
		["from a desktop", {}, 1],
		["in CI", { env: { CI: "true" } }, 0],
		["in a terminal", { beforeStart: () => Object.assign(process.stdout, { isTTY: true }) }, 0],
	])("rejects a time limit that is no number, with a message box only if needed: %s", async (_, options, boxCount) => {
		const app = computer.spawn({ ...options, args: ["--self-test=soon"] });
		expect(await app.ended).toBe(1);
		expect(app.stdout).toContain("FAILED  start Quorate: Give the time limit in seconds");
		expect(app.dialogs).toHaveLength(boxCount);
	});
});
