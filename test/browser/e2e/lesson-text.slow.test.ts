/** A step whose text does not fit its column, and the way back to it after a restart. */
import { expect, test } from "vitest";
import { readLesson } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { findHiddenInput } from "./open-question.ts";
import { resetWindow } from "./suite-window-fixture.ts";
import { eventually } from "./window-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;

/** Opens the third step of a lesson that has an extra part. The step asks for a number. */
async function openNumberQuestion(): Promise<void> {
	await driver.openLesson(readLesson("fifty-servers").lesson.title);
	await driver.page.getByRole("radio").first().check();
	await driver.page.locator(".lesson-foot .go.is-ready").click();
	await driver.button("Go to the next step").click();
	await driver.button("Enter a number").waitFor();
}

test("in a low window a step opens at its top, the main button leads to the field, and feedback scrolls into view", async () => {
	const { page } = driver;
	const expectInView = (): Promise<void> => expect.poll(() => findHiddenInput(page), eventually).toEqual([]);
	await page.setViewportSize({ width: 1024, height: 400 });
	await openNumberQuestion();
	await page.getByText("More below").waitFor();
	expect(await page.locator(".lesson-words").evaluate(({ scrollTop }) => scrollTop)).toBe(0);
	expect(await findHiddenInput(page)).not.toEqual([]);
	await driver.button("Enter a number").click();
	await expectInView();
	await page.getByText("More below").waitFor({ state: "detached" });
	await page.getByText("More above").click();
	await page.getByText("More below").waitFor();
	await driver.button("Enter a number").click();

	await driver.keyboard.type("1\n");
	await page.getByText("Your number is too low.").waitFor();
	const hiddenBelowPx = `(({ scrollHeight, scrollTop, clientHeight }) => scrollHeight - scrollTop - clientHeight)(
		document.querySelector(".lesson-words"))`;
	await expect.poll(() => page.evaluate(hiddenBelowPx), eventually).toBeLessThanOrEqual(1);
	expect(await driver.axe()).toEqual([]);
});

test("a new window offers the latest learner, and then continues at their step", async () => {
	const { page } = driver;
	await driver.button("Who is working?").click();
	await page.getByLabel("Name 1").fill("Ada");
	await driver.button("Begin").click();
	await openNumberQuestion();
	const position = await page.getByText(/^Step 3 of \d+$/).innerText();

	await resetWindow(fixture.lab);
	await driver.button("Continue as Ada").waitFor();
	await driver.button("Who is working?").waitFor();
	expect(await page.getByText(/lessons done/).count()).toBe(0);
	expect(await driver.axe()).toEqual([]);
	await driver.button("Continue as Ada").press("Enter");
	await page.getByText(/lessons done/).waitFor();
	await driver.keyboard.press("Enter");
	await driver.button("Enter a number").waitFor();
	await page.getByText(position, { exact: true }).waitFor();
});
