/** The browser's Back, Forward and Reload buttons. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { makeTestAssignment } from "../support/assignment.ts";
import { eventually } from "./window-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow({ perTest: "folder" });
const { driver } = fixture;

async function expectShown(selector: string): Promise<void> {
	await expect.poll(() => driver.page.locator(selector).count(), eventually).toBe(1);
}

async function press(button: "goBack" | "goForward" | "reload", selector: string): Promise<void> {
	await driver.page[button]();
	await expectShown(selector);
}

test("Back, Forward and Reload work across the start page, the labs and a run", async () => {
	await driver.start("ping", "Start paused");
	await press("reload", ".lab");
	await press("goBack", ".labs-page");
	await press("goBack", "main.start");
	await press("goForward", ".labs-page");
	await press("reload", ".labs-page");
	await press("goForward", ".lab");
});

test("Back, Forward and Reload work across the teacher's pages and keep the opened key", async () => {
	const path = join(fixture.folder, "key.json");
	writeFileSync(path, JSON.stringify(await makeTestAssignment({ seeds: 1 })));
	await driver.button(/For teachers/).click();
	await driver.button(/^Mark/).click();
	await driver.page.locator(".marking input[type=file]").setInputFiles(path);
	const keyOpenedSelector = ".marking input[webkitdirectory]";
	await expectShown(keyOpenedSelector);
	await press("reload", keyOpenedSelector);
	await press("goBack", ".teacher-page");
	await press("goForward", keyOpenedSelector);
});

test("Back returns from Explore to its lesson, also after a reload", async () => {
	await driver.openLesson("Who has my file?");
	await expectShown(".lesson");
	await press("reload", ".lesson");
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
	await expectShown(".to-lesson");
	await press("goBack", ".lesson");
	await press("goForward", ".to-lesson");
	await press("reload", ".to-lesson");
	await press("goBack", ".lesson");
	await press("goBack", "main.start");
});

test("an assignment and its lesson survive a reload", async () => {
	const path = join(fixture.folder, "assignment.json");
	writeFileSync(path, JSON.stringify((await makeTestAssignment({ seeds: 1 })).assignment));
	await fixture.lab.chooseFile(path, () => driver.button(/Open a file/).click());
	await driver.page.getByLabel("Your name").fill("Student A");
	await driver.button("Begin").click();
	await expectShown(".hand-in");
	await press("reload", ".hand-in");
	await driver.button(/^One link/).click();
	await expectShown(".lesson");
	await press("reload", ".lesson");
	await press("goBack", ".hand-in");
	await press("goBack", "main.start");
	await press("goForward", ".hand-in");
	await driver.page.evaluate("sessionStorage.clear()");
	await press("reload", "main.start");
	await driver.page.getByText("Open the file of the assignment again").first().waitFor();
});
