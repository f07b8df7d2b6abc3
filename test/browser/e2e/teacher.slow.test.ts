/** Each lesson's teacher page fits on one A4 or Letter sheet, and the window shows, prints and saves it. */
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { lessonIds, listLessons } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { moodleXml } from "../../../src/main/teaching/lesson-export/moodle-xml.ts";
import { teacherDocument } from "../../../src/main/teaching/lesson-export/teacher-page.ts";
import { rootDirectory } from "../../architecture/files.ts";
import { openBrowser } from "../../support/browser/browser.ts";
import { sample } from "../../support/depth.ts";
import { filledLesson } from "../../support/teaching/filled-lessons.ts";
import { exerciseIds, lessonsWithEveryBlock } from "../../support/teaching/lesson-ids.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { setUpWindow } from "./window-fixture.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

async function countPages(page: Page, format: "A4" | "Letter"): Promise<number> {
	const pdf = await page.pdf({ format });
	return pdf.toString("latin1").match(/\/Type\s*\/Page\b(?!s)/g)?.length ?? 0;
}

describe("on paper", () => {
	let browser: Browser;
	let page: Page;
	beforeAll(async () => {
		browser = await openBrowser();
		page = await browser.newPage();
	});
	afterAll(() => browser.close());

	test.each(sample(lessonIds(), [...lessonsWithEveryBlock, "review", "design-shop", "exercise-broadcast"]))(
		"the lesson %s has only true claims, questions for Moodle, and a teacher page that fits both sides of an A4 or Letter sheet",
		async (id) => {
			// Throws if a claim is false.
			const lesson = filledLesson(id);
			if (!exerciseIds().includes(id)) expect(moodleXml([lesson])).toMatch(/<question type="(?!category)/);
			await page.setContent(teacherDocument([lesson]));
			expect(Math.max(await countPages(page, "A4"), await countPages(page, "Letter"))).toBeLessThanOrEqual(2);
		},
	);
});

test("without a lesson's name, the command line exports all lessons into one file", () => {
	// A copy of the program with only two lessons, because an export simulates each of them.
	const lessons = listLessons("en").lessons.slice(0, 2);
	const root = folder.file("program");
	for (const path of [
		"package.json",
		"out/main",
		"resources/labs",
		...lessons.map(({ id }) => `resources/lessons/${id}`),
	])
		cpSync(join(rootDirectory, path), join(root, path), { recursive: true });
	symlinkSync(join(rootDirectory, "node_modules"), join(root, "node_modules"), "junction");
	const xml = execFileSync(process.execPath, [join(root, "out/main/cli.js"), "lessons", "--format", "moodle"], {
		encoding: "utf8",
	});
	expect(xml).toBe(moodleXml(lessons.map(({ id }) => filledLesson(id))));
});

describe("in the window", () => {
	const fixture = setUpWindow();

	test("the window shows a lesson's teacher page, prints it without controls, and saves the questions", async () => {
		const { page } = fixture.driver;
		await page.getByRole("button", { name: "For teachers" }).click();
		await page.getByRole("button", { name: /Split-brain$/ }).click();
		await page.getByText("The usual wrong idea").waitFor();
		expect(await countPages(page, "A4")).toBeLessThanOrEqual(2);
		await page.emulateMedia({ media: "print" });
		expect(await page.getByRole("button").count()).toBe(0);
		await page.emulateMedia({ media: "screen" });
		const path = await fixture.lab.saveFile(() => page.getByRole("button", { name: "Questions for Moodle…" }).click());
		expect(path).toMatch(/split-brain\.moodle\.xml$/);
		expect(readFileSync(path, "utf8")).toContain('<question type="multichoice">');
	});
});
