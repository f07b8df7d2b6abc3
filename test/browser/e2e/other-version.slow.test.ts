/** Opening a session saved by another version, and lessons in a legacy encoding. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { withChangedEchoService } from "../../support/kernel/other-version.ts";
import { recordPing } from "../../support/sessions/ping-session.ts";
import { pingLesson } from "../../support/teaching/assignment.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow({
	async prepare({ library }) {
		withChangedEchoService("different", () => recordPing(join(library, "old.quorate"), { stopUs: 1_500_000 }));
	},
});
const { driver } = fixture;

test("two Windows-1252 lessons with the same file name are both added to an assignment and decoded correctly", async () => {
	await driver.button(/For teachers/).click();
	await driver.button(/Make an assignment/).click();
	const dialog = driver.page.getByRole("dialog");
	for (const [index, word] of ["Größe", "Käse"].entries()) {
		const buffer = Buffer.from(pingLesson.replace("One link", word).replace("Who answers?", `${word}?`), "latin1");
		await dialog.locator("input[type=file]").setInputFiles({ name: "lesson.md", mimeType: "text/markdown", buffer });
		await expect.poll(() => dialog.locator("input:checked").count()).toBe(index + 1);
	}
	await dialog.getByText("Points for single questions").click();
	await expect.poll(() => dialog.textContent()).toMatch(/Größe\?.*Käse\?/s);
});

test("continuing a session saved by another version offers to run it again as a new session", async () => {
	await driver.toLabs();
	await driver.page.locator(".session-open").click();
	await driver.chooseMenuItem("Go to", "Continue");
	await driver.button("Run again with this version").click();
	await driver.page.getByText("This is a new session with the same lab").waitFor();
	expect(readdirSync(fixture.library)).toEqual(expect.arrayContaining(["old.quorate", "old again.quorate"]));
});
