/** The screens on which a teacher learns that a mark is in doubt, and settles it. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync, zipSync } from "fflate/browser";
import type { Locator } from "playwright-core";
import { afterAll, expect, test } from "vitest";
import { correctKey } from "../../../src/teaching/marking/key-correction.ts";
import { findClipped } from "../../support/browser/clipping.ts";
import { createHandIn, goodAnswers, makeTestAssignment, pingLesson } from "../../support/teaching/assignment.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { buildHandIn, key, moodlePath } from "../../teaching/marking/course.ts";
import { interceptResponses } from "../e2e/held-responses.ts";
import { teacherList } from "../e2e/teacher-list.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;
const teacher = teacherList(driver);
const folder = new TempFolder();
afterAll(() => folder.remove());

const chooseFile = (label: string, content: Uint8Array | string, name = "download.zip") =>
	driver.page
		.getByLabel(label)
		.last()
		.setInputFiles({ name, mimeType: "", buffer: Buffer.from(content) });

/** Whether a click near its lower edge would reach it, without scrolling. */
const isUncovered = (locator: Locator): Promise<boolean> =>
	locator.evaluate((element) => {
		const { left, width, bottom } = element.getBoundingClientRect();
		return element.contains(element.ownerDocument.elementFromPoint(left + width / 2, bottom - 3));
	});

const worksheet = [
	"Identifier,Full name,ID number,Status,Grade,Maximum grade,Last modified (grade)",
	"Participant 1,Ana Ruiz,101,Submitted for grading - 2 days late,,10,-",
	"Participant 2,Student \xc8ech,102,No submission,,10,-",
].join("\n");

