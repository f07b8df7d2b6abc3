/** The served window in a browser that is too old. */
import { expect, test } from "vitest";
import { oldestBrowsers } from "../../../scripts/supported-browsers.ts";
import { setUpWindow } from "./window-fixture.ts";

const { driver } = setUpWindow();

test("a browser without Promise.withResolvers gets a message with the oldest supported versions", async () => {
	const { page } = driver;
	await page.addInitScript("delete Promise.withResolvers");
	await page.reload();
	expect((await page.locator("body").innerText()).trim()).toBe(
		`This browser is too old for Quorate, or a feature is turned off. Use at least ${oldestBrowsers}. (Missing: Promise.withResolvers)`,
	);
	expect(driver.pageErrors.splice(0)).toEqual([expect.stringContaining("no #root element")]);
});
