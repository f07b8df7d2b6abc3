/** Each lesson's teacher page fits on one A4 or Letter sheet, and the window shows, prints and saves it. */
import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { exportLessons } from "../../src/main/lesson-export/export-lessons.ts";
import { lessonIds, readLesson } from "../../src/main/run/lesson-catalog.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();

async function countSheets(page: Page, format: "A4" | "Letter"): Promise<number> {
	const pdf = await page.pdf({ format });
	return pdf.toString("latin1").match(/\/Type\s*\/Page\b(?!s)/g)?.length ?? 0;
}

test.each(lessonIds())("the teacher page of the lesson %s fits on one A4 or Letter sheet", async (id) => {
	const parsedLesson = readLesson(id);
	const page = await fixture.browser.newPage();
	await page.setContent(new TextDecoder().decode(exportLessons([parsedLesson], "page")));
	expect([await countSheets(page, "A4"), await countSheets(page, "Letter")]).toEqual([1, 1]);
	await page.close();
});

test("the window shows a lesson's teacher page, prints it without controls, and saves the questions", async () => {
	const { page } = fixture.driver;
	await page.getByRole("button", { name: "For teachers" }).click();
	await page.getByRole("button", { name: "Split-brain" }).click();
	await page.getByText("The usual wrong idea").waitFor();
	expect(await countSheets(page, "A4")).toBe(1);
	await page.emulateMedia({ media: "print" });
	expect(await page.getByRole("button").count()).toBe(0);
	await page.emulateMedia({ media: "screen" });
	const path = await fixture.lab.saveFile(() => page.getByRole("button", { name: "Questions for Moodle…" }).click());
	expect(path).toMatch(/split-brain\.moodle\.xml$/);
	expect(readFileSync(path, "utf8")).toContain('<question type="multichoice">');
});
