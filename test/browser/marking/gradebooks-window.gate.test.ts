import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { strFromU8, unzipSync, zipSync } from "fflate/browser";
import readXlsxFile from "read-excel-file/node";
import { expect, test } from "vitest";
import { buildHandIn, Course, key, moodlePath } from "../../teaching/marking/course.ts";
import { buildWorkbook, listRows } from "../../teaching/marking/workbooks.ts";
import { teacherList } from "../e2e/teacher-list.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;

test("the window hides names, reads a workbook, and saves the same files as the command line, under names of their own", async () => {
	const { page } = driver;
	const files = {
		[moodlePath("Participant", 1, "Ana Ruiz.quorate")]: buildHandIn("Ana Ruiz", { why: "By Ana Ruiz" }, "0041001"),
		[moodlePath("Participant", 2, "Ben Okoro.quorate")]: buildHandIn("Ben Okoro", { who: "1" }, "0041002"),
	};
	const worksheet = [
		"Identifier,Status,Grade,Maximum grade,Last modified (grade),Feedback comments",
		...[1, 2].map((id) => `Participant ${id},Submitted for grading,,25.00,-,`),
	].join("\n");
	const chooseFile = (label: string, name: string, content: Uint8Array | string): Promise<void> =>
		page
			.getByLabel(label)
			.last()
			.setInputFiles({ name, mimeType: "", buffer: Buffer.from(content) });
	const selectInMenu = async (name: string): Promise<void> => {
		await driver.button("Save the marks…").click();
		await page.getByRole("menuitem", { name }).click();
	};
	await teacherList(driver).markWithKey(key);
	await chooseFile("Open files…", "class.zip", zipSync(files));
	await page.getByText("Files: 2 marked.").waitFor();
	await driver.button("Check the files…").click();
	await chooseFile("Open a class list…", "list.xlsx", buildWorkbook({ Class: listRows }));
	await page.getByText("Columns used: “Name” (name), “SID” (student number).").waitFor();
	await page.getByRole("dialog").getByText("Students: 2 marked.").waitFor();
	expect(await page.content()).not.toMatch(/Ruiz|Okoro|4100[12]/);
	await page.keyboard.press("Escape");

	await selectInMenu("Marks for Moodle or Canvas…");
	await page.getByText("The feedback gives no answer away.").waitFor();
	const filled = await fixture.lab.saveFile(() => chooseFile("Open the downloaded file…", "sheet.csv", worksheet));
	await page.getByText("scaled from a maximum of 10").waitFor();
	await page.keyboard.press("Escape");
	await selectInMenu("Feedback for students…");
	await page.getByText("The feedback gives no answer away.").waitFor();
	const feedback = await fixture.lab.saveFile(() => driver.button("Save feedback…").click());
	expect([filled, feedback].map((path) => basename(path).replace(/^\d+ /, ""))).toEqual([
		"One link - Moodle worksheet without answers.csv",
		"One link - feedback without answers.zip",
	]);

	const course = new Course(files);
	await course.mark({ for: "moodle", fill: course.write("sheet.csv", worksheet), withAnswers: false });
	expect(course.columns(["Grade"])).toEqual(["10", "5"]);
	expect(readFileSync(filled, "utf8")).toBe(course.read("marks.csv"));
	expect(Object.values(unzipSync(readFileSync(feedback))).map((bytes) => strFromU8(bytes))).toEqual(course.pages());

	const workbook = await fixture.lab.saveFile(() => selectInMenu("All marks for Excel"));
	expect(workbook).toMatch(/One link - marks\.xlsx$/);
	await course.mark({ out: "marks.xlsx" });
	expect(await readXlsxFile(workbook)).toEqual(await readXlsxFile(course.file("marks.xlsx")));
});
