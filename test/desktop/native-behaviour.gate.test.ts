/** The keys, menus, links and frame that desktop users expect, with real input. */
import { expect, test } from "vitest";
import { Computer } from "../support/desktop/computer.ts";
import type { DesktopApp } from "../support/desktop/desktop-app.ts";

async function expectDisabled(app: DesktopApp, labels: readonly string[]): Promise<void> {
	const listDisabled = async (): Promise<unknown[]> =>
		(await app.menu()).filter(({ isEnabled }) => !isEnabled).map(({ path }) => path.split(" > ").at(-1));
	await expect.poll(listDisabled).toEqual(labels);
}

test("Undo and Redo act on the focused text, or else on the run, and the menus follow the page", async () => {
	const computer = await Computer.forTest();
	const app = await computer.start();
	const { driver, page } = app;
	const clipboardItems = ["Cut", "Copy", "Paste"];
	await expectDisabled(app, [
		"Open Recent",
		"Save",
		"Save As…",
		"Export…",
		"Verify",
		"Undo",
		"Redo",
		...clipboardItems,
		"Command Palette…",
	]);
	await driver.start("ping", "Start paused");
	await driver.runUntil("100ms");
	await driver.command("crash server-1");
	await driver.waitForRowState("server-1", "down");
	await expectDisabled(app, ["Open Recent", "Redo", ...clipboardItems]);

	await driver.showPanel("Notes");
	const note = page.getByRole("textbox", { name: "Add note" });
	await note.click();
	await expectDisabled(app, ["Open Recent", "Cut", "Copy"]);
	await computer.pressKeys("a", "ctrl+z", "ctrl+z", "ctrl+z", "ctrl+shift+z", "ctrl+shift+z", "ctrl+y");
	await expect.poll(() => note.inputValue()).toBe("a");
	await computer.pressKeys("ctrl+a");
	await expectDisabled(app, ["Open Recent"]);
	await app.clickMenu("Edit", "Undo");
	await expect.poll(() => note.inputValue()).toBe("");

	await app.evaluate(({ clipboard, Menu }) => {
		const { popup } = Menu.prototype;
		Menu.prototype.popup = function (options) {
			popup.call(this, options);
			process.env.IS_MENU_SHOWN = "yes";
		};
		return clipboard.writeText("pasted");
	});
	await note.click({ button: "right" });
	await expect.poll(() => app.evaluate(() => process.env.IS_MENU_SHOWN)).toBe("yes");
	await computer.pressKeys("p");
	await expect.poll(() => note.inputValue()).toBe("pasted");

	await driver.tab("Cluster").click();
	await driver.waitForRowState("server-1", "down");
	// Nothing can be redone, so no key has reached the run.
	await expectDisabled(app, ["Open Recent", "Redo", ...clipboardItems]);
	await computer.pressKeys("ctrl+z");
	await driver.waitForRowState("server-1", "up");
	await expectDisabled(app, ["Open Recent", ...clipboardItems]);
	await computer.pressKeys("ctrl+shift+z");
	await driver.waitForRowState("server-1", "down");

	await app.answerMessage("Discard");
	await app.quit();
	expect(app.dialogs).toMatchObject([{ options: { detail: expect.stringMatching(/^• Ping .*: your note$/) } }]);
	expect(app.requestedUrls.filter((url) => url.startsWith("http"))).toEqual([]);
});

test("the window zooms, follows the theme, and has its size again after a restart", async () => {
	const computer = await Computer.forTest();
	const first = await computer.start();
	await first.driver.button("Open a file…").waitFor();
	const readZoom = (): Promise<unknown> =>
		first.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.webContents.getZoomLevel());
	const levels = {
		"ctrl+equal": 0.5,
		"ctrl+plus": 1,
		"ctrl+KP_Add": 1.5,
		"ctrl+minus": 1,
		"ctrl+KP_Subtract": 0.5,
		"ctrl+0": 0,
	};
	for (const [key, level] of Object.entries(levels)) {
		await computer.pressKeys(key);
		await expect.poll(readZoom, { message: key }).toBe(level);
	}
	await computer.xdotool("mousemove", "800", "500", "keydown", "ctrl", "click", "4", "keyup", "ctrl");
	await expect.poll(readZoom).toBeGreaterThan(0);

	const readFrame = (app: DesktopApp): Promise<unknown> =>
		app.evaluate(({ BrowserWindow, nativeTheme }) => ({
			size: BrowserWindow.getAllWindows()[0]?.getSize(),
			isDark: nativeTheme.shouldUseDarkColors,
		}));
	await first.clickMenu("Window", "Light or Dark");
	await computer.xdotool("getactivewindow", "windowsize", "1100", "700");
	await expect.poll(() => readFrame(first)).toEqual({ size: [1100, 700], isDark: true });
	await first.quit();
	const second = await computer.start();
	await expect.poll(() => readFrame(second)).toEqual({ size: [1100, 700], isDark: true });
});

