/** A teacher corrects an assignment in the one-file page, while students are working on it. */
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readKey } from "../../../src/teaching/assignment/assignment.ts";
import { makeTestAssignment } from "../../support/teaching/assignment.ts";
import { mark, Pupil } from "../../support/teaching/corrections.ts";
import { teacherList } from "../e2e/teacher-list.ts";
import { setUpPage } from "./page-fixture.ts";

const fixture = setUpPage();
const { driver } = fixture;
const teacher = teacherList(driver);

const lesson = `---
title: Voters
summary: Three questions.
lab: ping
---

## Five voters

Read this carefuly.

:::choice{#five}
What is the smallest majority of five?

- [ ] Two
- [x] Thre
- [ ] Five
:::

## Seven voters

:::number{#seven answer=4}
And of seven?
:::

## Nine voters

:::number{#nine answer=5}
And of nine?
:::
`;

test("after a typo is fixed, an option removed and a question withdrawn, a student continues and all marks are right", async () => {
	const { folder } = fixture;
	const first = await makeTestAssignment({ title: "Week", lesson, seeds: 2 });
	writeFileSync(folder.file("1.key.json"), JSON.stringify(first));
	writeFileSync(folder.file("1.assignment.json"), JSON.stringify(first.assignment));
	writeFileSync(
		folder.file("lesson.md"),
		lesson.replace("carefuly", "carefully").replace("- [ ] Two\n", "").replace("] Thre", "] Three"),
	);
	const early = new Pupil("Early Student", first);
	early.answer("five", ["Thre"]);
	early.answer("seven", "4");
	early.answer("nine", "1");
	const earlyHandIn = early.handIn(folder.path);

	const { page, chooseFile, saveFile } = await fixture.open();
	const nextButton = page.locator(".lesson-foot .go");
	const openFile = (name: string): Promise<void> =>
		chooseFile(folder.file(name), () => driver.button(/Open a file/).click());
	const openFirstKey = (): Promise<void> =>
		chooseFile(folder.file("1.key.json"), () => driver.button("Open a key or course file…").click());
	await openFile("1.assignment.json");
	await page.getByLabel("Your name").fill("Late Student");
	await driver.button("Begin").click();
	await driver.button(/^Voters/).click();
	await page.getByLabel("Two", { exact: true }).check();
	await nextButton.click();
	await page.getByText("Your answer is kept.").waitFor();
	await nextButton.click();
	await page.getByLabel("And of seven?").fill("4");
	await nextButton.click();
	await page.getByText("Your answer is kept.").waitFor();
	await page.locator(".home").click();
	await page.getByText("2 of 3 answers").waitFor();
	await page.locator(".home").click();

	await driver.button(/For teachers/).click();
	await openFirstKey();
	await teacher.rowButton("Week", "Edit").click();
	await page.getByText("Questions and points").waitFor();
	expect(await page.locator(".correction-effects").count()).toBe(0);
	await page.locator("[role=dialog] input[type=file]").setInputFiles(folder.file("lesson.md"));
	await page.getByLabel("It is another option").check();
	await page.getByText("Students who chose “Two” or “Thre” are asked again.").waitFor();
	await page.getByLabel("It means the same").check();
	await page.getByText("Questions and points").click();
	await page.getByRole("button", { name: "Withdraw: And of nine?" }).click();
	await page.getByText("It is withdrawn.").waitFor();
	await page.getByText("Students who chose “Two” are asked again.").waitFor();
	expect(await driver.axe(undefined, { within: "[role=dialog]" })).toEqual([]);
	// The input outlives its dialog.
	await page.keyboard.press("Escape");
	await teacher.rowButton("Week", "Publish").click();
	await page.getByText("It is withdrawn.").waitFor();
	copyFileSync(await saveFile(() => teacher.saveButton("Save the file…").click()), folder.file("2.assignment.json"));
	await teacher.row("Week").getByText("Edition 2").waitFor();
	const key = readKey(readFileSync(await saveFile(() => teacher.saveBackup("Week")), "utf8"), "key");

	// The old key leads to the edition that was made here.
	await openFirstKey();
	await page.getByText("You already have everything in this file").first().waitFor();
	await teacher.row("Week").getByText("Edition 2").waitFor();
	await page.locator(".home").click();

	await openFile("2.assignment.json");
	await page.getByText("The question “And of nine?” is withdrawn").waitFor();
	await page.getByText("1 of 2 answers").waitFor();
	await page.locator(".home").click();
	await openFile("1.assignment.json");
	await page.getByText("You already have edition 2").waitFor();
	await driver.button(/^Voters/).click();
	await driver.button("Go to that step").waitFor();
	expect(await page.locator(".lesson-dot.is-done").count()).toBe(0);
	await driver.button("Go to that step").click();
	await page.getByLabel("Three", { exact: true }).check();
	await nextButton.click();
	await page.getByText("Your answer is kept.").waitFor();
	await page.locator(".home").click();
	const lateHandIn = await saveFile(() => driver.button(/Save the file to hand in/).click());

	for (const path of [earlyHandIn, lateHandIn]) {
		const { questions, flags } = mark(path, key);
		expect(questions.map(({ answer, points }) => [answer, points])).toEqual([
			["Three", 2],
			["4", 2],
		]);
		expect(flags).toEqual([]);
	}
});
