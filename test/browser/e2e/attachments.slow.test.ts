/** The window names the user's files where a session leaves it, and keeps them in a lab that is saved from the run. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { askLine } from "../../../src/shared/command/command-grammar.ts";
import { showSession, startDeclaredRun } from "./declared-run.ts";
import { chooseExport, exportDialog, selectExport } from "./export-dialog.ts";
import { setUpWindow } from "./window-fixture.ts";

const window = setUpWindow({ needsNewHost: true });
const { driver } = window;

async function openRunWithFile(): Promise<void> {
	const { client } = window;
	const session = await startDeclaredRun(client, { lab: "one-computer", time: "3s" });
	const runId = (await client.call("runs.list", {})).runs.find((run) => run.session === session)?.id ?? "";
	for (const content of ["name,points\nAda,15\n", "name,points\nAda,16\nBob,9\n"]) {
		const { id } = await client.call("runs.attach", { runId, data: btoa(content) });
		await client.call("runs.command", { runId, line: askLine("laptop", "save marks.csv", id), atUs: null });
	}
	await showSession(driver.page, session);
}

test("the export dialog names the file for a session and a replay", async () => {
	const { page } = driver;
	await openRunWithFile();
	await chooseExport(page, "session");
	await exportDialog(page).getByText("The session contains your file marks.csv").waitFor();
	await selectExport(page, "replay");
	await exportDialog(page).getByText("The replay contains your file marks.csv").waitFor();
});

test("Save as scenario gives a lab that has the file, and runs", async () => {
	const { page } = driver;
	await openRunWithFile();
	await driver.button("Menu").click();
	await driver.menuItem("This run").click();
	await page.getByRole("menuitem", { name: "Save as scenario" }).click();
	await page.getByText(/added to the scenario/i).waitFor();
	await page.keyboard.press("ControlOrMeta+s");
	const path = join(window.library, "labs", "one-computer-2", "attachments", "marks.csv");
	await expect.poll(() => readFileSync(path, "utf8")).toBe("name,points\nAda,15\n");
	await driver.button("Run the lab").click();
	await page.getByText("saved marks.csv (25B)").waitFor();
	expect(await page.locator("body").innerText()).not.toContain("sha256");
});
