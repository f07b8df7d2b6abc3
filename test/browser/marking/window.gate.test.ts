import { readFileSync } from "node:fs";
import { zipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { findClipped } from "../../support/browser/clipping.ts";
import { createHandIn, goodAnswers, makeTestAssignment, pingLesson } from "../../support/teaching/assignment.ts";
import { teacherList } from "../e2e/teacher-list.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;

async function expectAccessibleAndUnclipped(screen: string): Promise<void> {
	expect.soft([...(await findClipped(driver.page)), ...(await driver.axe())], screen).toEqual([]);
}

test("a teacher marks a 20-question assignment, assigns a file to a student, corrects the answer key and fills a Canvas gradebook", async () => {
	const { page } = driver;
	const extraQuestions = Array.from(
		{ length: 15 },
		(_, index) => `\n:::number{#n${index} answer=1}\nHow many links are there?\n:::\n`,
	);
	const key = await makeTestAssignment({ seeds: 1, lesson: pingLesson + extraQuestions.join("") });
	const chooseFile = (label: string, name: string, content: Uint8Array | string) =>
		page
			.getByLabel(label)
			.last()
			.setInputFiles({ name, mimeType: "", buffer: Buffer.from(content) });
	const totals = () => page.locator(".marking-sum").allInnerTexts();
	await teacherList(driver).markWithKey(key);
	for (const [name, number] of [
		["Same Name", "41"],
		["Same Name", "42"],
		["Typo", ""],
	] as const) {
		const path = createHandIn({
			folder: fixture.folder,
			key,
			student: { name, number },
			answers: { ...goodAnswers, n0: "2" },
		});
		await chooseFile("Open files…", "class.zip", zipSync({ "a.quorate": readFileSync(path) }));
	}
	await page.getByText("Files: 3 marked.").waitFor();
	await page.getByRole("rowheader", { name: "Same Name 41" }).waitFor();
	await page.getByLabel("Your points").pressSequentially("15");
	expect(await totals()).toEqual(["4 of 40", "4 of 40", "4 of 40"]);
	await page.getByLabel("Type 0 to 2").fill("1,5");
	await page.getByRole("button", { name: "Same Name (42), question 10:" }).click();
	await page.getByLabel("Override total").fill("9");
	const scrollArea = await page.locator(".marking-scroll").boundingBox();
	for (const cell of ["tbody th", ".marking-sum"]) {
		const { x = -1, width = 0 } = (await page.locator(cell).first().boundingBox()) ?? {};
		expect(scrollArea !== null && x >= scrollArea.x && x + width <= scrollArea.x + scrollArea.width, cell).toBe(true);
	}
	expect(await page.getByLabel("Few right answers").count()).toBe(1);
	await page.getByText("Few right answers for question 6.").waitFor();
	// Question columns scroll sideways, so only accessibility is checked here.
	expect(await driver.axe()).toEqual([]);

	const gradebook =
		"Student,ID,SIS User ID,Section,Quiz (7)\nSame Name,1,41,A,\nSame Name,2,42,A,\nÉlève 3,3,43,A,\nStudent 4,4,44,A,";
	await driver.button("Check the files…").click();
	await chooseFile("Open a class list…", "list.csv", Buffer.from(gradebook, "latin1"));
	await page.getByText("Typo: Not on the class list.").waitFor();
	expect(await page.locator(".marking-name:has(svg)").allTextContents()).toEqual(["Typo "]);
	await page.getByRole("button", { name: "Select students…" }).first().click();
	await page.getByRole("checkbox", { name: "Typo" }).uncheck();
	await page.getByRole("checkbox", { name: "Élève 3" }).check();
	await expectAccessibleAndUnclipped("files");
	await driver.button("Assign the file").click();
	await page.keyboard.press("Escape");

	await driver.button("Correct the key…").click();
	const options = page.getByRole("group", { name: "Right answers" });
	await page.getByRole("dialog").getByRole("combobox").selectOption("one-link/who 0 0");
	await options.getByRole("checkbox", { name: "server-1", checked: true }).waitFor();
	expect(await options.getByRole("checkbox", { checked: true }).count()).toBe(1);
	await page.getByRole("dialog").getByRole("combobox").selectOption("one-link/n0 0 0");
	await page.getByLabel("Expected answer").fill("2");
	await page.getByLabel("The key was wrong").check();
	await driver.button("Correct and mark again").click();
	await expect.poll(totals).toContain("7.5 of 40");
	await page.getByText("Same Name (41): from 5.5 to 7.5 points").waitFor();
	await expectAccessibleAndUnclipped("key");
	await page.keyboard.press("Escape");

	await driver.button("Save the marks…").click();
	await page.getByRole("menuitem", { name: "Marks for Moodle or Canvas…" }).click();
	await chooseFile("Open the downloaded file…", "list.csv", gradebook);
	await page.getByText("Which column gets the points?").waitFor();
	await expectAccessibleAndUnclipped("fill");
	const filled = readFileSync(await fixture.lab.saveFile(() => driver.button("Quiz (7)").click()), "utf8");
	expect(filled.match(/(?<=,A,)[\d.]*/g)).toEqual(["7.5", "9", "6"]);
});
