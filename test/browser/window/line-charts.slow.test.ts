/** Line charts follow the run, the theme and their container's width, without a new canvas for each change of data. */
import type { Locator } from "playwright-core";
import { beforeEach, expect, test } from "vitest";
import { lastCanvasFrame } from "../../support/browser/canvas-recorder.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow({ recordsCanvas: true });
const charts = (): Locator => driver.page.locator(".drives-curves canvas");
const pixelsOf = (canvas: Locator): Promise<string> =>
	canvas.evaluate((element) => (element as unknown as { toDataURL(): string }).toDataURL());

async function runUntilDay(day: number): Promise<void> {
	await driver.runUntil(`${day}d`);
	await driver.page.getByText(`day ${day} of 365`).waitFor();
}

/** Scrolls a chart into view, and waits until each drawing has had its turn. */
async function settledPixelsOf(canvas: Locator): Promise<string> {
	await canvas.scrollIntoViewIfNeeded();
	await driver.waitForFrames(30);
	return pixelsOf(canvas);
}

beforeEach(async () => {
	await openRun({ lab: "ten-thousand-drives", time: "3d" });
	await driver.showPanel("Drives");
	await driver.page.getByText("day 3 of 365").waitFor();
	await charts().nth(3).waitFor({ state: "attached" });
});

test("new data is drawn on the existing canvas", async () => {
	const before = await settledPixelsOf(charts().first());
	const canvas = await charts().first().elementHandle();
	await runUntilDay(9);
	await expect.poll(() => pixelsOf(charts().first()), eventually).not.toBe(before);
	expect(
		await canvas?.evaluate((element) => (element as unknown as { readonly isConnected: boolean }).isConnected),
	).toBe(true);
});

test("a chart out of view is repainted only when it is scrolled into view", async () => {
	// In a wide tab, the charts stand side by side and are all in view.
	await driver.page.setViewportSize({ width: 714, height: 500 });
	// A chart of another size gets a new canvas.
	await driver.waitForFrames(30);
	const before = await settledPixelsOf(charts().last());
	await driver.page.getByText("day 3 of 365").scrollIntoViewIfNeeded();
	await runUntilDay(9);
	await driver.waitForFrames(30);
	expect(await pixelsOf(charts().last())).toBe(before);
	await charts().last().scrollIntoViewIfNeeded();
	await expect.poll(() => pixelsOf(charts().last()), eventually).not.toBe(before);
});

test("a chart follows the system's colour scheme and the window's width", async () => {
	const light = await settledPixelsOf(charts().first());
	await driver.page.emulateMedia({ colorScheme: "dark" });
	await expect.poll(() => pixelsOf(charts().first()), eventually).not.toBe(light);
	const readWidth = async (locator: Locator): Promise<number> =>
		Math.round((await locator.boundingBox())?.width ?? Number.NaN);
	const widthBefore = await readWidth(charts().first());
	await driver.page.setViewportSize({ width: (driver.page.viewportSize()?.width ?? 0) - 40, height: 720 });
	await expect.poll(() => readWidth(charts().first()), eventually).toBeLessThan(widthBefore);
	expect(await readWidth(charts().first())).toBe(await readWidth(driver.page.locator(".drives-curves figure").first()));
});

const axisLabelsOf = async (selector: string, index: number): Promise<readonly string[]> =>
	(await lastCanvasFrame(driver.page, selector, index)).words.map(({ text }) => text);

test("an axis of counts has only whole ticks", async () => {
	const lostStripes = 2;
	await settledPixelsOf(charts().nth(lostStripes));
	expect((await axisLabelsOf(".drives-curves canvas", lostStripes)).filter((label) => !label.endsWith(" d"))).toEqual([
		"0",
		"1",
	]);
});

test("the charts of a long run count days, say when they have no data, and mark the time shown", async () => {
	await runUntilDay(30);
	await driver.showView("Charts");
	await driver.page.locator(".chart", { hasText: "Duration of finished requests" }).getByText("No data").waitFor();
	const canvas = driver.page.locator(".chart canvas").first();
	await canvas.waitFor();
	await expect.poll(() => axisLabelsOf(".chart canvas", 0), eventually).toContain("20 d");
	const atPresent = await settledPixelsOf(canvas);
	await driver.keyboard.press("Home");
	await expect.poll(() => pixelsOf(canvas), eventually).not.toBe(atPresent);
});
