/** The wiring of the Steps view, and the names of program messages in the window. */
import { expect, test } from "vitest";
import { writeSteppedLab } from "../../support/programs/stepped-lab.ts";
import { setUpWindow } from "./window-fixture.ts";

const { driver, openRun } = setUpWindow({ prepare: ({ library }) => writeSteppedLab(library) });

test("a student follows a message from step to step, and reads the whole error of a crash", async () => {
	const { page } = driver;
	const steps = page.getByRole("region", { name: "Steps", exact: true });
	await openRun({ lab: "sharing", time: "305ms" });
	await driver.showNodes();
	await page.getByText("Messages in transit").click();
	await page
		.locator(".workspace")
		.getByText(/^share #\d+/)
		.first()
		.waitFor();
	await driver.runUntil("340ms");

	await driver.showView("Steps");
	await steps.getByLabel("Show the steps of").selectOption({ label: "n1" });
	await steps.getByText("share_ok from n2").waitFor();
	await driver.button("Previous step").click();
	await steps.getByRole("button", { name: "share to n2" }).click();
	await steps.getByText("got 3").waitFor();
	expect(await steps.locator(".is-changed").innerText()).toBe("seen [1, 2] → [1, 2, 3]");
	await driver.clockAt("00:00.310").waitFor();
	expect(await driver.axe()).toEqual([]);
	await driver.keyboard.press("ArrowLeft");
	await steps.getByText("got 2").waitFor();
	expect(await page.locator(".program-states tr").allInnerTexts()).toEqual(
		[/n1\s+seen \[1, 2\]/, /n2\s+seen \[1, 2\]/, /n3\s+seen \[1\]/].map((row) => expect.stringMatching(row)),
	);

	await steps.getByRole("button", { name: "seen" }).press("Enter");
	await steps.getByText("got 1").waitFor();
	await steps.getByLabel("Message type").selectOption("share_ok");
	await steps.getByLabel("Skip unchanged").press("Space");
	await driver.keyboard.press("ArrowRight");
	await steps.getByText("got 2").waitFor();
	await driver.button("Next step").focus();

	await driver.keyboard.press("e");
	await page
		.getByRole("option", { name: /delivered to n2 .*: share$/ })
		.first()
		.waitFor();
	expect(await driver.pageText()).not.toContain("program.message");
	await page.getByLabel("Search all events").fill("kind=nodeCrashed");
	await page.getByRole("option", { name: /n3 crashed/ }).click();
	expect(await page.locator(".events-error").innerText()).toMatch(
		/^share\.js:6: Error: three is too many\nwhile handling share from n1/,
	);
});
