/** Branching from a saved session, Undo and Redo, and "What if?". */
import { join } from "node:path";
import { expect, test } from "vitest";
import { record } from "../../support/hosts/command-line.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun, openSession } = setUpWindow({
	async prepare({ library }) {
		const args = ["front-door", "--seed", "1", "--set", "ratePerSecond=100", "--until", "3s", "--at", "1s crash web-2"];
		await record(join(library, "first.quorate"), args);
	},
});

test("a command in a saved session starts a new branch and leaves the main branch unchanged", async () => {
	await openSession("first");
	await driver.waitForRowState("web-1", "up");
	await driver.page.getByRole("slider", { name: "Time in the run" }).fill("500000");
	await driver.waitForRowState("web-2", "up");
	await driver.command("crash web-4");
	await driver.page.locator(".lab-head").getByText("branch 1", { exact: true }).waitFor();
	await driver.waitForRowState("web-4", "down");
	await driver.waitForRowState("web-2", "up");
	await driver.endRun();
	await driver.keyboard.press("6");
	const rows = driver.page.locator(".branch-row");
	await expect.poll(() => rows.count(), eventually).toBe(2);
	await rows.filter({ hasText: "main branch" }).getByRole("button", { name: "Show main branch" }).click();
	await driver.page.locator(".lab-head").getByText("main branch", { exact: true }).waitFor();
	await driver.keyboard.press("End");
	await driver.waitForRowState("web-2", "down");
	await driver.waitForRowState("web-4", "up");
	// Branch again, without a command.
	await driver.page.getByRole("slider", { name: "Time in the run" }).fill("700000");
	await driver.waitForRowState("web-2", "up");
	await driver.pressKey("f");
	await driver.page.locator(".lab-head").getByText("branch 2", { exact: true }).waitFor();
	// The branch is live: the scenario's fault is still planned, and a click ahead runs past it without a new branch.
	const slider = driver.page.getByRole("slider", { name: "Time in the run" });
	await expect.poll(() => slider.getAttribute("aria-description"), eventually).toContain("1 s: web-2 crashes");
	const { width = 0, height = 0 } = (await slider.boundingBox()) ?? {};
	await slider.click({ position: { x: width * 0.4, y: height / 2 } });
	await driver.waitForRowState("web-2", "down");
	await driver.page.getByText("Paused", { exact: true }).waitFor();
});

test("two quick clicks on Undo take back two faults, and Redo brings one back", async () => {
	await openRun({ lab: "front-door", commands: ["100ms crash web-1", "200ms crash web-2"], time: "300ms" });
	await driver.button("Undo").dblclick();
	await driver.page.locator(".branch-menu", { hasText: "without the crash of web-1" }).waitFor();
	await driver.button("Redo").click();
	await driver.page.locator(".branch-menu", { hasText: "without the crash of web-2" }).waitFor();
	await driver.waitForRowState("web-1", "down");
	await driver.waitForRowState("web-2", "up");
	await driver.page.getByText("Paused", { exact: true }).waitFor();
});

test("What if refuses an invalid value, and names the fault that fewer servers leave out", async () => {
	const { page } = driver;
	await openRun({ lab: "front-door", parameters: { servers: "6" }, commands: ["100ms crash web-6"], time: "200ms" });
	await driver.showPanel("What if?");
	await page.locator("#parameter-servers").fill("many");
	await driver.keyboard.press("Enter");
	await page.locator(".what-if-foot").getByRole("alert").getByText("many").waitFor();
	await page.locator("#parameter-servers").fill("5");
	await driver.button("Repeat and compare").click();
	await page.getByText("Left out: web-6 does not exist in the new run.").waitFor();
	await driver.showView("Differences");
	await page.locator(".beside-verdict", { hasText: "(6 vs. 5)" }).waitFor();
	await driver.button("Keep the new run").click();
	await page.getByText(/^The other run is saved in/).waitFor();
	expect(await page.locator("#parameter-servers").inputValue()).toBe("5");
});
