/** What the window shows while a long run is repeated. */
import { expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

test("a line typed in the past appears at once, and returns to the prompt if its branch is cancelled", async () => {
	const { page } = driver;
	await openRun({ lab: "one-computer", freePlay: true, time: "590s" });
	// The trailing run is past this time, so the branch repeats everything.
	await page.getByRole("slider", { name: "Time in the run" }).fill("530000000");
	await driver.clockAt("08:50.000").waitFor();
	const prompt = page.locator(".terminal-field textarea");
	await prompt.fill("echo hello");
	await prompt.press("Enter");
	await page.locator(".terminal-unfinished", { hasText: "echo hello" }).waitFor();
	await page
		.locator(".run-mode", { hasText: /Branching.*%/ })
		.getByRole("button", { name: "Cancel" })
		.click();
	await expect.poll(() => prompt.inputValue(), eventually).toBe("echo hello");
	expect(await page.locator(".terminal-unfinished, .notice.is-fault").count()).toBe(0);

	await prompt.press("Enter");
	await page.getByRole("log").getByText("hello", { exact: true }).waitFor();
});
