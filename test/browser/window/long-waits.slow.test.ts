/** What the window shows while a long run is repeated. */
import { expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

test("lines typed in the past appear at once, and one Cancel returns them all to the prompt", async () => {
	const { page } = driver;
	await openRun({ lab: "one-computer", freePlay: true, time: "590s" });
	// The trailing run is past this time, so the branch repeats everything.
	await page.getByRole("slider", { name: "Time in the run" }).fill("530000000");
	await driver.clockAt("08:50.000").waitFor();
	const prompt = page.locator(".terminal-field textarea");
	await prompt.fill("echo hello");
	await prompt.press("Enter");
	await page.locator(".terminal-unfinished", { hasText: "echo hello" }).waitFor();
	for (const line of ["pwd", "date"]) {
		await prompt.fill(line);
		await prompt.press("Enter");
	}
	await page
		.locator(".run-mode", { hasText: /Branching.*%/ })
		.getByRole("button", { name: "Cancel" })
		.click();
	await expect.poll(() => prompt.inputValue(), eventually).toBe("echo hello\npwd\ndate");
	expect(await page.locator(".terminal-unfinished, .notice.is-fault").count()).toBe(0);

	await prompt.press("Enter");
	await page
		.getByRole("log")
		.getByText(/^hello$/m)
		.waitFor();
});
