/** Browser smoke tests of a run and of the teacher's page. The slow tier covers the details. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { holdWindow } from "./window-fixture.ts";

const fixture = holdWindow({ executor: "automatic" });
const { hand } = fixture;

test("a teacher reads the answers of a lesson, and saves its questions", async () => {
	await hand.button(/^For teachers/).click();
	await hand.button(/All or nothing$/).click();
	await hand.page.getByText("The usual wrong idea").waitFor();
	const path = await fixture.lab.saved(() => hand.button("Questions for Moodle…").click());
	expect(readFileSync(path, "utf8")).toContain('<question type="multichoice">');
	await hand.page.locator(".home").click();
});

test("a run with a crash is saved, reopened, verified and exported", async () => {
	const { page } = hand;
	await hand.start("ping", "Start paused");
	await hand.goOnTo("100ms");
	await hand.chooseAt("server-1", "Crash");
	await hand.rowIn("server-1", "down");
	await hand.button("Go to end").click();
	await page.getByText("Ended", { exact: true }).waitFor();
	await page.getByRole("button", { name: "Export…" }).click();
	const session = await fixture.lab.saved(() => page.getByRole("button", { name: "Session file: the whole run" }).click());
	await hand.keyboard.press("Escape");
	await hand.home();

	await fixture.lab.chosen(session, () => page.getByRole("button", { name: "Open a file…" }).click());
	await hand.button("Branches").click();
	await page.getByRole("button", { name: "Verify session" }).click();
	await page.getByText("Verified: all events match.").waitFor();
	await page.getByRole("button", { name: "Export…" }).click();
	await page.locator("input[name=format][value=jsonl]").check();
	await hand.button("Export").click();
	const exported = await fixture.lab.saved(() => page.locator(".jobs .notice").getByRole("button", { name: "Save…" }).click());
	const events: unknown[] = readFileSync(exported, "utf8")
		.trimEnd()
		.split("\n")
		.map((line) => JSON.parse(line));
	expect(events).toContainEqual(expect.objectContaining({ kind: "nodeCrashed", node: "server-1", atUs: 100_000 }));
});
