/** The dialog that makes a design task from the lab in the editor. */
import { expect, test } from "vitest";
import { EditorDriver } from "./editor-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const { driver } = setUpWindow();

test("a teacher's form survives a failed test and a reload, and the saved task can be reopened", async () => {
	const { page } = driver;
	const title = page.getByRole("dialog").getByLabel("Title", { exact: true });
	const balancer = page.getByRole("checkbox", { name: "balancer", exact: true });
	await new EditorDriver(driver).openTemplate("Web service");
	await driver.chooseMenuItem("More ways to save", "Make a design task…");
	await title.fill("A shop that stays open");
	await balancer.uncheck();
	await driver.button("Test the task").click();
	await page.getByText("balancer is a single point of failure").waitFor();
	expect(await driver.axe()).toEqual([]);

	await driver.button("Back to the lab").click();
	await page.reload();
	await driver.button("Make a design task…").click();
	await balancer.check();
	await driver.button("Test the task").click();
	await page.getByRole("region", { name: "2 instead of 3" }).getByRole("button", { name: "Mark as wrong" }).waitFor();
	expect(await driver.axe()).toEqual([]);
	await page.keyboard.press("Escape");
	await driver.button("Make a design task…").click();
	await driver.button("Back to the form").click();
	await page.getByRole("dialog").getByLabel("Goal").fill("Keep the shop open.");
	await driver.button("Show the results").click();
	await driver.button("Save the task").click();
	await page.getByText("Students get no points for").waitFor();

	await driver.button("Back to the lab").click();
	await driver.button("Labs").click();
	await driver.button("Edit the task").click();
	await expect.poll(() => title.inputValue()).toBe("A shop that stays open");
	await driver.button("Back to the lab").click();
	await driver.button("Labs").click();
	await driver.button("Start page").click();
	await page.getByText("A shop that stays open").waitFor();
});
