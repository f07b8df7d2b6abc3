/** Phones and tablets: the drawing is above one panel, nothing is clipped, and taps are enough. */
import { expect, test } from "vitest";
import { required } from "../../../src/shared/errors.ts";
import { findClipped } from "../../support/browser/clipping.ts";
import { WindowDriver } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const phone = { width: 390, height: 844 };
const sizes = [{ width: 844, height: 390 }, { width: 768, height: 1024 }, phone];

/** Shows the start page on a touch screen. The fixture closes it. */
async function openOnPhone(): Promise<WindowDriver> {
	const { page } = fixture.driver;
	const storageState = await page.context().storageState();
	const context = await fixture.browser.newContext({ viewport: phone, storageState, hasTouch: true });
	const driver = new WindowDriver(await context.newPage());
	await driver.page.goto(page.url());
	return driver;
}

async function expectUnclipped(driver: WindowDriver): Promise<void> {
	for (const size of sizes) {
		await driver.page.setViewportSize(size);
		await driver.waitForFrames(3);
		expect.soft(await findClipped(driver.page), `${size.width} pixels`).toEqual([]);
	}
}

async function expectStacked(driver: WindowDriver, selectors: { drawing: string; panel: string }): Promise<void> {
	const boxOf = async (selector: string): Promise<{ y: number; width: number; height: number }> =>
		required((await driver.page.locator(selector).boundingBox()) ?? undefined, selector);
	const drawing = await boxOf(selectors.drawing);
	const panel = await boxOf(selectors.panel);
	expect([drawing.width, panel.width]).toEqual([phone.width, phone.width]);
	expect(panel.y).toBeGreaterThan(drawing.y + drawing.height - 1);
	await driver.button("Enlarge the drawing").tap();
	expect((await boxOf(selectors.drawing)).height).toBeGreaterThan(drawing.height + panel.height / 2);
}

test("the start page and a lesson fit", async () => {
	const driver = await openOnPhone();
	await driver.page.locator(".stop").first().waitFor();
	expect(await driver.button("Full screen").count(), "only a page in a frame has it").toBe(0);
	await expectUnclipped(driver);
	await driver.openLesson("Who has my file?");
	await driver.button("Save the file").tap();
	await driver.page.getByRole("radio", { name: /^The file opens/ }).tap();
	await expectUnclipped(driver);
	expect(await driver.axe()).toEqual([]);
	await expectStacked(driver, { drawing: ".lesson-stage", panel: ".lesson-step" });
});

test("a run, its menu and a dialog fit, and a tap on a node offers its faults", async () => {
	await fixture.openRun({ lab: "front-door", time: "300ms" });
	const driver = await openOnPhone();
	const { page } = driver;
	await driver.openSession();
	await page.locator(".run-summary").waitFor();
	await expectUnclipped(driver);
	await expectStacked(driver, { drawing: ".stage", panel: ".side" });
	await driver.button("Enlarge the drawing").tap();
	const { x, y } = await driver.positionOf("web-1");
	await page.touchscreen.tap(x, y);
	const stage = await page.locator(".stage").boundingBox();
	await page
		.locator(".side")
		.getByRole("button", { name: /^Crash/ })
		.tap();
	await page
		.locator(".side")
		.getByRole("button", { name: /^Repair/ })
		.waitFor();
	await driver.command("crash web-2");
	await page.locator(".lab-notices .notice").waitFor();
	expect((await page.locator(".stage").boundingBox())?.height).toBeCloseTo(stage?.height ?? 0, 0);

	await driver.button("Menu").tap();
	await expectUnclipped(driver);
	await driver.keyboard.press("Escape");
	await driver.button("Export…").tap();
	await page.getByRole("dialog").waitFor();
	await expectUnclipped(driver);
});

test("the command field asks for no capitals, and stays above a selected node's actions", async () => {
	const driver = await openOnPhone();
	const { page } = driver;
	await driver.openLesson("Who has my file?");
	await driver.button("Save the file").tap();
	await page.getByRole("radio", { name: /^The file opens/ }).tap();
	await page.locator(".lesson-foot .is-ready").tap();
	const field = page.getByLabel("Command, laptop");
	expect.soft(await field.getAttribute("autocapitalize")).toBe("none");
	await driver.button(/^tokyo-1/).tap();
	await driver.button(/^Crash$/).waitFor();
	const { y, height } = required((await field.boundingBox()) ?? undefined, "the command field");
	expect((await page.locator(".lesson-acts").boundingBox())?.y).toBeGreaterThanOrEqual(y + height);
});
