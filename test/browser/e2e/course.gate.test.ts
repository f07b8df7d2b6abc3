/** A course in the window: a teacher makes its file, and a student works through two editions. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { startRoute } from "../../../src/renderer/shell/route.ts";
import { type Course, courseJson, readCourse } from "../../../src/teaching/course/course.ts";
import { pingLesson } from "../../support/teaching/assignment.ts";
import { CourseAuthor, courseFixture, quizLesson } from "../../support/teaching/course.ts";
import { reloadAt } from "./reload-at.ts";
import { teacherList } from "./teacher-list.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow({
	prepare: async ({ library }) => new CourseAuthor(library).write("lessons/one-link", { "lesson.md": pingLesson }),
});
const teacher = teacherList(fixture.driver);

/** Saves the course's file from the open Publish dialog. */
async function saveCourse(): Promise<Course> {
	const path = await fixture.lab.saveFile(() => teacher.saveButton("Save the file…").click());
	await fixture.lab.page.getByRole("dialog").waitFor({ state: "detached" });
	return readCourse(readFileSync(path, "utf8"), "saved");
}

test("a teacher's selection survives a reload, and is saved once it gives no answers away", async () => {
	const { driver, folder } = fixture;
	const { page, saveFile } = fixture.lab;
	await driver.button(/For teachers/).click();
	await driver.button("Make an assignment").click();
	await page.getByLabel("Title").fill("Week 1");
	await page.getByRole("checkbox", { name: /^One link/ }).check();
	await page.getByLabel("Different runs").fill("1");
	await driver.button("Make the assignment").click();
	const keyPath = join(folder, "key.json");
	writeFileSync(keyPath, readFileSync(await saveFile(() => teacher.saveBackup("Week 1"))));

	await driver.button("Make a course").click();
	await page.getByLabel("Title of the course").pressSequentially("Spring");
	await page.getByRole("group", { name: "Labs" }).getByRole("checkbox").first().check();
	await page.getByRole("checkbox", { name: /^Week 1/ }).check();
	await driver.button("Move “Week 1” up").click();
	await page.getByRole("checkbox", { name: /^One link one-link/ }).check();
	await page.getByText("Practice lessons contain their answers").waitFor();
	expect(await driver.axe()).toEqual([]);
	await page.reload();
	await driver.button("Remove “One link”").click();
	await page.getByLabel("Add assignment file…").setInputFiles(keyPath);
	await page.getByText("key.json is the key of an assignment").first().waitFor();
	await driver.button("Set the opening date of “Week 1”").click();
	await page.keyboard.type("02012099");
	await page.getByText("Enter both a date and a time").waitFor();
	for (const name of ["Publish", "Set the opening date of “Week 1”"]) {
		await driver.button(name).click();
		expect(await page.locator("[type=datetime-local]:focus").count(), name).toBe(1);
	}
	await page.getByLabel("Opening date, in").fill("2099-02-01T09:00");
	await page.getByText("Students see: 1 February 2099, 09:00").waitFor();
	await driver.button("Publish").click();
	const items = [{ title: "Week 1", opens: expect.stringMatching(/^2099-02-01T09:00/) }, { kind: "lab" }];
	expect(await saveCourse()).toMatchObject({ title: "Spring", edition: 1, items });
	await page.getByLabel("Opening date, in").press("Backspace");
	await page.getByText("Enter both a date and a time").waitFor();
	await page.getByLabel("Opening date, in").fill("");
	await driver.button("Publish").click();
	const undated = await saveCourse();
	expect(undated.edition).toBe(2);
	expect(undated.items[0]).not.toHaveProperty("opens");
});

test("a teacher says that a reworded option means the same, and the new edition records that", async () => {
	const { driver, library } = fixture;
	const { page } = fixture.lab;
	const author = new CourseAuthor(library);
	author.addLesson("quiz", quizLesson.replace("] two", "] two sevrers out of five"));
	author.publish();
	author.addLesson("quiz", quizLesson.replace("] two", "] two servers out of five"));
	await driver.button(/For teachers/).click();
	await teacher.rowButton("Networks", "Publish").click();
	const sameMeaning = page.getByRole("radio", { name: /^It means the same/ });
	expect(await sameMeaning.isChecked()).toBe(false);
	expect(await page.locator(".change-decision mark").allTextContents()).toEqual(["sevrers", "servers"]);
	expect(await driver.axe()).toEqual([]);
	await sameMeaning.check();
	expect((await saveCourse()).lessons[0]?.history?.formerOptions).toHaveProperty("majority");
});

