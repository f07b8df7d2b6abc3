/** In the lessons on clocks and on the failover pair, the student causes the fault by clicking the drawing. */
import { expect, test } from "vitest";
import { readLesson } from "../../../src/main/lesson-catalog/lesson-catalog.ts";
import { Student } from "./student.ts";
import { setUpSuiteWindow } from "./suite-window-fixture.ts";

const { driver } = setUpSuiteWindow({ keepsPage: true });

test("split-brain: a click on the link cuts it, and another heals it", async () => {
	const { page } = driver;
	const link = page.locator(".stage-view").getByRole("button", { name: /^Link server-1 – server-2, / });
	const clicked: string[] = [];
	const clickLink = async (): Promise<void> => {
		const heading = await page.locator(".lesson-words h2").first().innerText();
		await link.and(page.locator(".is-invited")).click();
		await page.getByRole("heading", { name: heading }).waitFor({ state: "detached" });
		clicked.push(heading);
	};
	await page.clock.install();
	const tasks = { "Cut the link": clickLink, "Heal the link": clickLink };
	await new Student(driver, "mouse").learn(readLesson("split-brain").lesson, { tasks });
	expect(clicked).toEqual(["What will happen?", "Can it be repaired?"]);
	await page.locator(".home").click();
});

test("which-event-came-first: a click on B sets its clock ahead", async () => {
	const stage = driver.page.locator(".stage-view");
	await driver.openLesson("Which event came first?");
	await stage.getByRole("button", { name: /^B, / }).click();
	await driver.page.getByRole("heading", { name: "Question and answer" }).waitFor();
	for (const time of ["12:00:00.400", "12:00:02.400"]) await stage.getByText(time, { exact: true }).waitFor();
});
