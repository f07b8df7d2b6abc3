import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { SharedComputer } from "../../teaching/progress/shared-computer.ts";
import { teacherList } from "../e2e/teacher-list.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const keyPath = join(import.meta.dirname, "../../fixtures/assignments/format-9-solvers/one-link.key.json");

test("the teacher reads the notes of a run that the student explored", async () => {
	const { driver, folder } = fixture;
	const { page } = driver;
	const student = new SharedComputer();
	await student.sitDown("Student A");
	await student.explore("The first ping is lost.");
	const handInPath = join(folder, "hand-in.quorate");
	writeFileSync(handInPath, await (await student.handIn()).file.bytes());
	await student.close();
	await teacherList(driver).markWithKey(keyPath);
	await page.getByLabel("Open files…").last().setInputFiles(handInPath);
	await driver.button(/Student A, question 1/).click();
	await driver.button("Read 1 note in run 2").waitFor();
	expect(await driver.axe()).toEqual([]);
	await driver.button("Read 1 note in run 2").click();
	await page.getByText("The first ping is lost.").first().waitFor();
});
