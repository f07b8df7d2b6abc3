/** Two learners take turns in one tab. The rules are tested in test/teaching/progress. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;
const sessionPath = join(import.meta.dirname, "../../fixtures/sessions/892db54/commit.quorate");
const listSessionFiles = (): readonly string[] =>
	readdirSync(fixture.library).filter((name) => name.endsWith(".quorate"));

async function selectInMenu(item: string): Promise<void> {
	await driver.button(/^Working:/).click();
	await driver.page.getByRole("menuitem", { name: item }).click();
}

async function begin(name: string): Promise<void> {
	await driver.page.getByLabel("Name 1").fill(name);
	await driver.button("Begin").click();
	await driver.button(`Working: ${name}`).waitFor();
}

test("the next learner finds neither a session nor its unfinished note, and the archive brings both back", async () => {
	const { page } = driver;
	const session = page.locator(".session-open");
	await driver.button("Who is working?").click();
	await begin("Student A");
	await fixture.lab.chooseFile(sessionPath, () => driver.button(/Open a file/).click());
	await page.locator(".lab").waitFor();
	await page.locator(".home").click();
	await session.click();
	await page.locator(".lab").waitFor();
	await driver.showPanel("Notes");
	await page.getByRole("textbox", { name: "Add note" }).fill("An unfinished thought");
	await driver.home();
	await driver.button("Start page").click();
	await session.waitFor();

	await selectInMenu("Somebody else is working…");
	await begin("Student B");
	await session.waitFor({ state: "detached" });
	expect(await driver.pageText()).not.toContain("commit");
	await page.goBack();
	await page.locator(".labs-page").waitFor();
	await page.goBack();
	await driver.button("Working: Student B").waitFor();
	await expect.poll(() => page.evaluate(() => history.state.run)).toBeNull();
	expect(await driver.pageText()).not.toContain("commit");

	await selectInMenu("Somebody else is working…");
	await driver.button(/^Student A/).click();
	await session.waitFor();
	await selectInMenu("Finish on this computer…");
	await driver.button("Remove without saving…").click();
	await driver.button("Back").click();
	const archive = await fixture.lab.saveFile(() => driver.button("Save and finish").click());
	await driver.button("Remove from this computer").waitFor();
	expect(listSessionFiles()).toEqual(["commit.quorate"]);
	await driver.button("Remove from this computer").click();
	await page.getByText("Your names and your work were removed from this computer.").waitFor();
	expect(listSessionFiles()).toEqual([]);
	expect(await page.evaluate(() => JSON.stringify(sessionStorage))).not.toContain("unfinished thought");

	await driver.button("Select your name…").click();
	await fixture.lab.chooseFile(archive, () => driver.button("Continue with a file…").click());
	await session.click();
	await page.locator(".lab").waitFor();
	await driver.showPanel("Notes");
	await page.getByText("An unfinished thought").first().waitFor();
});
