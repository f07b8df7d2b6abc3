/** The sliders for load and latency, and Try this beside them, used without typing or opening a menu. */
import type { Core } from "cytoscape";
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { required } from "../../../src/shared/errors.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

/** Unlike the driver's `positionOf`, it leaves the details closed. */
async function pointOf(node: number): Promise<{ readonly x: number; readonly y: number }> {
	// A spare has a place only once it is the next one.
	await driver.page.waitForFunction((id) => {
		const { cy } = (document.querySelector(".topology-graph") as unknown as { _cyreg: { cy: Core } })._cyreg;
		return cy.getElementById(id).nonempty();
	}, `n${node}`);
	await driver.waitForFrames(2);
	return driver.page.locator(".topology-graph").evaluate((element, id) => {
		const box = element.getBoundingClientRect();
		const { x, y } = (element as unknown as { _cyreg: { cy: Core } })._cyreg.cy.getElementById(id).renderedPosition();
		return { x: box.x + x, y: box.y + y };
	}, `n${node}`);
}

/** Clicks a node, or its arrow to another one, short of that one's queue. */
async function click(node: number, other = node): Promise<void> {
	const [from, to] = [await pointOf(node), await pointOf(other)];
	await driver.page.mouse.click((2 * from.x + to.x) / 3, (2 * from.y + to.y) / 3);
}

async function dragToEnd(slider: Locator): Promise<void> {
	const { mouse } = driver.page;
	const { x, y, width, height } = required((await slider.boundingBox()) ?? undefined, "the slider");
	await mouse.move(x + width / 3, y + height / 2);
	await mouse.down();
	await mouse.move(x + width, y + height / 2, { steps: 6 });
	await mouse.up();
}

const sliderOf = (name: string): Locator => driver.page.getByRole("slider", { name, exact: true });
const expectValue = (name: string, text: RegExp): Promise<void> =>
	expect.poll(() => sliderOf(name).getAttribute("aria-valuetext"), eventually).toMatch(text);
const status = (text: RegExp): Locator => driver.page.locator(".status-sentence", { hasText: text });
const suggestion = (text: RegExp): Locator => driver.page.locator(".free-play-advice", { hasText: text });

test("the card of front-door is overloaded with the slider, and cured with its spares", async () => {
	await driver.playFreely("front-door");
	await status(/^Working/).waitFor();
	await suggestion(/Click the crowd/).waitFor();
	await click(0);
	await dragToEnd(sliderOf("Visitors"));
	await expectValue("Visitors", /^300 a second$/);
	await suggestion(/Add a server/).waitFor();
	await status(/^Partly working/).waitFor();
	for (const spare of [7, 8, 9, 10, 11]) await click(spare);
	await status(/^Working/).waitFor();
	await driver.button("Dismiss the suggestion").click();
	await suggestion(/Try this/).waitFor({ state: "detached" });
});

test("several key presses are one command, and Undo takes back the value and the suggestion", async () => {
	const parameters = { ratePerSecond: "100", meanWork: "18ms" };
	await openRun({ lab: "front-door", freePlay: true, parameters, time: "1ms" });
	await click(0);
	await sliderOf("Visitors").focus();
	for (const key of ["ArrowRight", "ArrowRight", "End", "Enter"]) await driver.page.keyboard.press(key);
	await suggestion(/Add a server/).waitFor();
	await expectValue("Visitors", /^300 /);
	await driver.button("Undo").click();
	await suggestion(/Click the crowd/).waitFor();
	await expectValue("Visitors", /^100 /);

	await click(0, 1);
	await dragToEnd(sliderOf("Latency"));
	await driver.page.getByText(/^2.s \(.*40.ms/).waitFor();
	await driver.button("Undo").click();
	await expectValue("Latency", /^40.ms$/);
});
