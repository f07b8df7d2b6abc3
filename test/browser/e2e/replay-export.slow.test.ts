/** The window's warnings and refusals before it exports a replay. */

import { cpSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { record } from "../../support/hosts/command-line.ts";
import { selectExport } from "./export-dialog.ts";
import { WindowDriver } from "./window-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow({
	async prepare({ library }) {
		cpSync("test/fixtures/sessions/python/nodes.quorate", join(library, "python.quorate"));
		const fault = ["--at", "100ms to 200ms crash one of web-*", "--until", "300ms"];
		await record(join(library, "hidden.quorate"), ["shopping-cart", ...fault]);
	},
});
const { driver } = fixture;

/** @returns the dialog's warnings */
async function chooseReplay(): Promise<readonly string[]> {
	await driver.button("Export…").click();
	await selectExport(driver.page, "replay");
	return driver.page.locator(".export-pane .tone-warning").allTextContents();
}

async function expectRefusal(reason: RegExp): Promise<void> {
	await driver.button("Save replay").click();
	await driver.page.getByText(reason).first().waitFor();
	// Exports run in order, so a replay would arrive before this file.
	await driver.button("Export…").click();
	const save = await selectExport(driver.page, "jsonl");
	expect(await fixture.lab.saveFile(() => save.click())).toMatch(/\.jsonl$/);
}

test("a host with Python warns that the replay lacks it", async () => {
	await fixture.openSession("python");
	expect(await chooseReplay()).toEqual([expect.stringMatching(/needs Python.*cannot explain it or branch/)]);
});

test("a run that is already open is refused once a lesson asks for its hidden fault", async () => {
	await fixture.openSession("hidden");
	const other = new WindowDriver();
	other.attach(await fixture.lab.openAnother());
	await other.openLesson("Review");
	await other.page.locator(".lesson-foot .go").click();
	await other.page
		.getByText(/^Step 2/)
		.first()
		.waitFor();
	await other.page.close();
	expect(await chooseReplay()).toEqual([expect.stringContaining("can see this run's hidden fault")]);
	await expectRefusal(/asks you to find a hidden fault/);
});

test("a run is refused while an assignment turns off the solvers for its lab", async () => {
	const assignment = "test/fixtures/assignments/format-9-solvers/one-link.assignment.json";
	await fixture.lab.chooseFile(assignment, () => driver.button(/Open a file/).click());
	await driver.page.getByLabel("Your name").fill("Student A");
	await driver.keyboard.press("Enter");
	await driver.button(/^One link/).waitFor();
	await fixture.openRun({ lab: "ping", time: "100ms" });
	expect(await chooseReplay()).toEqual([]);
	await expectRefusal(/A replay has these tools/);
});
