/** The browser's Back, Forward and Reload buttons. */
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { makeTestAssignment } from "../../support/teaching/assignment.ts";
import { teacherList } from "./teacher-list.ts";
import { eventually } from "./window-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;

async function expectVisible(selector: string): Promise<void> {
	await expect.poll(() => driver.page.locator(selector).count(), eventually).toBe(1);
}

async function navigateAndExpect(button: "goBack" | "goForward" | "reload", selector: string): Promise<void> {
	await driver.page[button]();
	await expectVisible(selector);
}

test("Back, Forward and Reload work across the start page, the labs and a run", async () => {
	await driver.start("ping", "Start paused");
	await navigateAndExpect("reload", ".lab");
	await navigateAndExpect("goBack", ".labs-page");
	await navigateAndExpect("goBack", "main.start");
	await navigateAndExpect("goForward", ".labs-page");
	await navigateAndExpect("reload", ".labs-page");
	await navigateAndExpect("goForward", ".lab");
});

test("Back, Forward and Reload work across the teacher's pages and keep the opened key", async () => {
	const keyPath = join(fixture.folder, "key.json");
	writeFileSync(keyPath, JSON.stringify(await makeTestAssignment({ seeds: 1 })));
	await teacherList(driver).markWithKey(keyPath);
	const keyOpenedSelector = ".marking input[webkitdirectory]";
	await expectVisible(keyOpenedSelector);
	await navigateAndExpect("reload", keyOpenedSelector);
	await navigateAndExpect("goBack", ".teacher-page");
	await navigateAndExpect("goForward", keyOpenedSelector);
});

test('Back returns from "Explore with all tools" to the lesson, even after a reload', async () => {
	await driver.openLesson("Who has my file?");
	await expectVisible(".lesson");
	await navigateAndExpect("reload", ".lesson");
	await driver.page.locator(".lesson-foot .go").click();
	// Explore is locked until the prediction has been run.
	await driver.page.locator(".lesson input[type=radio]").first().check();
	await driver.page.locator(".lesson-foot .go").click();
	await driver.page
		.getByText(/^Step 3 of/)
		.first()
		.waitFor();
	await driver.button(/^More/).click();
	await driver.page.getByRole("menuitem", { name: "Explore with all tools" }).click();
	await expectVisible(".to-lesson");
	await navigateAndExpect("goBack", ".lesson");
	await navigateAndExpect("goForward", ".to-lesson");
	await navigateAndExpect("reload", ".to-lesson");
	await navigateAndExpect("goBack", ".lesson");
	await navigateAndExpect("goBack", "main.start");
});

test("an assignment and its lesson survive a reload, until the library loses its copy", async () => {
	const assignmentPath = join(fixture.folder, "assignment.json");
	writeFileSync(assignmentPath, JSON.stringify((await makeTestAssignment({ seeds: 1 })).assignment));
	await fixture.lab.chooseFile(assignmentPath, () => driver.button(/Open a file/).click());
	await driver.page.getByLabel("Your name").fill("Student A");
	await driver.button("Begin").click();
	await expectVisible(".hand-in");
	await navigateAndExpect("reload", ".hand-in");
	await driver.button(/^One link/).click();
	await expectVisible(".lesson");
	await navigateAndExpect("reload", ".lesson");
	await navigateAndExpect("goBack", ".hand-in");
	await navigateAndExpect("goBack", "main.start");
	await navigateAndExpect("goForward", ".hand-in");
	rmSync(join(fixture.library, ".assignments"), { recursive: true });
	await navigateAndExpect("reload", "main.start");
	await driver.page.getByText("Open the file of the assignment again").first().waitFor();
});