test("an item stays closed until its date, unless the student has begun it", async () => {
	const { driver, folder } = fixture;
	const { page } = fixture.lab;
	const course = page.getByRole("region", { name: "Networks" });
	const author = new CourseAuthor(join(folder, "teacher"));
	const install = () => driver.drop({ name: "a.json", bytes: Buffer.from(courseJson(author.publish())) }, "main");
	author.addLesson("quiz", quizLesson);
	author.add("lesson", "load-balancer");
	author.addLesson("later", quizLesson.replace("Quiz", "Later"));
	for (const id of ["load-balancer", "later"]) author.schedule("lesson", id, "2099-02-01T09:00+01:00");
	await install();
	await driver.button("Open lesson “Quiz”").click();
	await page.getByLabel("Name 1").fill("Ada");
	await page.keyboard.press("Enter");
	await page.getByText("three", { exact: true }).click();
	await page.locator(".lesson-foot .go").click();
	await driver.button("Go to the next step").click();
	await page.getByText("That was all.").waitFor();
	await page.locator(".lesson-foot .go").click();
	await page.locator(".summary-foot").getByRole("button", { name: "Go to all lessons" }).click();

	author.schedule("lesson", "quiz", "2099-02-01T09:00+01:00");
	await install();
	await course.getByText("Edition 2").waitFor();
	expect(await course.getByText("Opens on 1 February 2099, 09:00 (UTC+01:00).").count()).toBe(2);
	expect(await course.getByRole("button").allInnerTexts()).toEqual(["Open lesson", "Remove course"]);
	await reloadAt(fixture.lab, { ...startRoute, lesson: "load-balancer" });
	await page.getByText("“load-balancer” opens on 1 February 2099").first().waitFor();

	await page.evaluate("Date.now = () => Date.parse('2099-02-01T08:00Z')");
	await driver.button("Open lesson “Later”").waitFor();
});

test("a student follows the teacher's order, and keeps all work through a new edition", async () => {
	const { driver, folder } = fixture;
	const { page, chooseFile } = fixture.lab;
	const course = page.getByRole("region", { name: "Networks" });
	const next = page.locator(".lesson-foot .go");
	const openFirstEdition = () => chooseFile(courseFixture, () => driver.button(/Open a file/).click());
	await openFirstEdition();
	await course.getByRole("listitem").nth(2).getByRole("button").click();
	await page.getByLabel("Your name").fill("Ada Lovelace");
	await driver.button("Begin").click();
	await page.getByRole("button", { name: /^One link/ }).waitFor();
	await page.locator(".home").click();
	await course.getByRole("heading", { name: "One link" }).waitFor();
	expect(await driver.axe()).toEqual([]);
	await driver.button("Open lesson “Quiz”").click();
	await page.getByText("three", { exact: true }).click();
	await next.click();
	await driver.button("Go to the next step").click();
	await page.getByText("That was all.").waitFor();

	const author = new CourseAuthor(join(folder, "teacher"));
	const first = readCourse(readFileSync(courseFixture, "utf8"), "first");
	author.plans.reopen(first);
	author.addLesson("quiz", quizLesson.replace("That was all.", "Goodbye."));
	for (const { id } of first.assignments) author.drop("assignment", id);
	await driver.drop({ name: "b.json", bytes: new TextEncoder().encode(courseJson(author.publish())) }, "main");
	await course.getByText("Edition 2").waitFor();
	await page.getByRole("region", { name: "Assignments" }).getByRole("heading", { name: "One link" }).waitFor();
	await openFirstEdition();
	await driver.button("Use this file anyway").waitFor();
	await course.getByRole("button", { name: "Continue" }).click();
	await page.getByText("Goodbye.").waitFor();
	await next.click();
	await page.locator(".summary-foot .primary").click();
	await page.getByRole("heading", { name: /^2\. / }).waitFor();

	await page.locator(".home").click();
	await course.getByRole("button", { name: /free/i }).click();
	await page.getByRole("region", { name: "Free play" }).waitFor();
	await driver.home();
	await driver.button("Start page").click();
	await driver.button("Remove course").click();
	await page.getByRole("dialog").getByRole("button", { name: "Remove course" }).click();
	await course.waitFor({ state: "detached" });
});
