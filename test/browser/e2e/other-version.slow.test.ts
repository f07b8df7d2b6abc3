/** Opening a session saved by another version, and lessons in a legacy encoding. */
import { copyFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { withChangedEchoService } from "../../support/kernel/other-version.ts";
import { recordPing } from "../../support/sessions/ping-session.ts";
import { pingLesson } from "../../support/teaching/assignment.ts";
import { setUpWindow } from "./window-fixture.ts";

describe("with a session of another echo service", () => {
	const fixture = setUpWindow({
		async prepare({ library }) {
			withChangedEchoService("different", () => recordPing(join(library, "old.quorate"), { stopUs: 1_500_000 }));
			const commands = [{ atUs: 500_000, line: "crash server-1", origin: "user" }] as const;
			withChangedEchoService("different", () => recordPing(join(library, "failed.quorate"), { commands }));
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

	test("Events offers to run it again, in place of the cause of a failed check", async () => {
		await fixture.openSession("failed");
		await driver.keyboard.press("End");
		await driver.showView("Turning points");
		const note = driver.page.getByRole("status").filter({ hasText: "cannot find the cause" });
		await note.waitFor();
		await note.getByRole("button", { name: "Run again with this version" }).click();
		await driver.page.getByText("This is a new session with the same lab").waitFor();
	});

	test("continuing a session saved by another version offers to run it again as a new session", async () => {
		await fixture.openSession("old");
		await driver.chooseMenuItem("Go to", "Continue");
		await driver.button("Run again with this version").click();
		await driver.page.getByText("This is a new session with the same lab").waitFor();
		expect(readdirSync(fixture.library)).toEqual(expect.arrayContaining(["old.quorate", "old again.quorate"]));
	});
});

describe("a session with the Unix shell of 0.8.0", () => {
	const fixture = setUpWindow({
		prepare({ library }) {
			const sample = join(import.meta.dirname, "../../fixtures/sessions/aac4432bb/one-computer.quorate");
			copyFileSync(sample, join(library, "old.quorate"));
		},
	});
	const { driver } = fixture;
	const runAgain = { name: "Run again with this version" };

	async function showEnd(): Promise<void> {
		await fixture.openSession("old");
		await driver.leaveTerminal();
		await driver.keyboard.press("End");
		await driver.page.getByText("cat notes.txt | wc").first().waitFor();
	}

	async function expectNewSession(): Promise<void> {
		await driver.page.getByText("This is a new session with the same lab").waitFor();
		expect(readdirSync(fixture.library)).toContain("old again.quorate");
	}

	test("replays its typed lines, and offers that when a command needs a branch", async () => {
		await showEnd();
		await driver.clickNodeMenu("b2", "Crash");
		const notice = driver.page.locator(".notice").filter({ hasText: "cannot be continued" });
		await notice.getByRole("button", runAgain).click();
		await expectNewSession();
	});

	test("offers that in the inspector, in place of a node's memory", async () => {
		await showEnd();
		await driver.showPanel("Nodes");
		await driver.button("a2").click();
		await driver.showPanel("Inspect");
		const note = driver.page.getByRole("status").filter({ hasText: "cannot show the node's memory" });
		await note.getByRole("button", runAgain).click();
		await expectNewSession();
	});
});
