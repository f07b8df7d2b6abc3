/** In a lesson, a click on the drawing causes the fault that the step's button would cause. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { required } from "../../../src/shared/errors.ts";
import { makeTestAssignment } from "../../support/teaching/assignment.ts";
import { faultClickLesson } from "../../support/teaching/fault-click-lesson.ts";
import { setUpSuiteWindow } from "./suite-window-fixture.ts";
import { eventually, WindowDriver } from "./window-driver.ts";

const fixture = setUpSuiteWindow({
	prepare({ library }) {
		mkdirSync(join(library, "lessons", "by-hand"), { recursive: true });
		writeFileSync(join(library, "lessons", "by-hand", "lesson.md"), faultClickLesson);
	},
});

const target = ({ page }: WindowDriver, name: string): Locator =>
	page.locator(".stage-view").getByRole("button", { name: new RegExp(`^${name}, `) });

async function expectLine({ page }: WindowDriver, text: string): Promise<void> {
	const line = page.locator(".lesson-invitation:visible");
	await expect.poll(async () => (await line.allInnerTexts()).join().trim(), eventually).toBe(text);
	await page.locator(".lesson-foot .go[aria-busy=false]").waitFor();
}

/** A straight link has an empty bounding box, which Playwright takes for invisible. */
async function centreOf(element: Locator): Promise<[x: number, y: number]> {
	const { x, y, width, height } = required((await element.boundingBox()) ?? undefined, "a box");
	return [x + width / 2, y + height / 2];
}

test("a click on the marked node or link runs the step, but not before the prediction, and another gets a hint", async () => {
	const { driver } = fixture;
	const { page } = driver;
	await driver.openLesson("By hand");
	await page.locator(".lesson-foot").getByRole("button", { name: "Start" }).click();
	await expectLine(driver, "Answer the question, then click server-1 to crash it.");
	await target(driver, "server-1").click();
	await expectLine(driver, "Not yet: answer the question first. Then click server-1 to crash it.");
	await page.getByRole("radio", { name: "Yes" }).check();
	await target(driver, "client-1").click();
	await expectLine(driver, "That is client-1. Click server-1 to crash it.");
	expect(await page.locator(".is-invited").count()).toBe(1);
	expect(await driver.axe()).toEqual([]);
	await target(driver, "server-1").click();
	await page.getByText("You expected").waitFor();
	await target(driver, "client-1").press("ArrowRight");
	expect(await page.locator(":focus").getAttribute("aria-label")).toMatch(/^server-1, down/);

	await expectLine(driver, "Click the link between client-1 and server-1 to cut it in a new run.");
	await page.mouse.click(...(await centreOf(page.locator(".link-hit.is-invited"))));
	await page.getByRole("heading", { name: "After the cut" }).waitFor();
	await expectLine(driver, "Click the link between client-1 and server-1 to heal it.");
	await driver.button("Heal the link").press("Enter");
	await page.getByRole("heading", { name: "The end" }).waitFor();
	await expectLine(driver, "");
});

test("a finger crashes the node in the class view of an assignment", async () => {
	const { assignment } = await makeTestAssignment({ lesson: faultClickLesson, seeds: 1 });
	const { page: first } = fixture.driver;
	const browser = required(first.context().browser() ?? undefined, "the browser");
	const context = await browser.newContext({ storageState: await first.context().storageState(), hasTouch: true });
	onTestFinished(() => context.close());
	const page = await context.newPage();
	const driver = new WindowDriver(page);
	await page.goto(new URL("/", first.url()).href);
	const chooser = page.waitForEvent("filechooser");
	await driver.button(/Open a file/).tap();
	const buffer = Buffer.from(JSON.stringify(assignment));
	await (await chooser).setFiles({ name: "a.assignment.json", mimeType: "application/json", buffer });
	await page.getByLabel("Your name").fill("Ada Lovelace");
	await driver.button("Begin").tap();
	await driver.button(/^By hand/).tap();
	await driver.chooseMenuItem("More", "Class view");
	await page.locator(".lesson-foot").getByRole("button", { name: "Start" }).tap();
	await page.getByRole("radio", { name: "Yes" }).tap();
	await expectLine(driver, "Click server-1 to crash it.");
	await target(driver, "server-1").tap();
	await page.getByRole("heading", { name: "After the crash" }).waitFor();
	expect(await target(driver, "server-1").getAttribute("aria-label")).toMatch(/^server-1, down/);
	expect(driver.pageErrors).toEqual([]);
});
