/** A jump in time on a computer that is slow to read the log. */
import { expect, test } from "vitest";
import { interceptResponses } from "../e2e/held-responses.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

test.each(["log.view", "log.facts"])("drawing, status and terminal are dimmed until %s has answered", async (call) => {
	const { page } = driver;
	const responses = await interceptResponses(page, [call]);
	await page.reload();
	await openRun({ lab: "one-computer", freePlay: true, time: "3s" });
	const opacities = (): Promise<unknown> =>
		page.evaluate(`[".topology-canvas", ".status-sentence", ".terminal-screen"]
			.map((selector) => getComputedStyle(document.querySelector(selector)).opacity < 1)`);
	await page.locator(".terminal textarea").waitFor();
	await driver.leaveTerminal();
	await expect.poll(opacities, eventually).toEqual([false, false, false]);
	responses.hold();
	await driver.keyboard.press("Home");
	await expect.poll(opacities, eventually).toEqual([true, true, true]);
	responses.release();
	await expect.poll(opacities, eventually).toEqual([false, false, false]);
});
