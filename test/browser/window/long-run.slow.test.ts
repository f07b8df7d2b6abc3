/** The window during a run of many days, whose clock is wide and whose facts are slow to read. */
import { expect, test } from "vitest";
import { interceptResponses } from "../e2e/held-responses.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const { driver, openRun } = fixture;

test("the clock ends before the speed menu at 1024x768", async () => {
	await driver.page.setViewportSize({ width: 1024, height: 768 });
	await openRun({ lab: "ten-thousand-drives", time: "12d" });
	await driver.keyboard.press(".");
	const clock = await driver.clock.locator("small").boundingBox();
	const speed = await driver.speed.boundingBox();
	expect((clock?.x ?? Number.NaN) + (clock?.width ?? Number.NaN)).toBeLessThanOrEqual(speed?.x ?? Number.NaN);
});

test("the busy indicator is shown while a paused run's view has outdated facts", async () => {
	const responses = await interceptResponses(driver.page, ["log.facts"]);
	await fixture.lab.reload();
	await openRun({ lab: "ten-thousand-drives", time: "2d" });
	await driver.showPanel("Drives");
	await driver.page.locator(".view-body[aria-busy=false] .drives-curves").waitFor();
	responses.hold();
	await driver.runUntil("3d");
	const indicator = driver.page.getByRole("status").filter({ hasText: "Reading…" });
	await indicator.waitFor();
	responses.release();
	await indicator.waitFor({ state: "detached" });
	expect(await driver.page.locator(".view-body").getAttribute("aria-busy")).toBe("false");
});
