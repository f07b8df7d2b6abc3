/** The student causes faults and answers questions by clicking the lessons' own drawings and charts. */
import { expect, test, vi } from "vitest";
import { readLesson } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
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
	const selectOrder = async (): Promise<void> => {
		// Until the drawing has left the walkthrough's last moment, the order is unconfirmed, and is no button.
		await page.locator(".pair-record button.pair-customer").click();
		await page.getByText("That order is still in the database.").waitFor();
		await page.locator(".pair-lost").click();
		await page.getByText("Now the record holds someone else's order.").waitFor();
	};
	const tasks = { "Cut the link": clickLink, "Heal the link": clickLink, "Select it on the drawing": selectOrder };
	await new Student(driver, "mouse").learn(readLesson("split-brain").lesson, { tasks });
	expect(clicked).toEqual(["What will happen?", "Can it be repaired?"]);
	await page.locator(".home").click();
});

test("review: a click on a row's bars selects its node, and the row stays marked", async () => {
	const { page } = driver;
	const marked: string[] = [];
	const clickRow = async (): Promise<void> => {
		const row = page.locator(".row-chart-row", { has: page.locator('i:last-child[style*="--height: 0;"]') });
		await row.click();
		await driver.button("Enter a number").waitFor();
		marked.push(await row.innerText());
		expect(await page.locator(".row-chart-row.is-marked").allInnerTexts()).toEqual(marked);
	};
	const tasks = { "Select it on the drawing": clickRow };
	await new Student(driver, "mouse").learn(readLesson("review").lesson, { tasks });
	expect(marked).toHaveLength(1);
	await page.locator(".home").click();
});

test("copies-in-three-regions: a click on a region's frame stands for its nodes", async () => {
	const { page } = driver;
	const clickFrame = (name: string): Promise<void> =>
		page
			.locator(".stage-view")
			.getByRole("button", { name, exact: true })
			.click({ position: { x: 20, y: 12 } });
	const burn = async (): Promise<void> => {
		await clickFrame("Tokyo");
		await page.getByText("That is Tokyo.").waitFor();
		await clickFrame("Texas");
		await page.getByRole("heading", { name: "The photo is lost" }).waitFor();
	};
	const tasks = { "Burn the data centre": vi.fn(burn) };
	await new Student(driver, "mouse").learn(readLesson("copies-in-three-regions").lesson, { tasks });
	expect(tasks["Burn the data centre"]).toHaveBeenCalledOnce();
	await page.locator(".home").click();
});

test("which-event-came-first: a click on B sets its clock ahead", async () => {
	const stage = driver.page.locator(".stage-view");
	await driver.openLesson("Which event came first?");
	await stage.getByRole("button", { name: /^B, / }).click();
	await driver.page.getByRole("heading", { name: "Question and answer" }).waitFor();
	for (const time of ["12:00:00.400", "12:00:02.400"]) await stage.getByText(time, { exact: true }).waitFor();
});
