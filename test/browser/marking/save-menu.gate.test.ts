import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { strFromU8, unzipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { findClipped } from "../../support/browser/clipping.ts";
import { buildHandIn, key } from "../../teaching/marking/course.ts";
import { teacherList } from "../e2e/teacher-list.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;

const chooseFile = (label: string, name: string, content: Uint8Array | string): Promise<void> =>
	driver.page
		.getByLabel(label)
		.last()
		.setInputFiles({ name, mimeType: "", buffer: Buffer.from(content) });
const selectInMenu = (name: string | RegExp): Promise<void> =>
	driver
		.button("Save the marks…")
		.click()
		.then(() => driver.page.getByRole("menuitem", { name }).click());

/** @returns the text of the saved file, or of the files in a ZIP archive */
async function expectSaved(fileName: string, action: () => Promise<void>): Promise<string> {
	const path = await fixture.lab.saveFile(action);
	expect(basename(path).replace(/^\d+ /, "")).toBe(`One link - ${fileName}`);
	if (path.endsWith(".csv")) return readFileSync(path, "utf8");
	return Object.values(unzipSync(readFileSync(path)))
		.map((bytes) => strFromU8(bytes))
		.join("");
}

async function expectUsableDialog(): Promise<void> {
	expect.soft([...(await findClipped(driver.page)), ...(await driver.axe())]).toEqual([]);
}

test("Save the marks has five entries, and every export of earlier releases can still be saved", async () => {
	const { page } = driver;
	const press = (name: string) => () => driver.button(name).click();
	const fill = (table: string) => () => chooseFile("Open the downloaded file…", "list.csv", table);
	const releaseAnswers = () => press("Release the answers")().then(() => page.getByText("You have released").waitFor());
	const hideAnswers = () => press("Hide the answers")().then(() => page.getByText("You chose to hide").waitFor());
	const selectGradebook = (label: string) => page.getByLabel("Where do the marks go?").selectOption({ label });
	await teacherList(driver).markWithKey(key);
	await chooseFile("Open files…", "ana.quorate", buildHandIn("Ana Ruiz", { who: "1" }, "0041001"));
	await page.getByText("Files: 1 marked.").waitFor();

	await driver.button("Save the marks…").click();
	await page.getByRole("menu").waitFor();
	expect(await page.getByRole("menuitem").count()).toBe(5);
	expect(await page.locator("[role=menuitem][aria-haspopup]").count()).toBe(0);
	await page.keyboard.press("Escape");

	expect(await expectSaved("marks.xlsx", () => selectInMenu("All marks for Excel"))).toContain("Ana Ruiz");
	expect(await expectSaved("marks.csv", () => selectInMenu("All marks as CSV"))).toContain("Ana Ruiz,0041001");

	await selectInMenu("Feedback for students…");
	await page.getByText("The assignment has no deadline").waitFor();
	await expectUsableDialog();
	expect(await expectSaved("feedback without answers.zip", press("Save feedback…"))).not.toContain("server-1");
	await selectInMenu("Feedback for students…");
	await releaseAnswers();
	expect(await expectSaved("feedback.zip", press("Save feedback…"))).toContain("server-1");

	await driver.button("Check the files…").click();
	expect(await expectSaved("files.csv", press("Save the file list…"))).toContain("ana.quorate");
	await page.keyboard.press("Escape");

	await selectInMenu("Marks for Moodle or Canvas…");
	await selectGradebook("Moodle: gradebook");
	await expectUsableDialog();
	expect(await expectSaved("Moodle gradebook.csv", press("Save the file…"))).toContain("0041001");
	await hideAnswers();
	await expectSaved("Moodle gradebook without answers.csv", press("Save the file…"));

	const worksheet =
		"Identifier,Full name,Grade,Maximum grade,Last modified (grade),Feedback comments\nParticipant 7,Ana Ruiz,,10,-,";
	await selectGradebook("Moodle: grading worksheet");
	await expectSaved("Moodle worksheet without answers.csv", fill(worksheet));
	await expectSaved("Moodle worksheet without answers.csv", press("Save a new table instead"));
	await releaseAnswers();
	expect(await expectSaved("Moodle worksheet.csv", fill(worksheet))).toContain("Participant 7,Ana Ruiz,2,");
	await expectSaved("Moodle worksheet.csv", press("Save a new table instead"));

	await selectGradebook("Canvas: gradebook");
	const gradebook = "Student,ID,SIS User ID,Section,One link (7)\nAna Ruiz,1,0041001,A,";
	expect(await expectSaved("Canvas gradebook.csv", fill(gradebook))).toContain("0041001,A,2");
	await expectSaved("Canvas gradebook.csv", press("Save a new table instead"));
	await page.keyboard.press("Escape");

	const backup = await fixture.lab.saveFile(() => selectInMenu(/backup/));
	expect(readFileSync(backup, "utf8")).toContain(key.assignment.id);
});
