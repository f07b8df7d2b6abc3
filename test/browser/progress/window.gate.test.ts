import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ProgressStore } from "../../../src/main/teaching/progress/progress-store.ts";
import { copySampleLibrary, samplePath } from "../../teaching/progress/fixtures.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow({
	// A host looks for progress in the earlier format only once.
	needsNewHost: true,
	prepare({ library }) {
		copySampleLibrary(library);
		writeFileSync(join(library, ".learners", "broken.json"), "{");
		for (let index = 1; index <= 30; index++)
			new ProgressStore(library).create({ learner: `student-${index}`, people: [`Student ${index}`] });
	},
});
const { driver } = fixture;
const countLearnersNamed = (name: string): number =>
	new ProgressStore(fixture.library).list().filter(({ people }) => people.join(", ") === name).length;

async function selectInMenu(item: string): Promise<void> {
	await driver.button(/^Working:/).click();
	await driver.page.getByRole("menuitem", { name: item }).click();
}

async function openAssignmentAs(name: string): Promise<void> {
	await fixture.lab.chooseFile(samplePath("trip.assignment.json"), () => driver.button(/Open a file/).click());
	await driver.page.getByLabel("Your name").fill(name);
	await driver.keyboard.press("Enter");
}

test("entering the name of a known learner lets the student continue the assignment with that learner's answers", async () => {
	await openAssignmentAs("ada");
	await driver.button(/^Continue as Ada, number 1001/).click();
	await driver.page.getByText("2 of 2 answers").waitFor();
	expect([countLearnersNamed("Ada"), countLearnersNamed("ada")]).toEqual([1, 0]);
});

test("a second student with the same name starts the assignment separately, and can correct the student number", async () => {
	await openAssignmentAs("Ada");
	await driver.button("No, start separately").click();
	await driver.button("Correct the name…").click();
	await driver.page.getByLabel("Student number").fill("1002");
	await driver.keyboard.press("Enter");
	await driver.button("No, start separately").click();
	await driver.page.getByText("Name: Ada, number 1002").waitFor();
	await driver.page.getByText("0 of 2 answers").waitFor();
	expect(countLearnersNamed("Ada")).toBe(2);
});

test("the learner dialog offers to continue as a known learner, or to start separately under the same name", async () => {
	await driver.button("Who is working?").click();
	await driver.page.getByLabel("Name 1").fill("student 3");
	await driver.keyboard.press("Enter");
	await driver.page.locator("button:focus", { hasText: "Continue as Student 3" }).press("Enter");
	await driver.button("Working: Student 3").waitFor();
	await selectInMenu("Somebody else is working…");
	await driver.page.getByLabel("Name 1").fill("Student 3");
	await driver.button("Begin").click();
	await driver.button("No, start separately").click();
	await expect.poll(() => countLearnersNamed("Student 3"), eventually).toBe(2);
});

test("a learner searches for their name, saves an archive, is removed, and continues from the file", async () => {
	const { page } = driver;
	await page.getByText("1 file with earlier progress cannot be loaded").waitFor();
	await driver.button("Who is working?").click();
	await page.getByLabel("Find your name").fill("zoe");
	await driver.keyboard.press("Enter");
	await selectInMenu("Finish on this computer…");
	const file = await fixture.lab.saveFile(() => driver.button("Save and finish").click());
	await driver.button("Remove from this computer").click();
	await driver.button("Who is working?").click();
	expect(countLearnersNamed("Zoë, Bo")).toBe(0);
	await fixture.lab.chooseFile(file, () => driver.button("Continue with a file…").click());
	await page.getByRole("heading", { name: "All or nothing", exact: true }).waitFor();
	await selectInMenu("Begin all lessons again…");
	await driver.button("Delete answers and progress").click();
	await page.getByText("Lesson 1", { exact: true }).waitFor();
	expect(countLearnersNamed("Zoë, Bo")).toBe(1);
});
