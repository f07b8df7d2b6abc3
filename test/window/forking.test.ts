/** Branching from a saved session. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { holdWindow } from "../e2e/window-fixture.ts";
import { record } from "../support/command-line.ts";

const { hand } = holdWindow({
	async prepare({ library }) {
		const args = ["front-door", "--seed", "1", "--set", "ratePerSecond=100", "--until", "3s", "--at", "1s crash web-2"];
		await record(join(library, "first.quorate"), args);
	},
});

test("a command in a saved session starts a new branch and leaves the main branch unchanged", async () => {
	await hand.openSession("first");
	await hand.rowIn("web-1", "up");
	await hand.page.getByRole("slider", { name: "Time in the run" }).fill("500000");
	await hand.rowIn("web-2", "up");
	await hand.command("crash web-4");
	await hand.page.locator(".lab-head").getByText("branch 1", { exact: true }).waitFor();
	await hand.rowIn("web-4", "down");
	await hand.rowIn("web-2", "up");
	await hand.endRun();
	await hand.keyboard.press("5");
	const rows = hand.page.locator(".branch-row");
	await expect.poll(() => rows.count(), eventually).toBe(2);
	await rows.filter({ hasText: "main branch" }).getByRole("button", { name: "Show main branch" }).click();
	await hand.page.locator(".lab-head").getByText("main branch", { exact: true }).waitFor();
	await hand.keyboard.press("End");
	await hand.rowIn("web-2", "down");
	await hand.rowIn("web-4", "up");
	// Branch again, without a command.
	await hand.page.getByRole("slider", { name: "Time in the run" }).fill("700000");
	await hand.rowIn("web-2", "up");
	await hand.button(/^New branch here/).click();
	await hand.page.locator(".lab-head").getByText("branch 2", { exact: true }).waitFor();
});
