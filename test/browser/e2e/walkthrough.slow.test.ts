/** The wiring of a walkthrough in the window: keys, the drawn labels and captions, and the class view. */
import { expect, test } from "vitest";
import { eventually } from "./window-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const { driver } = setUpWindow();

test("the arrow keys step through a walkthrough without motion, and no node moves", async () => {
	const { page, keyboard } = driver;
	const drawing = page.locator(".stage-view .lesson-drawing");
	const nodeBoxes = (): Promise<readonly unknown[]> =>
		Promise.all(
			[1, 2, 3, 4, 5].map((number) =>
				drawing.getByRole("img", { name: new RegExp(`^server-${number}, `) }).boundingBox(),
			),
		);
	await page.emulateMedia({ reducedMotion: "reduce" });
	await driver.openLesson("Raft");
	await page.locator(".lesson-foot").getByRole("button", { name: "Start" }).click();
	await driver.button("Follow one order").press("Enter");
	await drawing.getByText("an order").waitFor();
	const boxesAtStart = await nodeBoxes();

	await keyboard.press("ArrowRight");
	const label = await drawing
		.getByText(/^store entry \d+$/)
		.first()
		.textContent();
	const entry = Number(label?.split(" ").at(-1));
	await expect.poll(() => drawing.getByText(`follower, ${entry} entries`).count(), eventually).toBe(4);
	expect(await drawing.getByText("an order").count()).toBe(0);
	expect(await page.locator(".lesson-legend li").allInnerTexts()).toEqual(["earlier message", "changed", "leader"]);
	expect(await drawing.locator("animate, animateMotion").count()).toBe(0);
	expect(await driver.axe()).toEqual([]);

	await keyboard.press("ArrowLeft");
	await expect.poll(() => drawing.getByText(`follower, ${entry - 1} entries`).count(), eventually).toBe(4);
	await driver.button("4 of 4").click();
	await drawing.getByText("confirmed").waitFor();
	expect(await nodeBoxes()).toEqual(boxesAtStart);

	await driver.button("Back to the step").press("Enter");
	await driver.button("Crash both").waitFor();
	await page.locator(".lesson-clock").getByText("4.0 s").waitFor();
	await driver.button("Follow one order again").waitFor();
});
