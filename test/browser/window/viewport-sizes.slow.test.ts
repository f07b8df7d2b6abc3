/** Every screen fits common classroom viewports: a laptop, two projectors, and 150% zoom. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { findClipped } from "../../support/browser/clipping.ts";
import { createHandIn, makeTestAssignment } from "../../support/teaching/assignment.ts";
import { teacherList } from "../e2e/teacher-list.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const { driver, openRun } = fixture;

/** The last is the size in which the tests act. */
const viewportSizes = {
	"an old projector": { width: 1024, height: 768 },
	"a new projector": { width: 1920, height: 1080 },
	"a laptop at 150% zoom": { width: 853, height: 480 },
	"a laptop": { width: 1280, height: 720 },
};

/** The only rules of axe whose result depends on the theme. */
const colourRules = ["color-contrast", "link-in-text-block"];

/** Checks the current screen for clipping at every size. */
async function expectUnclipped(screen: string): Promise<void> {
	const problems: string[] = [];
	for (const [name, size] of Object.entries(viewportSizes)) {
		await driver.page.setViewportSize(size);
		await driver.waitForFrames(2);
		for (const clipped of await findClipped(driver.page)) problems.push(`${screen}, ${name}: ${clipped}`);
	}
	expect.soft(problems).toEqual([]);
}

/** Also checks for axe violations in both themes, which accessibility.slow.test.ts does for the run screen. */
async function expectFits(screen: string): Promise<void> {
	await expectUnclipped(screen);
	const problems: string[] = [];
	for (const colorScheme of ["light", "dark"] as const) {
		await driver.page.emulateMedia({ colorScheme });
		for (const { rule, html } of await driver.axe(colorScheme === "dark" ? colourRules : undefined))
			problems.push(`${screen}, ${colorScheme}: ${rule} ${html.join(" ")}`);
	}
	await driver.page.emulateMedia({ colorScheme: "light" });
	expect.soft(problems).toEqual([]);
}

test("the start page, its dialogs, the lab list and the teacher's page fit every viewport", async () => {
	await driver.page.locator(".stop").first().waitFor();
	await expectFits("start page");
	await driver.button("Who is working?").click();
	await expectFits("who is working");
	await driver.page.getByLabel("Name 1").fill("Ada");
	await driver.page.getByLabel("Name 2").fill("Bartholomew");
	await driver.button("Begin").click();
	await expectFits("start page with names");
	await driver.button(/^Working: /).click();
	await driver.page.getByRole("menuitem", { name: "Finish on this computer…" }).click();
	await expectFits("finish");
	await driver.keyboard.press("Escape");
	await driver.toLabs();
	await expectFits("labs and sessions");
	await driver.selectLab("Load balancing");
	await driver.button("Start paused").waitFor();
	await expectFits("new run");
	await driver.keyboard.press("Escape");
	await driver.page.locator(".home").click();
	await driver.button(/^For teachers/).click();
	await expectFits("for teachers");
	await driver.button(/Quorum$/).click();
	await driver.button("Print…").waitFor();
	await expectFits("answers of a lesson");
	await driver.page.locator(".home").click();
});

test("the panels, views and dialogs of a run fit every viewport", async () => {
	await openRun({ lab: "front-door", time: "100ms" });
	await driver.showNodes();
	await driver.button("web-3").click();
	for (const panelKey of ["v", "n", "e", "i", "c", "g", "o"]) {
		await driver.keyboard.press(panelKey);
		await expectUnclipped(`panel ${panelKey}`);
	}
	// The last key has put the caret into a new note.
	await driver.keyboard.press("Escape");
	for (const viewKey of ["2", "3", "4", "5", "6", "1"]) {
		await driver.keyboard.press(viewKey);
		await expectUnclipped(`view ${viewKey}`);
	}
	for (const [dialog, key] of [
		["shortcuts", "?"],
		["export", "E"],
		["command", "/"],
	] as const) {
		await driver.keyboard.press(key);
		await driver.page.getByRole("dialog").waitFor();
		await expectUnclipped(dialog);
		await driver.keyboard.press("Escape");
		await driver.page.getByRole("dialog").waitFor({ state: "detached" });
	}
});

