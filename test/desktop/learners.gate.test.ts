/** A shared computer in real Electron: recent files, and the native dialogs of finishing. */
import { copyFileSync, existsSync } from "node:fs";
import { expect, test } from "vitest";
import { fixturePath } from "../hosts/documents/desk.ts";
import { Computer } from "../support/desktop/computer.ts";

test("Open Recent lists only the learner's files, and finishing waits for a confirmation after the save", async () => {
	const computer = await Computer.forTest();
	const [path, archive] = [computer.file("mine.quorate"), computer.file("work.qarchive")];
	copyFileSync(fixturePath("sessions/892db54/commit.quorate"), path);
	const app = await computer.start();
	const { driver, page } = app;
	const isRecent = async (): Promise<boolean> =>
		(await app.menuItem("File", "Open Recent", "mine.quorate")) !== undefined;
	const selectInMenu = async (item: string): Promise<void> => {
		await driver.button(/^Working:/).click();
		await page.getByRole("menuitem", { name: item }).click();
	};
	await driver.button("Who is working?").click();
	await page.getByLabel("Name 1").fill("Student A");
	await driver.button("Begin").click();
	await driver.button("Working: Student A").waitFor();
	await app.answerOpen(path);
	await driver.button("Open a file…").click();
	await page.locator(".lab").waitFor();
	await expect.poll(isRecent).toBe(true);
	await driver.home();
	await driver.button("Start page").click();

	await selectInMenu("Somebody else is working…");
	await driver.button("Work without a name").click();
	await expect.poll(isRecent).toBe(false);
	await selectInMenu("Somebody else is working…");
	await driver.button(/^Student A/).click();
	await expect.poll(isRecent).toBe(true);

	await selectInMenu("Finish on this computer…");
	await app.answerSave(archive);
	await driver.button("Save and finish").click();
	await driver.button("Remove from this computer").waitFor();
	expect([existsSync(archive), await page.locator(".session-open").count()]).toEqual([true, 1]);
	await driver.button("Remove from this computer").click();
	await driver.button("Who is working?").waitFor();

	await app.answerOpen(archive);
	await driver.button("Open a file…").click();
	await driver.button("Working: Student A").waitFor();
	await page.locator(".session-open").waitFor();
	expect(await isRecent()).toBe(false);
	expect(driver.pageErrors).toEqual([]);
});
