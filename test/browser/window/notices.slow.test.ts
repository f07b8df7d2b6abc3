/** Notices: their placement, lifetime and keyboard access. Also covers which control gets the Space key. */
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

const invalidFile = { name: "milk.txt", bytes: new TextEncoder().encode("milk") };

async function measureBox(
	element: Locator,
): Promise<{ readonly left: number; readonly right: number; readonly top: number; readonly bottom: number }> {
	const box = await element.boundingBox();
	if (box === null) throw new Error("the element is not visible");
	return { left: box.x, right: box.x + box.width, top: box.y, bottom: box.y + box.height };
}

/**
 * Returns the selectors whose elements the given element overlaps. Measures them in one evaluation, because a later
 * update may move them.
 */
async function findOverlapped(element: Locator, candidateSelectors: readonly string[]): Promise<readonly string[]> {
	return element.evaluate((overlay, selectors) => {
		interface Box {
			readonly left: number;
			readonly right: number;
			readonly top: number;
			readonly bottom: number;
		}
		interface MeasurableElement {
			getBoundingClientRect(): Box;
		}
		const { document } = globalThis as unknown as {
			readonly document: { querySelectorAll(selector: string): Iterable<MeasurableElement> };
		};
		const box = (overlay as unknown as MeasurableElement).getBoundingClientRect();
		const overlaps = (other: Box): boolean =>
			Math.min(box.right, other.right) - Math.max(box.left, other.left) > 1 &&
			Math.min(box.bottom, other.bottom) - Math.max(box.top, other.top) > 1;
		return selectors.filter((selector) =>
			[...document.querySelectorAll(selector)].some((other) => overlaps(other.getBoundingClientRect())),
		);
	}, candidateSelectors);
}

/** Parts of the run screen that a notice must never cover. */
const protectedSelectors = [".stage", ".transport", ".side", ".lab-head"];

test("an info notice and a warning cover nothing on the run screen, and can be dismissed by keyboard", async () => {
	await openRun({ lab: "front-door" });
	await driver.drop(invalidFile, ".stage");
	const warning = driver.page.locator(".notice.warning", { hasText: "“milk.txt” is not a Quorate session file." });
	await warning.waitFor();
	expect(await findOverlapped(warning, protectedSelectors)).toEqual([]);
	expect(await warning.locator("xpath=ancestor::*[@role='status']").count()).toBe(1);
	await driver.command("crash web-3");
	const note = driver.page.locator(".notice", { hasText: "crash web-3" });
	expect(await findOverlapped(note, protectedSelectors)).toEqual([]);
	expect(await driver.axe()).toEqual([]);
	await driver.page.locator(".stage").focus();
	await driver.tabTo("Dismiss");
	await driver.keyboard.press("Enter");
	await warning.waitFor({ state: "detached" });
	await driver.tabTo("Dismiss");
	await driver.keyboard.press("Escape");
	await note.waitFor({ state: "detached" });
	// No focused control captures the Space key.
	await driver.keyboard.press("Space");
	await driver.button("Pause").waitFor();
});

test("an error from a dialog's action is shown inside the dialog", async () => {
	await driver.selectLab("front-door");
	const dialog = driver.page.getByRole("dialog", { name: "Load balancing" });
	await dialog.getByLabel("Web servers", { exact: true }).fill("0");
	await driver.button("Start").click();
	const errorNotice = dialog.locator("[role=status] .notice.fault");
	await errorNotice.waitFor();
	expect(await findOverlapped(errorNotice, [".dialog-head", ".new-run"])).toEqual([]);
	expect(await driver.axe()).toEqual([]);
	expect(await driver.page.locator(".notice").count()).toBe(1);
	await errorNotice.getByRole("button", { name: "Dismiss" }).press("Enter");
	await errorNotice.waitFor({ state: "detached" });
	await dialog.waitFor();
	// Correcting the input clears the error without dismissing it.
	await driver.button("Start").click();
	await errorNotice.waitFor();
	await dialog.getByLabel("Web servers", { exact: true }).fill("5");
	await driver.button("Start paused").click();
	await driver.page.locator(".lab").waitFor();
	expect(await driver.page.locator(".notice").count()).toBe(0);
});