test("a course's table says why its totals are open, and leads to the place that settles them", async () => {
	const { page } = driver;
	await teacher.markWithKey(key);
	await driver.button(/For teachers/).click();
	await driver.button("Make a course").click();
	await page.getByLabel("Title of the course").fill("Networks");
	await page.getByRole("checkbox", { name: /^One link last changed/ }).check();
	await driver.button(/For teachers/).click();
	await teacher.rowButton("Networks", "Mark").first().click();
	await driver.button("Class list and late rule…").click();
	await chooseFile("Open a class list…", Buffer.from(worksheet, "latin1"), "class.csv");
	await page.getByText(/class\.csv is not in UTF-8.*“Student Èech”/).waitFor();
	await page.getByText("The course does not keep who was late.").waitFor();
	expect(await page.getByRole("dialog").innerText()).not.toContain("“Status”");
	await page.getByRole("combobox", { name: "Late penalty" }).selectOption("day");
	await driver.button("Save").click();

	await driver.button(`Mark ${key.assignment.title}`).click();
	const handIns = {
		[moodlePath("Ana Ruiz", 1)]: buildHandIn("Ana Ruiz", { why: "" }, "101"),
		"guest.quorate": buildHandIn("Guest", { why: "" }, "999"),
	};
	await chooseFile("Open files…", zipSync(handIns));
	await page.getByText("1 marked, 1 unmatched").waitFor();
	await driver.button("Deadline and attempts…").click();
	await page.getByLabel("Give 0 points to students without a submission").check();
	await driver.button("Done").click();
	await driver.button("Marks of the course").click();
	await page.getByRole("row", { name: /Ana Ruiz 101 4 ?look 4 of 10 so far$/ }).waitFor();
	await page.getByText(/Student Èech: No 0 is given yet: .*guest\.quorate may be this student's/).waitFor();
	expect(await page.getByRole("main").innerText()).not.toContain("give 0 points");
	expect([...(await findClipped(page)), ...(await driver.axe())]).toEqual([]);

	await driver.button("Check the files…").click();
	await chooseFile("Open a class list…", Buffer.from(worksheet, "latin1"), "class.csv");
	await page.getByText(/is not in UTF-8.*“Student Èech”/).waitFor();
	await page.keyboard.press("Escape");
	await driver.button("Marks of the course").click();
	await page.getByRole("row", { name: /Ana Ruiz 101 2 ?late 2 of 10$/ }).waitFor();
});

test("a long model answer is in view, the letter keys follow a click, and a correction shows its choices and effects", async () => {
	const { page } = driver;
	const model = `${"The question travels to the server, and its answer travels back over the same link. ".repeat(5)}The end.`;
	const criteria = "- names the latency\n- names both directions\n- names the server\n\n";
	const lesson = pingLesson.replace("> Because the answer takes time.", `${criteria}> ${model}`);
	const longKey = await makeTestAssignment({ seeds: 1, lesson });
	const handIns = [1, 2, 3, 4, 5, 6].map((number) => {
		const student = { name: `Student ${number}`, number: "" };
		const changes = { work: String(number).repeat(16) };
		const path = createHandIn({
			folder: folder.path,
			key: longKey,
			student,
			answers: { ...goodAnswers, answers: "77" },
			changes,
		});
		return [`${number}.quorate`, readFileSync(path)] as const;
	});
	await page.setViewportSize({ width: 1280, height: 720 });
	await teacher.markWithKey(longKey);
	await chooseFile("Open files…", zipSync(Object.fromEntries(handIns)));
	await page.getByText("Files: 6 marked.").waitFor();
	const cell = page.getByRole("button", { name: /^Student 1, question 4/ });
	await cell.click();
	await cell.click();
	await page.keyboard.press("a");
	await page.getByRole("checkbox", { name: "names the latency", checked: true }).waitFor();
	await page.locator(".marking-answer").click();
	await page.keyboard.press("b");
	await page.getByRole("checkbox", { name: "names both directions", checked: true }).waitFor();
	expect(await isUncovered(page.locator(".marking-expected"))).toBe(true);

	await page.getByRole("button", { name: /^Student 1, question 1/ }).click();
	await driver.button("Correct the key…").click();
	const dialog = page.getByRole("dialog");
	await dialog.getByLabel("Expected answer").fill("abc");
	await dialog.getByRole("radio", { name: /The key was wrong/ }).check();
	await dialog.getByText("“abc” is not a number. Type one without its unit").waitFor();
	await dialog.getByLabel("Expected answer").fill("77");
	await dialog.getByText("This will change the points of 6 students").waitFor();
	for (const choice of await dialog.locator(".choice").all()) expect(await isUncovered(choice)).toBe(true);
	expect(await isUncovered(dialog.getByText("Student 1: from"))).toBe(true);
	expect([...(await findClipped(page)), ...(await driver.axe())]).toEqual([]);
});

test("a backup shows that it is being opened, and leaves alone a dialog that was opened meanwhile", async () => {
	const { page } = driver;
	const responses = await interceptResponses(page, ["teaching.openKey"]);
	await page.reload();
	await teacher.markWithKey(key);
	await chooseFile("Open files…", buildHandIn("Ana Ruiz"), "a.quorate");
	await page.getByText("Files: 1 marked.").waitFor();
	const openBehindDialog = async (backup: object): Promise<void> => {
		responses.hold();
		await chooseFile("Open files…", JSON.stringify(backup), "backup.json");
		await page.getByText("Opening backup.json…").waitFor();
		await driver.button("Correct the key…").click();
		await page.getByLabel("Tolerance").fill("7");
		responses.release();
		await page.getByText("Opening backup.json…").waitFor({ state: "detached" });
		expect(await page.getByLabel("Tolerance").inputValue()).toBe("7");
	};
	await page.getByRole("button", { name: /^Ana Ruiz, question 1/ }).click();
	await openBehindDialog(key);
	await page.keyboard.press("Escape");
	await page.getByRole("button", { name: /^Ana Ruiz, question 1/ }).click();
	await openBehindDialog(correctKey(key, { question: "one-link/who", points: "5" }));
	await page.getByRole("dialog").getByRole("button", { name: "Show the changes" }).click();
	await page
		.getByRole("dialog")
		.getByText(/Ana Ruiz.*4.*7/)
		.waitFor();
});

test("the points of an earlier release that missed a correction stay until the teacher changes them", async () => {
	const { page } = driver;
	const files = unzipSync(readFileSync(new URL("../../fixtures/marking/missed-correction.zip", import.meta.url)));
	const oldKey = JSON.parse(Buffer.from(files["key.json"]!).toString());
	await teacher.markWithKey(oldKey);
	const marks = join(fixture.library, ".marking", oldKey.assignment.id, "marks");
	mkdirSync(marks, { recursive: true });
	const entries = Object.entries(files);
	for (const [path, content] of entries) if (path.startsWith("marks/")) writeFileSync(join(marks, "..", path), content);
	await chooseFile("Open files…", zipSync(Object.fromEntries(entries.filter(([path]) => path.startsWith("in/")))));
	const totals = async () => (await page.locator(".marking-sum").allInnerTexts()).map(Number.parseFloat);
	await page.getByText("Student A, question 1: from 0.5 to 2 points").waitFor();
	await page.getByText("Student B, question 1: from 2 to 0.5 points").waitFor();
	expect(await totals()).toEqual([0.5, 2, 0]);
	expect([...(await findClipped(page)), ...(await driver.axe())]).toEqual([]);
	await driver.button("Change these points").click();
	await driver.button("Change these points").waitFor({ state: "detached" });
	expect(await totals()).toEqual([2, 0.5, 0]);
});
