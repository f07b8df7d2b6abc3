/** The teacher's list: publishing, correcting and marking. The expected totals were worked out by hand. */
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { PlanFolder } from "../../../src/main/teaching/course/plan-folder.ts";
import { MarkingFolder } from "../../../src/main/teaching/marking/marking-folder.ts";
import { type AssignmentKey, readKey } from "../../../src/teaching/assignment/assignment.ts";
import { listCorrectableQuestions } from "../../../src/teaching/marking/correctable-questions.ts";
import { correctKey } from "../../../src/teaching/marking/key-correction.ts";
import { Pupil } from "../../support/teaching/corrections.ts";
import { teacherList } from "./teacher-list.ts";
import { setUpWindow } from "./window-fixture.ts";

/** The key of `five` is wrong, and its text has a typo. */
const lesson = `---
title: Voters
summary: Two questions.
lab: ping
---

## Five voters

:::number{#five answer=2}
What is the smalest majority of five?
:::

## More voters

:::choice{#more}
What is the smallest majority of seven?

- [x] Four
- [ ] Five
- [ ] Six
:::
`;
const withRightKey = lesson.replace("smalest", "smallest").replace("answer=2", "answer=3");
const withOtherPremise = withRightKey
	.replace("of seven", "of nine")
	.replace("[x] Four", "[ ] Four")
	.replace("[ ] Five", "[x] Five");

const fixture = setUpWindow({
	prepare({ library }) {
		mkdirSync(join(library, "lessons", "voters"), { recursive: true });
		writeFileSync(join(library, "lessons", "voters", "lesson.md"), lesson);
	},
});
const { driver } = fixture;

const { row, rowButton, saveButton } = teacherList(driver);
const dialog = (): Locator => driver.page.getByRole("dialog");
const storedKey = (): AssignmentKey => MarkingFolder.listIn(fixture.library)[0]!.readKey();

async function makeAssignment(): Promise<void> {
	const { page } = driver;
	await driver.button(/For teachers/).click();
	await page.getByText("Your courses and assignments will be listed here.").waitFor();
	await driver.button("Make an assignment").click();
	await page.getByLabel("Title").fill("Week 1");
	await page.getByLabel(/^Deadline/).fill("2099-02-01T09:00");
	await page.getByRole("checkbox", { name: /^Voters/ }).check();
	await page.getByLabel("Different runs").fill("1");
	await driver.button("Make the assignment").click();
	await row("Week 1").getByText("Not published yet").waitFor();
}

async function makeCourse(): Promise<void> {
	const { page } = driver;
	await driver.button("Make a course").click();
	await page.getByLabel("Title of the course").fill("Spring");
	await page.getByRole("checkbox", { name: /^Week 1/ }).check();
	await driver.button("Move “Week 1” up").waitFor();
	await driver.button(/For teachers/).click();
}

async function replaceLessonText(text: string): Promise<void> {
	await driver.page.locator(".cm-content").click();
	await driver.keyboard.press("ControlOrMeta+a");
	await driver.keyboard.insertText(text);
}

async function editLesson(text: string): Promise<void> {
	await rowButton("Week 1", "Edit").click();
	await driver.button("Edit the lesson “Voters”").waitFor();
	await driver.button("Edit the lesson “Voters”").click();
	await replaceLessonText(text);
	await driver.button("Save and close").click();
	await row("Week 1").getByText("Changes not published").waitFor();
}

async function saveFile(): Promise<void> {
	await fixture.lab.saveFile(() => saveButton("Save the file…").click());
	await dialog().waitFor({ state: "detached" });
}

function handIn(name: string, answers: { readonly five: string; readonly more: string }): string {
	const pupil = new Pupil(name, storedKey());
	pupil.answer("five", answers.five);
	pupil.answer("more", [answers.more]);
	return pupil.handIn(fixture.folder);
}

async function addHandIns(paths: readonly string[]): Promise<void> {
	await fixture.lab.page.locator(".top-bar").getByLabel("Open files…").setInputFiles(paths);
	await driver.page.getByText("All answers are marked.").waitFor();
}

