/** Files that reach the application from the system: as arguments, from a second instance, or as macOS sends them. */
import { cpSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Computer } from "../support/desktop/computer.ts";
import type { DesktopApp } from "../support/desktop/desktop-app.ts";
import { record } from "../support/hosts/command-line.ts";
import { TempFolder } from "../support/temp-folder.ts";

const folder = new TempFolder();
const homeworkPath = folder.file("homework.quorate");

beforeAll(async () => {
	await record(homeworkPath, ["ping"]);
});
afterAll(() => folder.remove());

const waitForSession = (page: Page): Promise<void> => page.locator(".lab").waitFor();

/** The state of each window, the oldest first. */
function windowStates(app: DesktopApp): Promise<readonly string[]> {
	return app.evaluate(({ BrowserWindow }) =>
		BrowserWindow.getAllWindows()
			.toSorted((a, b) => a.id - b.id)
			.map((window) => {
				if (window.isMinimized()) return "minimised";
				return window.isFocused() ? "focused" : "behind";
			}),
	);
}

test("a second instance restores the minimised window, and opens a file in its own working directory", async () => {
	const computer = await Computer.forTest();
	const app = await computer.start();
	await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.minimize());
	await expect.poll(() => windowStates(app)).toEqual(["minimised"]);
	expect(await computer.spawn().ended).toBe(0);
	await expect.poll(() => windowStates(app)).toEqual(["focused"]);
	expect(await computer.spawn({ args: ["homework.quorate"], cwd: folder.path }).ended).toBe(0);
	await waitForSession(app.page);
	expect(await windowStates(app)).toHaveLength(1);
});

test("a file URL, as Linux desktops pass it, is opened, and stays in Open Recent until that is cleared", async () => {
	const computer = await Computer.forTest();
	const name = "Ada's 1st run.quorate";
	cpSync(homeworkPath, computer.file(name));
	const app = await computer.start({ args: ["--some-switch", pathToFileURL(computer.file(name)).href] });
	await waitForSession(app.page);
	await app.driver.home();
	await app.clickMenu("File", "Open Recent", name);
	await waitForSession(app.page);
	await app.clickMenu("File", "Open Recent", "Clear List");
	expect(await app.menuItem("File", "Open Recent", name)).toBeUndefined();
});

test("a file that the OS sends before the application is ready is opened", async () => {
	const computer = await Computer.forTest();
	const app = await computer.start({
		env: { LAUNCH_FILE: homeworkPath },
		beforeStart: (electron) => {
			electron.app.once("will-finish-launching", () => {
				electron.app.emit("open-file", new Event("open-file"), process.env.LAUNCH_FILE);
			});
		},
	});
	await waitForSession(app.page);
	expect(await windowStates(app)).toHaveLength(1);
});

test("a file that the OS sends, and a menu item, reach only the focused window", async () => {
	const computer = await Computer.forTest();
	const app = await computer.start();
	await app.clickMenu("File", "New Window");
	const second = await app.windowPage(1);
	await second.locator(".card").first().waitFor();
	await expect.poll(() => windowStates(app)).toEqual(["behind", "focused"]);
	await app.evaluate((electron, path) => electron.app.emit("open-file", new Event("open-file"), path), homeworkPath);
	await waitForSession(second);
	await app.clickMenu("Help", "Keyboard Shortcuts");
	await second.getByRole("dialog", { name: "Keyboard shortcuts" }).waitFor();
	expect(await app.page.locator(".lab, [role=dialog]").count()).toBe(0);
});

test("a file that is not a session shows an error and is not added to the recent files", async () => {
	const computer = await Computer.forTest();
	writeFileSync(computer.file("essay.quorate"), "My holidays");
	const app = await computer.start({ args: ["essay.quorate"] });
	await app.page.locator(".notice", { hasText: "essay.quorate could not be opened." }).waitFor();
	expect(await app.menuItem("File", "Open Recent", "essay.quorate")).toBeUndefined();
});
