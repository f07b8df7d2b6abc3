/** "Find a failure" in the window. */
import { expect, test } from "vitest";
import { findClipped } from "../../support/browser/clipping.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();
const { driver, openRun } = fixture;

test("a search says what it tried without claiming a proof, and opens a failure paused at the violation", async () => {
	const { page } = driver;
	const dialog = page.getByRole("dialog");
	const seeds = dialog.getByLabel("Seeds", { exact: true });
	await openRun({ lab: "split-brain" });
	await driver.chooseMenuItem("Menu", "Find a failure…");
	await dialog.getByLabel("Check", { exact: true }).selectOption("one-writer");
	await dialog.getByLabel("Leave out the lab’s scenario").check();
	await seeds.fill("2");
	await driver.button("Start search").click();
	await dialog.getByText(/^Tried \d+ runs with 2 seeds\. This is no proof\./).waitFor();
	expect(await driver.axe()).toEqual([]);
	expect(await findClipped(page)).toEqual([]);

	await dialog.locator("#parameter-tokens").selectOption("ignored");
	await seeds.fill("200");
	await driver.button("Start search").click();
	const notice = page.locator(".lab .notice.warning", { hasText: /\(check “.*Faults: \d/ });
	await notice.waitFor();
	await page.locator(".side").getByText("failed", { exact: true }).first().waitFor();
	await page.locator(".run-mode", { hasText: "paused" }).waitFor();
	const faults = /Faults: (.*?)\.(?: |$)/.exec((await notice.textContent()) ?? "")?.[1];

	await fixture.lab.reload();
	await driver.chooseMenuItem("Menu", "Find a failure…");
	await dialog.getByRole("heading", { name: "Failure found" }).waitFor();
	expect((await dialog.locator("pre").textContent())?.replaceAll("\n", "; ")).toBe(faults);
	expect(await driver.axe()).toEqual([]);
	expect(await findClipped(page)).toEqual([]);
});