const totals = (): Promise<string[]> => driver.page.locator(".marking-sum").allTextContents();

test("three students on three editions get the right totals, also after the teacher changes a decision", async () => {
	const { page } = driver;
	await makeAssignment();
	await rowButton("Week 1", "Publish").click();
	await saveFile();
	const ada = handIn("Ada", { five: "3", more: "Four" });

	await editLesson(withRightKey);
	await rowButton("Week 1", "Publish").click();
	await page.getByText("Was the key wrong, or is this a new question?").waitFor();
	expect(await dialog().locator(".change-decision :checked").count()).toBe(0);
	await saveButton("Save the file…").click();
	expect(await dialog().locator(".change-decision input:focus").count()).toBe(1);
	expect(await driver.axe(undefined, { within: "[role=dialog]" })).toEqual([]);
	await page.getByLabel("The key was wrong").check();
	await page.getByText("The right answer is now 3").waitFor();
	await saveFile();
	const bob = handIn("Bob", { five: "2", more: "Five" });

	await editLesson(withOtherPremise);
	await rowButton("Week 1", "Mark").click();
	await page.getByLabel("This is a new question").check();
	await page.getByText("It counts as a new question").waitFor();
	await driver.button("Save and mark").click();
	await page.getByText("Open the folder with the hand-ins").waitFor();
	await addHandIns([ada, bob, handIn("Cy", { five: "3", more: "Five" })]);
	expect(await totals()).toEqual(["4 of 4", "0 of 4", "4 of 4"]);
	expect(await page.locator(".marking-table tbody").getByText("earlier version").count()).toBe(2);

	await driver.button("Correct the key…").click();
	await dialog()
		.getByLabel("Question", { exact: false })
		.first()
		.selectOption({ label: "2. Earlier version (last in edition 2): What is the smallest majority of seven?" });
	await page.getByLabel("The key was wrong").check();
	await page.getByText("This will change the points of 2 students:").waitFor();
	expect(await page.locator(".marking-preview p").allTextContents()).toEqual([
		"Ada: from 4 to 2 points",
		"Bob: from 0 to 2 points",
	]);
	expect(await totals()).toEqual(["4 of 4", "0 of 4", "4 of 4"]);
	await driver.button("Correct and mark again").click();
	await expect.poll(totals).toEqual(["2 of 4", "2 of 4", "4 of 4"]);

	await dialog().getByRole("combobox").selectOption({ label: "1. What is the smallest majority of five?" });
	await page.getByLabel("Give everybody full points").check();
	await page.getByText("Bob: from 2 to 4 points").waitFor();
	await driver.button("Correct and mark again").click();
	await expect.poll(totals).toEqual(["2 of 4", "4 of 4", "4 of 4"]);
	await page.reload();
	await expect.poll(totals).toEqual(["2 of 4", "4 of 4", "4 of 4"]);
});

test("a typo reaches the new package in eight actions from the start page", async () => {
	const { page } = driver;
	await makeAssignment();
	await makeCourse();
	await rowButton("Spring", "Publish").click();
	await page.getByLabel("A SCORM package").check();
	await fixture.lab.saveFile(() => saveButton("Save the package…").click());
	await page.getByRole("dialog", { name: "Set up the learning platform" }).waitFor();
	await page.goto(new URL("/", page.url()).href);
	await page.locator(".home").click();

	const actions = [
		() => driver.button(/For teachers/).click(),
		() => rowButton("Week 1", "Edit").click(),
		() => driver.button("Edit the lesson “Voters”").click(),
		() => replaceLessonText(lesson.replace("smalest", "smallest")),
		() => driver.button("Save and close").click(),
		() => rowButton("Spring", "Publish").click(),
		() => fixture.lab.saveFile(() => saveButton("Save the package…").click()),
	];
	for (const act of actions) await act();
	await dialog().waitFor({ state: "detached" });
	const plans = new PlanFolder(fixture.library);
	const published = plans.lastEdition(plans.list().plans[0]!.id);
	expect(published).toMatchObject({ edition: 2, assignments: [{ edition: 2 }] });
	expect(JSON.stringify(published?.assignments[0]?.parts)).toContain("smallest majority of five");
	await expect.poll(() => page.getByText("Changes not published").count()).toBe(0);
});

