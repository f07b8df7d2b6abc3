/** Class view for a projector: the teacher counts votes, the class discusses and votes again, then the lab runs. */
import { expect, test } from "vitest";
import { eventually } from "./window-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const { driver, openRun } = setUpWindow();

test("the class view records two rounds of votes and shows the counts next to the result of the run", async () => {
	const { page } = driver;
	const nextButton = page.locator(".lesson-foot .go");
	await driver.openLesson("Who has my file?");
	await driver.button("More").click();
	await page.getByRole("menuitem", { name: "Class view" }).click();
	await driver.button("Save the file").click();

	const errorOption = "“I get an error.”";
	const opensOption = "“The file opens after a few seconds.”";
	await page.getByLabel(`Hands for ${errorOption}, First vote`).fill("12");
	await page.getByLabel(`Hands for ${opensOption}, First vote`).fill("4");
	await driver.button(`One more hand for ${opensOption}`).click();
	await page.getByText("17 answers").waitFor();
	expect(await page.locator(".stage-view").isVisible()).toBe(true);
	expect(await driver.axe()).toEqual([]);
	await driver.button("Discuss").click();
	await page.getByText("Talk to your neighbour for two minutes.", { exact: false }).waitFor();
	await page.getByLabel(`Hands for ${opensOption}, After the discussion`).fill("15");
	expect(await page.getByLabel(`Hands for ${errorOption}, First vote`).innerText()).toBe("12");

	await page.getByRole("radio", { name: /^The file opens/ }).check();
	await expect.poll(() => nextButton.innerText()).toContain("Crash texas-1");
	await nextButton.click();
	await page.getByText("You expected").waitFor();
	const voteCounts = page.locator(".hands-shown");
	expect(await voteCounts.count()).toBeGreaterThan(0);
	expect(await voteCounts.allInnerTexts()).toContainEqual(expect.stringContaining("15"));

	await driver.button("More").click();
	await page.getByRole("menuitem", { name: "End class view" }).click();
	await page.locator(".stage-view").waitFor();
	expect(await driver.axe()).toEqual([]);
});

test("a clicker shows all of a step's text before it steps, also from a button in the top bar", async () => {
	const { page, keyboard } = driver;
	const text = page.locator(".lesson-words");
	const readHiddenPx = (): Promise<number> =>
		text.evaluate(({ scrollHeight, clientHeight, scrollTop }) => scrollHeight - clientHeight - scrollTop);
	await page.setViewportSize({ width: 1024, height: 330 });
	await driver.openLesson("Who has my file?");
	await driver.chooseMenuItem("More", "Class view");
	await page.locator(".go.is-ready[aria-busy=false]").waitFor();
	await driver.button("Help").focus();
	expect(await readHiddenPx()).toBeGreaterThan(50);
	for (let hiddenPx = await readHiddenPx(); hiddenPx > 12; hiddenPx = await readHiddenPx()) {
		await keyboard.press("PageDown");
		expect(await readHiddenPx()).toBeLessThan(hiddenPx);
		expect(await driver.button("Save the file").getAttribute("aria-busy")).toBe("false");
	}
	await keyboard.press("PageDown");
	await driver.button("Choose an answer").waitFor();
	await keyboard.press("PageUp");
	await page.getByText(/^Step 1 of/).waitFor();
});

test("a clicker runs ahead to each fault and returns, wherever the focus is, but leaves Help its keys", async () => {
	const { page, keyboard } = driver;
	const stepTo = async (key: string, focused: string, time: string): Promise<void> => {
		await page.locator(focused).first().focus();
		await keyboard.press(key);
		await expect.poll(() => driver.exactTime(), eventually).toContain(time);
	};
	await openRun({ lab: "split-brain", time: "2s" });
	await stepTo("PageDown", ".topology-graph", "00:05.000");
	await page
		.locator(".turning-point-caption")
		.getByText(/^At 5.0 s, the link .* was cut/)
		.waitFor();
	await stepTo("PageDown", ".tab-row [aria-selected=true]", "00:05.5");
	await stepTo("PageUp", ".scrubber :is(input, [role=slider])", "00:05.000");

	await keyboard.press("F1");
	await page.locator(".help .guide").press("PageDown");
	await driver.waitForFrames(20);
	expect(await driver.exactTime()).toContain("00:05.000");
});