test("long names and states in the node table, and the rows of branches, fit every viewport", async () => {
	await openRun({
		lab: "movie-night",
		commands: ["300ms pause viewers-chicago", "300ms clog chicago viewers-chicago"],
	});
	await driver.waitForRowState("chicago – viewers-chicago", "holds messages");
	await driver.row("chicago – viewers-chicago").scrollIntoViewIfNeeded();
	await driver.keyboard.press("f");
	await driver.page.locator(".branch-menu", { hasText: "branch 1" }).waitFor();
	await expectNoOverflow(".workspace .scroll", 1);
	await driver.keyboard.press("6");
	await driver.button("Show main branch").waitFor();
	await expectNoOverflow(".branch-words", 2);
});

async function expectNoOverflow(selector: string, count: number): Promise<void> {
	await driver.page.locator(selector).first().waitFor();
	for (const [name, size] of Object.entries(viewportSizes)) {
		await driver.page.setViewportSize(size);
		expect.soft(await findClipped(driver.page), name).toEqual([]);
		const overflowsPx = await driver.page
			.locator(selector)
			.evaluateAll((elements) =>
				(elements as unknown as { scrollWidth: number; clientWidth: number }[]).map(
					({ scrollWidth, clientWidth }) => scrollWidth - clientWidth,
				),
			);
		expect.soft(overflowsPx, name).toEqual(Array(count).fill(0));
	}
}

test("the workbench fits beside Help on an old projector", async () => {
	const { page } = driver;
	await page.setViewportSize(viewportSizes["an old projector"]);
	await driver.button("Help").click();
	await page.getByRole("searchbox").waitFor();
	await driver.button(/^Broadcast across partitions/).click();
	await driver.button("Work without a name").click();
	await driver.button("Save and run").click();
	await page.getByText("1 check failed").first().waitFor();
	expect(await findClipped(page)).toEqual([]);
	// A scrolling row would hide its last tab.
	const overflow = await page.locator(".workbench-panels > .tabs").evaluate((row) => row.scrollWidth - row.clientWidth);
	expect(overflow).toBe(0);
});

test("the first step of a lesson fits every viewport", async () => {
	await driver.openLesson("Split-brain");
	await driver.page.locator(".lesson").waitFor();
	await expectFits("lesson");
});

test("the screens for creating, handing in and marking an assignment fit every viewport", async () => {
	const key = await makeTestAssignment();
	const pathInFolder = (name: string): string => join(fixture.folder, name);
	writeFileSync(pathInFolder("a.key.json"), JSON.stringify(key));
	writeFileSync(pathInFolder("a.assignment.json"), JSON.stringify(key.assignment));
	const students = [
		{ name: "Ada Lovelace", number: "" },
		{ name: "Bartholomew Featherstonehaugh-Cholmondeley", number: "123456" },
	];
	const handInPaths = students.map((student) => createHandIn({ folder: fixture.folder, key, student }));
	const { page } = driver;

	await page.locator(".shelf input[type=file]").setInputFiles(pathInFolder("a.assignment.json"));
	await page.getByLabel("Your name").waitFor();
	await expectFits("who works on it");
	await page.getByLabel("Your name").fill("Ada Lovelace");
	await driver.button("Begin").click();
	await page.getByText("Name: Ada Lovelace").waitFor();
	await expectFits("hand in");

	await page.locator(".home").click();
	await driver.button(/^For teachers/).click();
	await driver.button("Make an assignment").click();
	await expectFits("make an assignment");
	await driver.keyboard.press("Escape");
	await page.getByLabel("Open a key or course file…").setInputFiles(pathInFolder("a.key.json"));
	const { row, rowButton, saveButton } = teacherList(driver);
	const { title } = key.assignment;
	await row(title).waitFor();
	await expectFits("the teacher's list");
	await rowButton(title, "Edit").click();
	await page.getByText("Questions and points").click();
	await expectFits("edit the assignment");
	await driver.keyboard.press("Escape");
	await rowButton(title, "Publish").click();
	await saveButton("Save the file…").waitFor();
	await expectFits("publish");
	await driver.keyboard.press("Escape");
	await rowButton(title, "Mark").click();
	await page.getByText("Open the folder with the hand-ins").waitFor();
	await expectFits("open the hand-ins");
	await page.getByLabel("Open files…").last().setInputFiles(handInPaths);
	await page.locator(".marking-answer").waitFor();
	await expectFits("marking");
});
