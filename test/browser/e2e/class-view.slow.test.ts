/** Class view for a projector: the teacher counts votes, the class discusses and votes again, then the lab runs. */
import { expect, test } from "vitest";
import { setUpWindow } from "./window-fixture.ts";

const { driver } = setUpWindow();

test("the class view records two rounds of votes and shows the counts next to the result of the run", async () => {
	const { page } = driver;
	const nextButton = page.locator(".lesson-foot .go");
	await driver.openLesson("Who has my file?");
	await driver.button("More").click();
	await page.getByRole("menuitem", { name: "Class view" }).click();
	await driver.button("Save the file").click();
	await page.locator(".stage-view").waitFor();
	await page.locator(".shows-text").waitFor();

	// The drawing and the result stay hidden until the class has decided.
	expect(await page.locator(".stage-view").count()).toBe(0);
	const errorOption = "“I get an error.”";
	const opensOption = "“The file opens after a few seconds.”";
	await page.getByLabel(`Hands for ${errorOption}, First vote`).fill("12");
	await page.getByLabel(`Hands for ${opensOption}, First vote`).fill("4");
	await driver.button(`One more hand for ${opensOption}`).click();
	await page.getByText("17 answers").waitFor();
	expect(await driver.axe()).toEqual([]);
	await driver.button("Discuss").click();
	await page.getByText("Talk to your neighbour for two minutes.", { exact: false }).waitFor();
	await page.getByLabel(`Hands for ${opensOption}, After the discussion`).fill("15");
	expect(await page.getByLabel(`Hands for ${errorOption}, First vote`).innerText()).toBe("12");

	await page.getByRole("radio", { name: /^The file opens/ }).check();
	await expect.poll(() => nextButton.innerText()).toContain("Crash texas-1");
	await nextButton.click();
	await page.locator(".stage-view").waitFor();
	await page.locator(".shows-text").waitFor();
	await page.getByText("You expected").waitFor();
	const voteCounts = page.locator(".hands-shown");
	expect(await voteCounts.count()).toBeGreaterThan(0);
	expect(await voteCounts.allInnerTexts()).toContainEqual(expect.stringContaining("15"));

	await driver.button("More").click();
	await page.getByRole("menuitem", { name: "End class view" }).click();
	await page.locator(".stage-view").waitFor();
	expect(await driver.axe()).toEqual([]);
});
