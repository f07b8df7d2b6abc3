/** The page in Moodle's default frame of 714 × 666 pixels, whose lower part is below the screen, and in full screen. */
import { writeFileSync } from "node:fs";
import type { Frame, Locator } from "playwright-core";
import { expect, test } from "vitest";
import { readBarePage } from "../../../src/main/files/page-file.ts";
import { required } from "../../../src/shared/errors.ts";
import { findClipped } from "../../support/browser/clipping.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpPage } from "./page-fixture.ts";

const fixture = setUpPage();
const { driver } = fixture;
const size = { width: 714, height: 666 };

/** @param allow the frame's permissions policy */
async function openInFrame(allow = "fullscreen *"): Promise<Frame> {
	writeFileSync(fixture.folder.file("framed.html"), readBarePage());
	const style = `width: ${size.width}px; height: ${size.height}px; margin: 250px 0 800px; border: 0`;
	const { page } = await fixture.open(
		`<!doctype html><iframe name="course" src="framed.html" allow="${allow}" style="${style}"></iframe>`,
	);
	return required(page.frame("course") ?? undefined, "the frame");
}

const button = (frame: Frame, name: string): Locator => frame.getByRole("button", { name, exact: true });

async function openLesson(frame: Frame, title: string): Promise<void> {
	await frame.getByText(title, { exact: true }).last().click();
	// The dialog is fixed in the frame, so a click on it cannot scroll the outer page.
	await driver.page.locator("iframe").evaluate((element) => element.scrollIntoView());
	await button(frame, "Work without a name").click();
}

/** Expects that the element is inside the frame without scrolling, and that nothing covers its centre. */
async function expectInView(target: Locator, least = { width: 24, height: 24 }): Promise<void> {
	const { box, isOnTop } = await target.evaluate((element) => {
		const box = element.getBoundingClientRect();
		const topmost = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
		return { box: box.toJSON() as DOMRect, isOnTop: element.contains(topmost) };
	});
	const isInside = box.left >= 0 && box.top >= 0 && box.right <= size.width + 1 && box.bottom <= size.height + 1;
	const isLargeEnough = box.width >= least.width && box.height >= least.height;
	expect
		.soft({ isInside, isOnTop, isLargeEnough }, `${target}: ${JSON.stringify(box)}`)
		.toEqual({ isInside: true, isOnTop: true, isLargeEnough: true });
}

test("a lesson shows its question beside the drawing, and its run does not scroll the outer page", async () => {
	const frame = await openInFrame();
	await openLesson(frame, "Who has my file?");
	await button(frame, "Save the file").waitFor();
	await driver.page.evaluate(() => window.scrollTo(0, 0));
	// A real click would scroll to the button. The run adds lines to the shell, which is below the screen.
	await button(frame, "Save the file").dispatchEvent("click");
	await frame.getByRole("radio").first().waitFor();
	expect(await driver.page.evaluate(() => window.scrollY)).toBe(0);
	for (const option of await frame.locator("label.choice").all()) await expectInView(option);
	await expectInView(frame.locator(".lesson-foot .go"));
	await expectInView(frame.locator(".stage-view").first(), { width: 400, height: 220 });
	await expectInView(frame.locator(".lesson-slider"), { width: 220, height: 24 });
	await expectInView(button(frame, "Full screen"), { width: 100, height: 24 });
	expect(await findClipped(frame)).toEqual([]);

	await button(frame, "Help").click();
	await frame.getByRole("searchbox").fill("Small screens");
	await frame.locator(".help-result").first().click();
	await expectInView(frame.getByRole("heading", { name: "Small screens" }), { width: 600, height: 16 });
});

test("the workbench fits, and keeps the typed code in full screen and after it", async () => {
	const frame = await openInFrame();
	await driver.page.setViewportSize({ width: 1024, height: 768 });
	await openLesson(frame, "Broadcast across partitions");
	const editor = frame.getByRole("textbox", { name: /^Code of / });
	await frame.getByRole("tab", { name: "Run" }).click();
	await frame.locator(".topology-graph").waitFor();
	await expectInView(frame.locator(".workbench-editor"), { width: 340, height: 380 });
	await expectInView(frame.locator(".topology-graph"), { width: 280, height: 200 });
	for (const name of ["Save and run", "Test", "Skip"]) await expectInView(button(frame, name));
	expect(await findClipped(frame)).toEqual([]);

	await editor.focus();
	await driver.keyboard.insertText("// typed in the frame\n");
	await button(frame, "Full screen").click();
	await button(frame, "Exit full screen").waitFor();
	await expect.poll(() => frame.evaluate(() => window.innerWidth), eventually).toBe(1024);
	expect(await editor.innerText()).toContain("// typed in the frame");
	// Menus are rendered outside the app's root element.
	await frame.getByRole("button", { name: /^Text size/ }).click();
	await frame.getByRole("menuitemradio", { name: "Normal" }).click();
	await button(frame, "Exit full screen").click();
	await button(frame, "Full screen").click();
	await button(frame, "Exit full screen").waitFor();
	// The browser handles Escape itself, and automation cannot send it there.
	await frame.evaluate(() => document.exitFullscreen());
	await button(frame, "Full screen").waitFor();
	expect(await editor.innerText()).toContain("// typed in the frame");
});

test("a design's plan is beside its task, and its run fits the frame and a small full screen", async () => {
	const frame = await openInFrame();
	await driver.page.setViewportSize({ width: 1024, height: 768 });
	await openLesson(frame, "A shop that survives any crash");
	await expectInView(button(frame, "Test my design"));
	await expectInView(frame.locator(".design-side"), { width: 240, height: 550 });
	await expectInView(frame.locator(".design canvas").first().locator(".."), { width: 420, height: 350 });
	await button(frame, "Play freely").click();
	await expectInView(frame.locator(".lab .stage"), { width: 380, height: 350 });
	expect(await findClipped(frame)).toEqual([]);
	await button(frame, "Full screen").click();
	await expect.poll(() => frame.evaluate(() => window.innerWidth), eventually).toBe(1024);
	expect(await findClipped(frame)).toEqual([]);
});

test("a message names the cause if the frame forbids full screen, or the browser has none", async () => {
	const frame = await openInFrame("fullscreen 'none'");
	await button(frame, "Full screen").click();
	await frame.getByText("This site does not allow Quorate to use the full screen.").waitFor();
	await frame.getByText("ask your teacher for a link").waitFor();

	// As on an iPhone.
	await frame.evaluate(() => Reflect.deleteProperty(Document.prototype, "fullscreenEnabled"));
	await button(frame, "Full screen").click();
	await frame.getByText("This browser cannot show a page in full screen.").waitFor();
});
