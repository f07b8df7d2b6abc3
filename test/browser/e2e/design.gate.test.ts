/** A design task in the window, by mouse. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { taskFiles } from "../../support/teaching/design-task.ts";
import { EditorDriver } from "./editor-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow({
	prepare({ library }) {
		const folder = join(library, "lessons", "canteen");
		mkdirSync(folder, { recursive: true });
		for (const [name, text] of Object.entries(taskFiles)) writeFileSync(join(folder, name), text);
	},
});

test("a student sees why the first design fails, improves it across a reload, and passes", async () => {
	const { driver, lab } = fixture;
	const { page } = driver;
	const editor = new EditorDriver(driver);
	const diagnosis = "Every visit needs the same web server.";
	await driver.button(/^Design tasks/).click();
	await page.getByRole("navigation", { name: "Design tasks" }).getByText("Design the canteen").click();
	await driver.button("Work without a name").click();
	await page.getByRole("list", { name: "Faults to survive" }).getByText("A region is lost.").waitFor();
	expect(await page.getByRole("main").innerText()).not.toMatch(/program|code|JavaScript/i);

	await driver.button("Test my design").click();
	await driver.button("Show the failure").click();
	await page.locator(".lab").getByText("Paused at the first failure.").waitFor();
	await driver.button("Back to my design").click();
	await page.getByRole("tabpanel", { name: "Test" }).getByText(diagnosis).waitFor();

	await driver.button(/^Add Web server/).click();
	await editor.drag("web-2", await editor.centreOf("Region west"));
	await page.getByText("2 of 2 spent").waitFor();
	expect(await driver.axe()).toEqual([]);
	await page.getByText("Saved", { exact: true }).waitFor();
	await lab.reload();
	await editor.part("web-2").waitFor();
	await page.getByText("You have changed the design since this test.").waitFor();

	await driver.button("Test my design").click();
	await page.getByText("Passed 4 of 4 levels").waitFor();
	await page.locator(".go.is-ready").waitFor();
	await driver.chooseMenuItem("Versions", "Start again");
	await page.getByText("1 of 2 spent").waitFor();
	await driver.button("Versions").click();
	await page.getByRole("menuitemradio", { name: "Passed: 2 × Web server in 2 regions" }).click();
	await driver.button("Play freely").click();
	await page.getByRole("region", { name: "Free play" }).waitFor();
	expect(await driver.nodeNames()).toContain("web-2");
});
