/** A student's assignment on the start page, its two saves, and the tools that it turns off. */

import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { exportPreview, selectExport } from "./export-dialog.ts";
import { eventually } from "./window-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const path = join(import.meta.dirname, "../../fixtures/assignments/format-9-solvers/one-link.assignment.json");
const fixture = setUpWindow();
const { driver } = fixture;

async function begin(): Promise<void> {
	await fixture.lab.chooseFile(path, () => driver.button(/Open a file/).click());
	await driver.page.getByLabel("Your name").fill("Student A");
	await driver.keyboard.press("Enter");
	await driver.button(/^One link/).click();
	await driver.page.locator(".lesson-foot .go").click();
	await driver.page.getByLabel("How many messages").fill("1");
}

test("the start page follows an assignment through a restart, a save, a change and the loss of its file", async () => {
	const { page } = driver;
	const cards = page.locator(".assignment-cards");
	await begin();
	await driver.button("Assignment").click();
	await driver.button("Start").click();
	await page.evaluate(() => sessionStorage.clear());
	await fixture.lab.reload();
	await cards.getByText("Begun, with 0 of 1 lesson done").waitFor();
	await driver.button("Open as Student A").click();
	await fixture.lab.saveFile(() => driver.button("Save the file to hand in…").click());
	await page.getByText("Then send “One link - Student A.quorate”").waitFor();
	await driver.button("Start").click();
	await cards.getByText("Check that it is in your downloads.").waitFor();
	await driver.button("Open the assignment").click();
	await driver.button(/^One link/).click();
	await page.getByLabel("How many messages").fill("2");
	await driver.button("Assignment").click();
	await driver.button("Start").click();
	await cards.getByText("Changed since you made the file").waitFor();
	await driver.button(/^Working:/).click();
	await fixture.lab.saveFile(() => driver.menuItem("Save progress for another computer…").click());
	await page.getByText("Do not send it to your teacher.").first().waitFor();

	rmSync(join(fixture.library, ".assignments"), { recursive: true });
	await page.evaluate(() => sessionStorage.clear());
	await fixture.lab.reload();
	await fixture.lab.chooseFile(path, () => driver.button("Open as Student A…").click());
	await page.getByText("Name: Student A").waitFor();
});

test("the solvers are off in an explored run, after a reload, and in another run of the lab", async () => {
	const { page } = driver;
	const expectOff = async (item: string): Promise<void> => {
		await driver.chooseMenuItem("Menu", item);
		await page.getByRole("dialog", { name: "This tool is turned off" }).waitFor();
		await driver.keyboard.press("Escape");
	};
	await begin();
	await driver.button(/^More/).click();
	await page.getByRole("menuitem", { name: /Explore with all tools/ }).click();
	await page.locator(".lab-head").waitFor();
	await expectOff("Find a failure…");
	await fixture.lab.reload();
	await page.locator(".lab-head").waitFor();
	await expectOff("Measure…");
	await fixture.openRun({ lab: "ping", commands: ["100ms crash server-1"], time: "4s" });
	await page.getByText("Your assignment turns off the search for causes").waitFor();
	await expectOff("Find a failure…");
	await driver.button("Export…").click();
	await exportPreview(page).locator("h1").waitFor();
	expect(await page.getByText("Looking for failures").count()).toBe(0);
	expect(await exportPreview(page).locator(".why").count()).toBe(0);
	await expect.poll(() => page.getByLabel("Explain failures").count(), eventually).toBe(0);
	await selectExport(page, "svg-timeline");
	await exportPreview(page).getByRole("img").waitFor();
	expect(await driver.button("The story’s request").count()).toBe(0);
	await selectExport(page, "svg-topology");
	await exportPreview(page).getByRole("img").waitFor();
	expect(await page.getByLabel("Show why it failed").count()).toBe(0);
});
