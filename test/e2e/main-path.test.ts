/** Browser smoke tests of a run and of the teacher's page. The `*.slow.test.ts` files cover the details. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow({ executor: "automatic" });
const { driver } = fixture;

test("a teacher reads the answers of a lesson, and saves its questions", async () => {
	await driver.button(/^For teachers/).click();
	await driver.button(/All or nothing$/).click();
	await driver.page.getByText("The usual wrong idea").waitFor();
	const path = await fixture.lab.saveFile(() => driver.button("Questions for Moodle…").click());
	expect(readFileSync(path, "utf8")).toContain('<question type="multichoice">');
	await driver.page.locator(".home").click();
});

test("a run with a crash is saved, reopened, verified and exported", async () => {
	const { page } = driver;
	await driver.start("ping", "Start paused");
	await driver.runUntil("100ms");
	await driver.clickNodeMenu("server-1", "Crash");
	await driver.waitForRowState("server-1", "down");
	await driver.button("Go to end").click();
	await page.getByText("Ended", { exact: true }).waitFor();
	await page.getByRole("button", { name: "Export…" }).click();
	const sessionPath = await fixture.lab.saveFile(() =>
		page.getByRole("button", { name: "Session file: the whole run" }).click(),
	);
	await driver.keyboard.press("Escape");
	await driver.home();

	await fixture.lab.chooseFile(sessionPath, () => page.getByRole("button", { name: "Open a file…" }).click());
	await driver.button("Branches").click();
	await page.getByRole("button", { name: "Verify session" }).click();
	await page.getByText("Verified: all events match.").waitFor();
	await page.getByRole("button", { name: "Export…" }).click();
	await page.locator("input[name=format][value=jsonl]").check();
	await driver.button("Export").click();
	const exportPath = await fixture.lab.saveFile(() =>
		page.locator(".jobs .notice").getByRole("button", { name: "Save…" }).click(),
	);
	const events: unknown[] = readFileSync(exportPath, "utf8")
		.trimEnd()
		.split("\n")
		.map((line) => JSON.parse(line));
	expect(events).toContainEqual(expect.objectContaining({ kind: "nodeCrashed", node: "server-1", atUs: 100_000 }));
});