test("a warning covers nothing on the start page, and is removed on leaving the page", async () => {
	await driver.toLabs();
	await driver.page.locator(".card").first().waitFor();
	await driver.drop(invalidFile, "main");
	const warning = driver.page.locator(".notice.warning");
	await warning.waitFor();
	expect(
		await findOverlapped(warning, [".top-bar", ".section-head", ".topic-head", ".input", ".card", ".drop"]),
	).toEqual([]);
	await driver.page.locator(".home").click();
	await warning.waitFor({ state: "detached" });
});

test("a warning changes neither the stage's size nor its zoom", async () => {
	await openRun({ lab: "front-door" });
	for (let times = 0; times < 2; times++) await driver.chooseMenuItem("View", "Zoom in");
	const measureStage = async (): Promise<unknown> => [
		await measureBox(driver.page.locator(".topology")),
		await driver.positionOf("web-1"),
		await driver.positionOf("crowd"),
	];
	const before = await measureStage();
	await driver.drop(invalidFile, ".stage");
	const warning = driver.page.locator(".notice.warning");
	await warning.waitFor();
	expect(await measureStage()).toEqual(before);
	await warning.getByRole("button", { name: "Dismiss" }).click();
	await warning.waitFor({ state: "detached" });
	expect(await measureStage()).toEqual(before);
});

test("a notice replaced by a newer one stays available and can be dismissed separately", async () => {
	await openRun({ lab: "front-door" });
	await driver.command("crash web-3");
	await driver.page.locator(".note-line .notice", { hasText: "crash web-3" }).waitFor();
	expect(await driver.page.locator(".note-more").count()).toBe(0);
	await driver.command("crash web-4");
	await driver.page.locator(".note-line .notice", { hasText: "crash web-4" }).waitFor();
	const moreButton = driver.button("1 earlier message");
	await moreButton.click();
	const earlierNotice = driver.page.locator(".told-rows .notice");
	await earlierNotice.waitFor();
	expect(await earlierNotice.allInnerTexts()).toEqual(["crash web-3"]);
	expect(await findOverlapped(earlierNotice, protectedSelectors)).toEqual([]);
	expect(await driver.axe()).toEqual([]);
	expect(await moreButton.getAttribute("aria-expanded")).toBe("true");
	expect(await driver.page.locator(".note-line .notice").innerText()).toBe("crash web-4");
	await earlierNotice.getByRole("button", { name: "Dismiss" }).click();
	await earlierNotice.waitFor({ state: "detached" });
	await moreButton.waitFor({ state: "detached" });
});

test("ending a run needs no notice, and leaving the run screen clears all notices", async () => {
	await openRun({ lab: "front-door" });
	await driver.chooseMenuItem("Menu", "This run", "End run");
	await driver.button("Continue").waitFor();
	expect(await driver.page.locator(".notice").count()).toBe(0);
	await driver.button("Continue").click();
	await driver.page.locator(".notice", { hasText: "Ready to continue from" }).waitFor();
	await driver.page.getByText("Paused", { exact: true }).waitFor();
	await driver.home();
	await driver.page.locator(".labs-page").waitFor();
	await driver.page.locator(".notice").first().waitFor({ state: "detached" });
});

test("Space toggles playback after a button was clicked, but activates a button that was focused by keyboard", async () => {
	await openRun({ lab: "front-door" });
	const clicks = [
		() => driver.showView("Timeline"),
		() => driver.chooseMenuItem("View", "Zoom in"),
		() => driver.showPanel("Inspect"),
		() => driver.button("Next event").click(),
	];
	for (const click of clicks) {
		await click();
		await driver.keyboard.press("Space");
		await driver.button("Pause").waitFor();
		await driver.keyboard.press("Space");
		await driver.button("Play").waitFor();
	}
	await driver.tabTo("Whole run");
	await driver.keyboard.press("Space");
	await driver.page.getByRole("button", { name: "Whole run", pressed: true }).waitFor();
	expect(await driver.button("Play").count()).toBe(1);
	expect(await driver.page.locator("button:focus-visible").textContent()).toBe("Whole run");
});
