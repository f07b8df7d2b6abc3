/** From a failure to its story and its fix, by mouse alone. */
import { expect, test } from "vitest";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

const pane = (name: string) => driver.page.getByRole("region", { name });
const guard = "Condition for a takeover, besides silence";
const brokenPair = {
	lab: "split-brain",
	freePlay: true,
	parameters: { tokens: "ignored", think: "300ms" },
	commands: ["2s cut server-1 server-2"],
	time: "7s",
};

test("the fix repeats the user's fault beside the original, and keeping it goes on there", async () => {
	await openRun(brokenPair);
	await driver.button("Show why").click();
	// Checking the tokens is found first, but it refuses orders, which a quorum does not.
	await driver.page.getByText("“Require a majority” would prevent it").waitFor();
	await driver.button("Try the fix").dblclick();
	await pane("This run: Your run").getByText(`${guard}: none`).waitFor();
	const fixed = pane("Other run: With the fix");
	await fixed.getByText("Require a majority").waitFor();
	await fixed.locator(".status-sentence", { hasText: /is cut/ }).waitFor();
	await fixed.getByText("3 checks OK so far").waitFor();
	await pane("This run: Your run").getByText("2 checks failed").waitFor();
	expect(await driver.clock.textContent()).toBe("00:07.000000");
	expect(await driver.axe()).toEqual([]);

	await driver.button("Keep the fix").click();
	await fixed.waitFor({ state: "detached" });
	await driver.showPanel("What if?");
	expect(await driver.page.locator("#parameter-guard").inputValue()).toBe("quorum");
	await driver.runUntil("8s");
});

test("a tool and a menu that are chosen right after closing a comparison are not lost", async () => {
	await openRun(brokenPair);
	await driver.button("Show why").click();
	await driver.button("Run without it").click();
	await driver.button("Close comparison").click();
	await driver.button("Close comparison").waitFor({ state: "detached" });
	await driver.page.getByRole("button", { name: "Crash", exact: true }).click();
	await driver.runUntil("7500ms");
	await driver.page.getByRole("button", { name: "Crash", exact: true, pressed: true }).waitFor();
});

test("Show why opens its story while a replay plays", async () => {
	await openRun({ ...brokenPair, time: "50s" });
	await driver.page.getByRole("slider", { name: "Time in the run" }).fill("7000000");
	await driver.button("Play").click();
	await driver.clock.filter({ hasNotText: "00:07.000000" }).waitFor();
	await driver.button("Show why").click();
	await driver.page.locator(".story h2").waitFor();
});
