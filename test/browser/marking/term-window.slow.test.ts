import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { findClipped } from "../../support/browser/clipping.ts";
import { buildHandIn, key } from "../../teaching/marking/course.ts";
import { teacherList } from "../e2e/teacher-list.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;
const teacher = teacherList(driver);

const chooseFile = (label: string, content: Uint8Array | string) =>
	driver.page
		.getByLabel(label)
		.last()
		.setInputFiles({ name: "a.quorate", mimeType: "", buffer: Buffer.from(content) });

test("a course's list and rule reach its assignment, whose marks reach the course's table", async () => {
	const { page } = driver;
	await teacher.markWithKey(key);
	await driver.button("Deadline and attempts…").click();
	await page.getByLabel("Name of a student who has not handed in yet").fill("Ana Ruiz");
	await driver.button("Add this name").click();
	await page.getByLabel("Extension in days").fill("1");
	await driver.button("Done").click();
	await driver.button(/For teachers/).click();
	await driver.button("Make a course").click();
	await page.getByLabel("Title of the course").fill("Networks");
	await page.getByRole("checkbox", { name: /^One link last changed/ }).check();
	await driver.button(/For teachers/).click();

	await teacher.rowButton("Networks", "Mark").first().click();
	await driver.button("Class list and late rule…").click();
	await chooseFile("Open a class list…", "Name,Number\nAna Ruiz,101\nBen Okoro,102");
	await page.getByText("The class list has 2 students.").waitFor();
	await page.getByRole("combobox", { name: "Late penalty" }).selectOption("day");
	expect([...(await findClipped(page)), ...(await driver.axe())]).toEqual([]);
	await driver.button("Save").click();
	await driver.button(`Mark ${key.assignment.title}`).click();
	await chooseFile("Open files…", buildHandIn("Ana Ruiz", {}, "101"));
	await page.getByText("Files: 1 marked.").waitFor();
	await driver.button("Save and open the next answer").click();
	await page.getByRole("radio", { name: "2" }).check();
	await driver.button("Deadline and attempts…").click();
	await page.getByLabel("Override days late").fill("3");
	await page.getByRole("dialog").getByText("with an extension of 1 day. Late penalty: 2 points.").waitFor();
	await driver.button("Done").click();
	await driver.button("Marks of the course").click();
	await page.getByRole("row", { name: /Ana Ruiz 101 4 ?late 4 of 10$/ }).waitFor();
	await page.getByRole("row", { name: "Ben Okoro 102 no submission –" }).waitFor();
	expect([...(await findClipped(page)), ...(await driver.axe())]).toEqual([]);

	await driver.button("Class list and late rule…").click();
	await page.getByLabel("Deduct").fill("5");
	await driver.button("Save").click();
	await page.getByText("Ana Ruiz: from 4 to 5 points").waitFor();
	await driver.button("Change these points").click();
	await page.getByRole("row", { name: /5 of 10$/ }).waitFor();
	await page.reload();
	const saved = await fixture.lab.saveFile(() => driver.chooseMenuItem("Save the table…", "As CSV"));
	expect(readFileSync(saved, "utf8")).toContain("Ana Ruiz,101,,5,5,5,10,");
});
