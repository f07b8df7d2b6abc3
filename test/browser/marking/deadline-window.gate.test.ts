import { readFileSync, writeFileSync } from "node:fs";
import { zipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { findClipped } from "../../support/browser/clipping.ts";
import { buildHandIn, key } from "../../teaching/marking/course.ts";
import { teacherList } from "../e2e/teacher-list.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;
const teacher = teacherList(driver);

test("a teacher sets a late penalty and an extension, opens a newer download, and reviews a total", async () => {
	const { page } = driver;
	const chooseFile = (label: string, content: Uint8Array | string) =>
		page
			.getByLabel(label)
			.last()
			.setInputFiles({ name: "download.zip", mimeType: "", buffer: Buffer.from(content) });
	const download = (firstAnswer: string): Uint8Array =>
		zipSync({
			[`student1_1_90${firstAnswer}_a.quorate`]: buildHandIn("Student 1", { who: firstAnswer }),
			"student2_LATE_2_910_a.quorate": buildHandIn("Student 2"),
		});
	const totals = async () => (await page.locator(".marking-sum").allInnerTexts()).map((text) => text.split(" ")[0]);
	await teacher.markWithKey(key);
	await chooseFile("Open files…", download("2"));
	await page.getByText("Files: 2 marked.").waitFor();
	await page.getByLabel("Override total").fill("7");

	await driver.button("Deadline and attempts…").click();
	await page.getByRole("combobox", { name: "Late penalty" }).selectOption("day");
	await page.getByLabel("Override days late").fill("3");
	await page.getByLabel("Extension in days").fill("1");
	await page.getByText("Handed in 3 days late, with an extension of 1 day. Late penalty: 2 points.").waitFor();
	await page.getByLabel("Grace period in minutes").fill("24 h");
	await page.getByText("Late penalty: 1 point.").waitFor();
	await page.getByLabel("Grace period in minutes").fill("15");
	await page.getByText("Late penalty: 2 points.").waitFor();
	expect([...(await findClipped(page)), ...(await driver.axe())]).toEqual([]);
	await driver.button("Done").click();
	expect(await totals()).toEqual(["7", "2"]);

	await chooseFile("Open files…", download("1"));
	await page.getByText("Files: 2 marked, 2 replaced.").waitFor();
	await driver.button("Show the next").click();
	await page.getByText("You set the total to 7 when the hand-in had 4 of 10. Now it has 2 of 10.").waitFor();
	await driver.button("Withdraw my decision").click();
	await page.getByText("Review your decisions").waitFor({ state: "detached" });
	expect(await totals()).toEqual(["2", "2"]);
});

test("a teacher corrects the deadline, marks anonymously from the start, and gives 0 to a missing student", async () => {
	const { page } = driver;
	const chooseFile = (label: string, content: Uint8Array | string) =>
		page
			.getByLabel(label)
			.last()
			.setInputFiles({ name: "download.zip", mimeType: "", buffer: Buffer.from(content) });
	const stated = { ...key, assignment: { ...key.assignment, deadline: "2027-01-15T23:59+01:00" } };
	await teacher.markWithKey(stated);
	await page.getByLabel("Mark anonymously").check();
	await driver.button("Deadline and attempts…").click();
	await page.getByText("Students see: 15 January 2027, 23:59 (UTC+01:00)").waitFor();
	await page.locator("[type=datetime-local]").press("Backspace");
	await driver.button("Done").click();
	await page.getByText("Enter both a date and a time").waitFor();
	await page.locator("[type=datetime-local]").fill("2027-01-22T12:00");
	await page.getByLabel("Give 0 points to students without a submission").check();
	await driver.button("Done").click();

	await chooseFile(
		"Open files…",
		zipSync({ "ruizana_1_901_a.quorate": buildHandIn("Ana Ruiz", { why: "Ana was here" }) }),
	);
	await page.getByText("Files: 1 marked.").waitFor();
	await driver.button("Check the files…").click();
	await chooseFile("Open a class list…", "Student,ID,Section,Quiz\nAna Ruiz,1,A,\nBen Okoro,2,A,");
	await page.getByText("Students: 1 marked, 1 no submission.").waitFor();
	expect(await page.locator("body").innerText()).not.toMatch(/\bana\b|ruiz|okoro/i);
	await page.keyboard.press("Escape");
	await page.getByLabel("Mark anonymously").uncheck();
	expect(await page.getByRole("row", { name: /Ben Okoro/ }).innerText()).toMatch(/no submission\s+0 of 10/);
	await driver.button("Deadline and attempts…").click();
	await page.getByText("Students see: 22 January 2027, 12:00").waitFor();

	await driver.button("Done").click();
	await driver.button(/For teachers/).click();
	await teacher.rowButton(key.assignment.title, "Publish").click();
	const published = await fixture.lab.saveFile(() => teacher.saveButton("Save the file…").click());
	await driver.button("Start page").click();
	await fixture.lab.chooseFile(published, () => driver.button("Open a file…").click());
	const corrected = page.getByText(/^Deadline: 22 January 2027, 12:00 \(UTC[+-]\d\d:\d\d\)\.$/);
	await corrected.waitFor();

	await page.locator(".home").click();
	writeFileSync(published, JSON.stringify(stated.assignment));
	await fixture.lab.chooseFile(published, () => driver.button("Open a file…").click());
	await page.getByText("Your teacher changed the deadline after making this file").waitFor();
	await corrected.waitFor();
});

test("a stored key can be saved again, and a double click does not remove a class", async () => {
	const { page } = driver;
	const chooseFile = (label: string, content: Uint8Array | string) =>
		page
			.getByLabel(label)
			.last()
			.setInputFiles({ name: "a.quorate", mimeType: "", buffer: Buffer.from(content) });
	const removeButton = driver.button("Remove the class from this computer…");
	await teacher.markWithKey(key);
	await chooseFile("Open files…", buildHandIn("Student 1"));
	await page.getByText("Files: 1 marked.").waitFor();
	const backup = await fixture.lab.saveFile(() =>
		driver.chooseMenuItem("Save the marks…", "Save a backup of key and marks…"),
	);
	expect(JSON.parse(readFileSync(backup, "utf8"))).toEqual(key);

	await driver.button("Check the files…").click();
	await removeButton.dblclick();
	await page.keyboard.press("Escape");
	await page.keyboard.press("Escape");
	await page.getByText("Files: 1 marked.").waitFor();

	await driver.button("Check the files…").click();
	await removeButton.click();
	await page.getByRole("dialog", { name: "Remove this class?" }).waitFor();
	expect([...(await findClipped(page)), ...(await driver.axe())]).toEqual([]);
	await driver.button("Remove the class").click();
	await page.getByText("Open the folder with the hand-ins").waitFor();
	await driver.button(/For teachers/).click();
	await teacher.rowButton(key.assignment.title, "Mark").click();
	await page.getByText("Open the folder with the hand-ins").waitFor();
});
