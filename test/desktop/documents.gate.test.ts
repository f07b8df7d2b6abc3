/** Files in real Electron: the title, Save, drops and the native dialogs. The rules are tested in test/hosts/documents. */

import { copyFileSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { dropFromDisk } from "../browser/e2e/drop-from-disk.ts";
import { EditorDriver } from "../browser/e2e/editor-driver.ts";
import { Desk, fixturePath, notesIn } from "../hosts/documents/desk.ts";
import { Computer } from "../support/desktop/computer.ts";
import type { DesktopApp } from "../support/desktop/desktop-app.ts";
import { record } from "../support/hosts/command-line.ts";

async function expectTitle(app: DesktopApp, title: string): Promise<void> {
	await expect
		.poll(() => app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.getTitle()))
		.toBe(title);
}

test("a dropped session opens at its start, keeps its note over a restart, and gets it with Ctrl+S", async () => {
	const computer = await Computer.forTest();
	const path = computer.file("week.quorate");
	await record(path, ["ping", "--until", "2s"]);
	const first = await computer.start();
	await first.driver.button("Open a file…").waitFor();
	await dropFromDisk(first.page, [path]);
	await expectTitle(first, "week.quorate · Ping · Quorate");
	await first.driver.button("Watch from the start").waitFor();
	expect(await first.driver.exactTime()).toBe("00:00.000000");
	await first.driver.showPanel("Notes");
	await first.page.getByRole("textbox", { name: "Add note" }).fill("mine");
	await first.driver.button(/^Add note/).click();
	await expectTitle(first, "week.quorate (unsaved changes) · Ping · Quorate");
	await first.quit();
	expect(notesIn(path)).toEqual([]);

	const app = await computer.start();
	await app.clickMenu("File", "Open Recent", "week.quorate");
	await app.page.getByText("changes are not in week.quorate yet").waitFor();
	await expectTitle(app, "week.quorate (unsaved changes) · Ping · Quorate");
	await computer.pressKeys("ctrl+s");
	await expectTitle(app, "week.quorate · Ping · Quorate");
	expect(notesIn(path)).toEqual(["mine"]);
	expect(app.dialogs).toEqual([]);

	writeFileSync(computer.file("report.html"), "old");
	await app.answerSave(computer.file("report"));
	await app.answerMessage("Replace");
	await app.clickMenu("File", "Export…");
	await app.driver.button("Save as HTML").click();
	await app.page.getByText("Saved as report.html").waitFor();
	expect(app.dialogs.at(-1)?.options.message).toBe("Replace “report.html”?");
	await app.driver.button("Show in folder").click();
	await expect.poll(() => app.revealedPaths).toEqual([computer.file("report.html")]);

	const bare = computer.file("no extension");
	renameSync(path, bare);
	await computer.spawn({ args: [bare] }).ended;
	await expectTitle(app, "no extension · Ping · Quorate");
	expect(app.driver.pageErrors).toEqual([]);
});

test("a command marks a saved live run as changed, and the lab editor keeps its own Save and Undo", async () => {
	const computer = await Computer.forTest();
	const app = await computer.start();
	const { driver, page } = app;
	await driver.start("ping", "Start paused");
	await app.answerSave(computer.file("live"));
	await app.clickMenu("File", "Save");
	await expectTitle(app, "live.quorate · Ping · Quorate");
	await driver.command("crash server-1");
	await expectTitle(app, "live.quorate (unsaved changes) · Ping · Quorate");
	const { mtimeMs } = statSync(computer.file("live.quorate"));

	const labPath = computer.file("own.yaml");
	copyFileSync(fixturePath("../../resources/labs/ping/lab.yaml"), labPath);
	await driver.home();
	await driver.toLabs();
	await driver.button(/^Build a lab/).click();
	await app.answerOpen(labPath);
	await driver.button("Open a lab file…").click();
	await new EditorDriver(driver).showText();
	const text = page.locator(".cm-content");
	await text.press("Control+Home");
	await page.keyboard.insertText("# first\n");
	await app.clickMenu("Edit", "Undo");
	await expect.poll(() => text.innerText()).not.toContain("# first");
	await app.clickMenu("Edit", "Redo");
	await app.clickMenu("File", "Save");
	await expect.poll(() => readFileSync(labPath, "utf8")).toContain("# first");
	await page.keyboard.insertText("# second\n");
	await computer.pressKeys("ctrl+s");
	await expect.poll(() => readFileSync(labPath, "utf8")).toContain("# second");
	expect(statSync(computer.file("live.quorate")).mtimeMs).toBe(mtimeMs);
});

test("marking opens its key and a folder of hand-ins in the native dialog, which remembers its folder", async () => {
	const computer = await Computer.forTest();
	mkdirSync(computer.file("course/class/group"), { recursive: true });
	copyFileSync(fixturePath("assignments/format-6/a-walkthrough.key.json"), computer.file("course/key.json"));
	copyFileSync(fixturePath("assignments/format-6/right.quorate"), computer.file("course/class/group/work.quorate"));
	const app = await computer.start();
	await app.driver.button(/For teachers/).click();
	await app.answerOpen(computer.file("course/key.json"));
	await app.driver.button("Open a key or course file…").click();
	await app.driver.button("Mark").click();
	await expectTitle(app, "Mark hand-ins · Quorate");
	await app.answerOpen(computer.file("course/class"));
	await app.driver
		.button(/folder/)
		.last()
		.click();
	await app.page.locator("tbody tr").first().waitFor();
	expect(app.dialogs.at(-1)?.options).toMatchObject({
		defaultPath: computer.file("course"),
		properties: ["openDirectory"],
	});
	expect(await app.page.locator(".notice.warning, .notice.fault").count()).toBe(0);
});

test("a received run that is unfinished can be watched to its end without changing the session", async () => {
	const computer = await Computer.forTest();
	const path = computer.file("week.quorate");
	const author = await Desk.forTest();
	const { id, session } = await author.startPaused();
	await author.runUntil(id, 2_500_000);
	await author.saveAs(session, path);
	const app = await computer.start({ args: [path] });
	await app.driver.button("Watch from the start").waitFor();
	await computer.pressKeys("Next");
	await app.page.getByText("Paused at point 1").waitFor();
	await computer.pressKeys("End");
	await app.driver.clockAt("00:02.").waitFor();
	await app.driver.button("Watch from the start").waitFor();
	await app.driver.button("Stop watching").click();
	await app.driver.button("Continue").waitFor();
	expect(await app.page.title()).toMatch(/^week\.quorate · /);
});
