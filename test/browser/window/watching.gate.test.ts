/** Pinning notes to a run, and watching a session from note to note. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { SessionWriter } from "../../../src/main/session-store/writer.ts";
import { record } from "../../support/hosts/command-line.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const pins = [
	[9_000_000, -1, "The servers are back."],
	[400_000, 1, "I crash a server."],
	[1_200_001, 1, "It needs three votes."],
	[1_200_001, 0, "So does this one."],
] as const;
let received: Buffer;

const fixture = setUpWindow({
	async prepare({ folder, library }) {
		const path = join(folder, "received.quorate");
		await record(path, ["ping", "--until", "10s"]);
		const writer = SessionWriter.open(path);
		for (const [atUs, node, text] of pins)
			writer.annotations.addNote({ branch: 0, eventIndex: -1, wallMs: 0, text, pin: { atUs, node } });
		writer.close();
		received = readFileSync(path);
		await record(join(library, "plain.quorate"), ["ping", "--until", "3s", "--at", "500ms crash client-1"]);
	},
});
const { driver, openRun, openSession } = fixture;

const press = (key: string): Promise<void> => driver.keyboard.press(key);
const expectClock = (time: string): Promise<void> => expect.poll(() => driver.exactTime(), eventually).toBe(time);

async function expectStop(text: string | RegExp, time: string): Promise<void> {
	await driver.page.locator(".stop-text", { hasText: text }).waitFor({ state: "attached" });
	await expectClock(time);
}

test("a received file is watched with a clicker, stays unchanged, and branches on request", async () => {
	const open = (): Promise<void> => driver.drop({ name: "received.quorate", bytes: received }, "main");
	await open();
	await driver.button("Watch from the start").waitFor();
	await expectClock("00:00.000000");
	expect([await driver.button("Undo").count(), await driver.button("Crash").count()]).toEqual([0, 0]);
	const readFile = (): Buffer => readFileSync(join(fixture.library, "received.quorate"));
	const before = readFile();

	await press("PageDown");
	await expectStop("Note 1 of 4: I crash a server.", "00:00.400000");
	expect(await driver.page.locator(".watch-stops").innerText()).not.toContain("three votes");
	expect(await driver.axe()).toEqual([]);
	await press("PageDown");
	await expectStop("Note 2 of 4: It needs three votes.", "00:01.200001");
	await press("PageDown");
	await expectStop("Note 3 of 4: So does this one.", "00:01.200001");
	await driver.chooseMenuItem("Speed", "0.01×");
	await press("PageDown");
	await driver.button("Pause").waitFor();
	await press("PageDown");
	await expectStop("Note 4 of 4", "00:09.000000");
	await press("PageUp");
	await expectStop("Note 3 of 4", "00:01.200001");
	expect(readFile().equals(before)).toBe(true);

	await driver.button("Try it yourself from here").click();
	await driver.button("Undo").waitFor();
	await expectClock("00:01.200001");
	await expect
		.poll(() => driver.page.locator(".note-pins button").allTextContents(), eventually)
		.toEqual(["1", "2", "3"]);

	await driver.chooseMenuItem("Go to", "Watch from the start");
	await driver.button("Stop watching").waitFor();
	await driver.page.locator(".branch-menu").click();
	await driver.page.locator("[role^=menuitem]", { hasText: /main branch/i }).click();
	await driver.button("Watch from the start").waitFor();
	await driver.button(/^Note 4, at/).waitFor();
	await press("Escape");
	await driver.button("New note").waitFor();
});

test("a click on a node keeps the note that is being written, and a deleted note can be restored", async () => {
	await openRun({ lab: "front-door", time: "600ms" });
	const { x, y } = await driver.positionOf("web-2");
	const field = driver.page.getByRole("textbox", { name: "Add note" });
	await driver.button("New note").click();
	await driver.keyboard.type("first");
	await driver.page.mouse.click(x, y);
	await driver.page.getByText("At 0.6 s, on web-2").waitFor();
	await driver.keyboard.type(" of");
	await press("Escape");
	await press("i");
	await field.waitFor({ state: "detached" });
	await press("o");
	await driver.keyboard.type(" two");
	expect(await field.inputValue()).toBe("first of two");
	await press("Enter");
	await driver.button("Delete note: first of two").waitFor();
	await press("o");
	await driver.keyboard.type("second");
	await press("Enter");
	await driver.button("Delete note: second").waitFor();

	await driver.button("Delete note: first of two").click();
	await driver.button("Restore note").waitFor();
	// The second click of a double click, once the next note has moved up.
	await driver.button("Delete note: second").dispatchEvent("click", { detail: 2 });
	await driver.button("Restore note").click();
	const cards = driver.page.locator(".pinned-note");
	await expect
		.poll(() => cards.allTextContents(), eventually)
		.toEqual(["1 0.6 s, web-2first of two", "2 0.6 s, web-2second"]);
});

test("a note is pinned with one key, and can be moved, edited and deleted. Watching returns to the present", async () => {
	await openRun({ lab: "front-door", time: "600ms" });
	const { x, y } = await driver.positionOf("web-2");
	await driver.page.mouse.click(x, y);
	await press("o");
	await driver.page.getByText("At 0.6 s, on web-2").waitFor();
	await driver.keyboard.type("six questions");
	await press("Enter");
	await driver.button("Note 1, at 0.6 s").waitFor();
	await press("Home");
	await expectClock("00:00.000000");
	await driver.button(/^Move note here/).click();
	await driver.button(/^Note 1, at 0(\.0)? s/).waitFor();
	await driver.button(/^Edit note/).click();
	await driver.keyboard.type(" more");
	await press("Enter");
	await driver.button("Edit note: six questions more").waitFor();

	await press("End");
	await expectClock("00:00.600001");
	await driver.button("Watch from the start").click();
	await expectStop("Note 1 of 1: six questions more", "00:00.000000");
	await press("PageDown");
	await driver.button("Watch from the start").waitFor();
	await press("PageDown");
	await press("PageUp");
	await expectStop("Note 1 of 1", "00:00.000000");
	await driver.button("Stop watching").click();
	await driver.page.getByText("Paused", { exact: true }).waitFor();
	await expectClock("00:00.600001");

	await driver.button("New note").click();
	await driver.button(/^Delete note/).click();
	await driver.page.locator(".note-pins").waitFor({ state: "detached" });
});

test("a note keeps its picture when the user repairs the fault in the same pause", async () => {
	await openRun({ lab: "ping", commands: ["200ms crash server-1"], time: "600ms" });
	await driver.button("New note").click();
	await driver.keyboard.type("The server is down.");
	await press("Enter");
	await expectClock("00:00.600001");
	const isDown = driver.page.locator(".status-line").getByText("server-1 is down").first();
	await isDown.waitFor();
	await driver.command("restart server-1");
	await isDown.waitFor({ state: "detached" });
	await driver.button(/^Note 1, at/).click();
	await expectClock("00:00.600000");
	await isDown.waitFor();
});

test("without notes, watching stops at the turning points", async () => {
	await openSession("plain");
	await driver.chooseMenuItem("Go to", "Watch from the start");
	await driver.page.getByText("Paused at point 1").waitFor();
	await press("PageDown");
	await expectStop(/Turning point 2 of \d+: client-1 crashed/, "00:00.500000");
});

test("Next event pauses a playing replay at an event", async () => {
	await openSession("plain");
	await driver.chooseMenuItem("Speed", "0.01×");
	await driver.button("Play").click();
	await driver.waitForOtherTime("00:00.000000");
	await driver.button("Next event").click();
	await driver.button("Play").waitFor();
	await press("i");
	await driver.page.locator(".event-title").waitFor();
	expect(await driver.page.locator(".notice.fault").count()).toBe(0);
});