test("a course is tried as a student, copied for the next term, and deleted", async () => {
	const { page } = driver;
	await makeAssignment();
	await makeCourse();
	await rowButton("Spring", "Try as a student").click();
	await page.getByRole("region", { name: "Spring" }).getByText("Week 1").waitFor();
	await driver.button(/For teachers/).click();
	await row("Spring").getByText("Not published yet").waitFor();

	await rowButton("Spring", "More").click();
	await page.getByRole("menuitem", { name: "Copy for the next term…" }).click();
	await page.getByLabel("Title of the course").fill("Autumn");
	await page.getByLabel("Move all dates").fill("26");
	await page.getByText("to Sunday, 2 August 2099").waitFor();
	await driver.button("Copy the course").click();
	await row("Autumn").getByText("First date: 2 August 2099, 09:00").waitFor();
	expect(await row("Week 1").count()).toBe(2);
	expect(await driver.axe()).toEqual([]);

	await rowButton("Spring", "More").click();
	await page.getByRole("menuitem", { name: "Delete the course…" }).click();
	await dialog().getByRole("button", { name: "Delete the course" }).click();
	await row("Spring").waitFor({ state: "detached" });
});

test("an old backup undoes nothing, and a key from another computer asks only about a conflict", async () => {
	const { page } = driver;
	await makeAssignment();
	await rowButton("Week 1", "More").click();
	const backup = join(fixture.folder, "backup.key.json");
	copyFileSync(await fixture.lab.saveFile(() => page.getByRole("menuitem", { name: /backup/ }).click()), backup);
	await editLesson(withRightKey);
	await rowButton("Week 1", "Edit").click();
	await page.getByLabel("The key was wrong").check();
	await page.getByText("The right answer is now 3").waitFor();
	await driver.button(/^Save$/).click();
	await dialog().waitFor({ state: "detached" });
	const openKey = (path: string): Promise<void> => page.getByLabel("Open a key or course file…").setInputFiles(path);
	await openKey(backup);
	await page.getByText("You already have everything in this file").first().waitFor();

	const other = correctKey(readKey(readFileSync(backup, "utf8"), "key"), { question: "voters/five", answer: "4" });
	writeFileSync(backup, JSON.stringify(other));
	await openKey(backup);
	await page.getByRole("dialog", { name: "Merge into “Week 1”" }).waitFor();
	const conflict = dialog().getByRole("group", { name: /voters\/five/ });
	expect(await conflict.locator("small").allTextContents()).toEqual(["3", "4"]);
	const storedAnswer = (): string | undefined => listCorrectableQuestions(storedKey())[0]?.cases[0]?.answerInWords;
	await conflict.getByLabel("In the file").check();
	await driver.button(/^Merge$/).click();
	await page.getByText("The file is merged").first().waitFor();
	expect([storedKey().assignment.edition, storedAnswer()]).toEqual([2, "4"]);
	await rowButton("Week 1", "More").click();
	await driver.menuItem("Undo the merge").click();
	await page.getByText("The merge is undone").first().waitFor();
	expect(storedAnswer()).toBe("3");
	expect(storedKey().assignment.edition).toBe(2);
});

test("edits that were not saved are named in the list, and can be left out of a publication", async () => {
	const { page } = driver;
	await makeAssignment();
	await rowButton("Week 1", "Publish").click();
	await saveFile();
	await editLesson(withRightKey);
	await rowButton("Week 1", "Edit").click();
	await dialog().getByLabel("Title").fill("Week one");
	await page.keyboard.press("Escape");
	await row("Week 1").getByText("Edits not saved").waitFor();
	await rowButton("Week 1", "Publish").click();
	await driver.button("Discard that").click();
	await page.getByLabel("This is a new question").check();
	await page.getByText("It counts as a new question").waitFor();
	expect(await dialog().getByText("The title is now").count()).toBe(0);
});
