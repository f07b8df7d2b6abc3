/**
 * The assignment workflow in the window: a teacher creates it, a student hands it in, and the teacher marks it. The
 * desktop application differs only in its file dialogs, which desktop.slow.test.ts covers.
 */

import { copyFileSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { zipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { markHandIn } from "../../../src/main/teaching/assignment/mark-hand-in.ts";
import { createPlanCache } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { readKey } from "../../../src/teaching/assignment/assignment.ts";
import { computeTotal } from "../../../src/teaching/assignment/marked-hand-in.ts";
import { pingLesson } from "../../support/teaching/assignment.ts";
import { teacherList } from "./teacher-list.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();

test("a teacher creates an assignment, a student hands in one file, and the teacher marks it", async () => {
	const { driver, folder } = fixture;
	const [lessonPath, assignmentPath, keyPath, handInPath] = [
		"one-link.md",
		"a.assignment.json",
		"a.key.json",
		"ada.quorate",
	].map((file) => join(folder, file)) as [string, string, string, string];
	writeFileSync(lessonPath, pingLesson);
	const { page, saveFile, chooseFile } = fixture.lab;
	const teacher = teacherList(driver);
	const nextButton = page.locator(".lesson-foot .go");

	// The teacher creates the assignment and its answer key.
	await driver.button(/For teachers/).click();
	await driver.button("Make an assignment").click();
	await page.getByLabel("Title").fill("One link");
	await page.locator("[role=dialog] input[type=file]").setInputFiles(lessonPath);
	await page.getByLabel("Different runs").fill("3");
	await page.getByLabel("Largest group").fill("2");
	await page.getByLabel("Turn off “Find a failure”").check();
	await page.getByLabel("Deadline, in your time zone").fill("2001-01-15T12:00");
	await page.getByText("This deadline is in the past.").waitFor();
	await page.getByText("Points for single questions").click();
	await page.getByLabel("Question 4: Why does client-1 wait?").fill("5");
	await page.getByText("5 questions, 13 points in total").waitFor();
	await driver.button("Make the assignment").click();
	await page.keyboard.press("Escape");
	await teacher.rowButton("One link", "Publish").click();
	copyFileSync(await saveFile(() => teacher.saveButton("Save the file…").click()), assignmentPath);
	copyFileSync(await saveFile(() => teacher.saveBackup("One link")), keyPath);
	const key = readKey(readFileSync(keyPath, "utf8"), "key");
	expect(key.assignment.areSolversOff).toBe(true);
	expect(key.points).toEqual({ "one-link/why": 5 });
	await page.locator(".home").click();

	// The student answers the questions and saves the hand-in file.
	await chooseFile(assignmentPath, () => page.getByRole("button", { name: /Open a file/ }).click());
	await page.getByLabel("Your name").fill("Ada Lovelace, Ben Okoro, Cleo Varga");
	await page.getByText("Too many names. Up to 2 names").waitFor();
	expect(await driver.button("Begin").getAttribute("aria-disabled")).toBe("true");
	await page.getByLabel("Your name").fill("Ada Lovelace");
	await driver.button("Begin").click();
	await page.getByRole("button", { name: /^One link/ }).click();
	await nextButton.click();
	await page.getByLabel("How many messages").fill("0");
	await nextButton.click();
	await page.getByText("Your answer is kept.").first().waitFor();
	await page.getByLabel("server-1", { exact: true }).check();
	await nextButton.click();
	await nextButton.click();
	await page.getByLabel("Why does client-1 wait?").fill("The answer takes time.");
	await nextButton.click();
	expect(await page.getByText("Because the answer takes time").count()).toBe(0);
	await page.locator(".home").click();
	await page.getByText("Name: Ada Lovelace").waitFor();
	expect(await page.locator(".hand-in-answers").innerText()).toContain("The answer takes time.");
	copyFileSync(await saveFile(() => driver.button(/Save the file to hand in/).click()), handInPath);
	const markedHandIn = markHandIn(
		{ path: handInPath, file: "ada", hash: "", platformId: null, name: "" },
		key,
		new LessonSimulator(engineContext, createPlanCache()),
	);
	expect(markedHandIn.flags).toEqual([]);
	expect(markedHandIn.questions.map(({ question, state }) => `${question} ${state}`)).toEqual([
		"answers wrong",
		"who right",
		expect.stringMatching(/^order/),
		"why toMark",
		"cut none",
	]);

	// The teacher marks the hand-in.
	await page.locator(".home").click();
	await driver.button(/For teachers/).click();
	await teacher.rowButton("One link", "Mark").click();
	const archivePath = join(folder, "class.zip");
	writeFileSync(
		archivePath,
		zipSync({ "Ada Lovelace_12_assignsubmission_file/One link.quorate": readFileSync(handInPath) }),
	);
	await page.getByLabel("Open files…").last().setInputFiles(archivePath);
	await page.locator(".marking-table").waitFor();
	expect(await page.locator(".marking-table tbody tr").innerText()).toContain("verified");
	expect(await page.locator(".marking-answer").innerText()).toBe("The answer takes time.");
	// Opening the run twice must add only one copy to the library.
	const sessionCount = () => readdirSync(join(folder, "library")).filter((file) => file.endsWith(".quorate")).length;
	const sessionCountBefore = sessionCount();
	for (let attempt = 0; attempt < 2; attempt++) {
		await driver.button("Open the run").click();
		await page.locator(".lab-head").getByText("Ping").waitFor();
		await page.locator(".lab-head .home").click();
		// Focus returns to the points field, so marking needs only the keyboard.
		await page.locator(".marking-points input:focus").waitFor();
	}
	expect(sessionCount()).toBe(sessionCountBefore + 1);
	await page.keyboard.press("ArrowUp");
	await page.getByText("Your marks are saved.").waitFor();
	const { points } = computeTotal(markedHandIn);
	expect(await page.locator(".marking-sum").innerText()).toContain(String((points ?? 0) + 5));

	// The marks are written into Moodle's grading worksheet.
	const worksheetPath = join(folder, "worksheet.csv");
	writeFileSync(
		worksheetPath,
		"Identifier,Full name,Grade,Maximum grade,Feedback comments\r\nParticipant 12,Ada Lovelace,,100.00,\r\n",
	);
	await driver.button("Save the marks…").click();
	await page.getByRole("menuitem", { name: "Marks for Moodle or Canvas…" }).click();
	const filledWorksheetPath = await saveFile(() =>
		page.getByLabel("Open the downloaded file…").last().setInputFiles(worksheetPath),
	);
	const scaledPoints = Number(((((points ?? 0) + 5) * 100) / 13).toFixed(2));
	expect(readFileSync(filledWorksheetPath, "utf8")).toContain(`Participant 12,Ada Lovelace,${scaledPoints},100.00,`);
	await page.getByText("scaled from a maximum of 13 to the file's maximum of 100").waitFor();

	// The marks are still there when the teacher returns.
	await page.keyboard.press("Escape");
	await page.locator(".home").click();
	await teacher.rowButton("One link", "Mark").click();
	await page.getByText("All answers are marked.").waitFor();
	expect(driver.pageErrors).toEqual([]);
});