test("a built-in link opens the browser, another asks first, and other protocols do nothing", async () => {
	const computer = await Computer.forTest();
	const app = await computer.start();
	await app.driver.start("slack-2022", "Start paused");
	await app.driver.showPanel("Guide");
	const link = app.page.locator(".external-link").first();
	const builtIn = await link.getAttribute("href");
	await link.click();
	await expect.poll(() => app.openedUrls).toEqual([builtIn]);
	expect(app.dialogs).toEqual([]);

	const follow = async (href: string): Promise<void> => {
		await link.evaluate((element, address) => element.setAttribute("href", address), href);
		await link.click();
	};
	await follow("unknown-program:start");
	await follow("https://declined.invalid/");
	await expect
		.poll(() => app.dialogs)
		.toMatchObject([{ options: { message: "Open declined.invalid in your browser?" } }]);
	await app.answerMessage("Open");
	await follow("https://accepted.invalid/");
	await expect.poll(() => app.openedUrls).toEqual([builtIn, "https://accepted.invalid/"]);
});

test("after its page has died, the window returns to the same live run and unfinished note", async () => {
	const computer = await Computer.forTest();
	const app = await computer.start();
	await app.driver.start("ping", "Start paused");
	await app.driver.command("crash server-1");
	await app.driver.waitForRowState("server-1", "down");
	await app.driver.showPanel("Notes");
	await app.page.getByRole("textbox", { name: "Add note" }).fill("half a thought");
	await expectDisabled(app, ["Open Recent", "Cut", "Copy"]);
	await app.evaluate(({ BrowserWindow }) => {
		const [{ webContents }] = BrowserWindow.getAllWindows() as [Electron.BrowserWindow];
		process.kill(webContents.getOSProcessId(), "SIGKILL");
		return new Promise<void>((resolve) => webContents.once("did-finish-load", () => resolve()));
	});
	app.driver.attach(await app.windowPage(0));
	expect(await app.page.getByRole("textbox", { name: "Add note" }).inputValue()).toBe("half a thought");
	await app.driver.showPanel("Nodes");
	await app.driver.waitForRowState("server-1", "down");
	await app.driver.command("restart server-1");
	await app.driver.runUntil("1s");
	await app.driver.waitForRowState("server-1", "up");
});

test("at the terminal's prompt, Ctrl+W deletes a word, and no Unix key closes or reloads the window", async () => {
	const computer = await Computer.forTest();
	const { driver, page } = await computer.start();
	await driver.start("one-computer", "Start paused");
	const prompt = page.getByRole("textbox", { name: "Command, laptop" });
	await prompt.click();
	await computer.pressKeys("ctrl+w", "ctrl+d", "ctrl+z", "l", "s", "space", "a", "b", "ctrl+w");
	await computer.pressKeys("ctrl+r", "ctrl+a", "ctrl+e", "x");
	await expect.poll(() => prompt.inputValue()).toBe("ls x");
});

test("at the terminal's prompt, Ctrl+A and Ctrl+K edit the line, and after Esc Ctrl+K opens the palette", async () => {
	const computer = await Computer.forTest();
	const { driver, page } = await computer.start();
	await driver.start("one-computer", "Start paused");
	const prompt = page.getByRole("textbox", { name: "Command, laptop" });
	await prompt.click();
	await computer.pressKeys("s", "a", "b", "ctrl+a", "l", "Right", "ctrl+k", "x", "ctrl+e", "y");
	await expect.poll(() => prompt.inputValue()).toBe("lsxy");
	await computer.pressKeys("Left", "Left", "ctrl+u", "z");
	await expect.poll(() => prompt.inputValue()).toBe("zxy");
	expect(await page.getByRole("dialog").count()).toBe(0);
	await computer.pressKeys("Escape", "ctrl+k");
	await page.getByRole("dialog").waitFor();
});
