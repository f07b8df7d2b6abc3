/** The wiring of the Overview panel. Its sentences are tested in src/shared/overview. */
import { expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver } = setUpWindow({ colours: "light" });

test("a run opens with the Overview, which repairs faults in the present and in the past and leads to events", async () => {
	const { page } = driver;
	const faults = page.getByRole("region", { name: "What is broken now?" });
	const entry = (text: RegExp) => page.locator(".turning-point", { hasText: text });
	await driver.start("ping", "Start paused");
	await faults.getByText("No faults are active.").waitFor();
	await driver.runUntil("100ms");
	await driver.command("clock server-1 +2s");
	await driver.command("pause client-1");
	await driver.runUntil("200ms");

	await faults.getByRole("button", { name: /^Reset clock/ }).dblclick();
	await entry(/server-1 was reset/).waitFor();
	await expect
		.poll(() => faults.getByRole("listitem").allTextContents(), eventually)
		.toEqual(["client-1 is paused Resume"]);
	await driver.runUntil("300ms");

	await entry(/jumped 2 s ahead/).click();
	await driver.clock.filter({ hasText: "00:00.100" }).waitFor();
	await page.locator(".turning-point.is-later", { hasText: /server-1 was reset/ }).waitFor();
	await page.getByText("A repair here starts a new branch.").waitFor();
	await faults.getByRole("button", { name: /^Reset clock/ }).waitFor();
	expect(await driver.axe()).toEqual([]);

	// The branch keeps the faults that were given at the displayed time.
	await faults.getByRole("button", { name: /^Resume/ }).click();
	await page.getByText("branch 1", { exact: true }).waitFor();
	await entry(/client-1 resumed/).waitFor();
	await faults.getByRole("button", { name: /^Reset clock/ }).click();
	await faults.getByText("No faults are active.").waitFor();
});
