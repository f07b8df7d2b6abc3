/** The terminal of the one computer. */
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { shellTextLengthMax } from "../../../src/shared/shell/parse.ts";
import { interceptResponses } from "../e2e/held-responses.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

const prompt = (): Locator => driver.page.getByRole("textbox", { name: "Command, laptop" });
const waitForFocus = (): Promise<void> => prompt().and(driver.page.locator(":focus")).waitFor();
const answer = (text: RegExp): Locator => driver.page.locator(".terminal-answer", { hasText: text });
const typedLines = (): Promise<string[]> => driver.page.locator(".terminal-typed").allTextContents();

async function openComputer(): Promise<void> {
	await openRun({ lab: "one-computer", freePlay: true, time: "4s" });
	await waitForFocus();
}

test("a user types, crashes a machine, goes on typing, and rewinds", async () => {
	const { page, keyboard } = driver;
	await openComputer();
	await keyboard.type("echo milk > notes.txt\n");
	await page.locator("button.terminal-took").waitFor();
	await driver.button("Pause").click();
	await waitForFocus();
	const slider = page.getByRole("slider");
	const beforeCrashUs = Number(await slider.inputValue()) - Number(await slider.getAttribute("step"));
	expect(await page.locator(".notice").count()).toBe(0);
	expect(await slider.getAttribute("aria-description"), "the marks of the time bar").toBeNull();
	expect(await driver.axe()).toEqual([]);

	await driver.leaveTerminal();
	const { x, y } = await driver.positionOf("a1");
	await driver.button("Crash").click();
	await page.mouse.click(x, y);
	await waitForFocus();
	await keyboard.type("cat n");
	await keyboard.press("Tab");
	await keyboard.press("Enter");
	await answer(/^milk$/).waitFor();
	await driver.waitForRowState("a1", "down");

	await slider.fill(String(beforeCrashUs));
	await expect.poll(typedLines, eventually).toEqual(["echo milk > notes.txt"]);
	await prompt().click();
	await keyboard.type("date\nda");
	// The first line has replaced the run by a branch.
	await expect.poll(typedLines, eventually).toEqual(["echo milk > notes.txt", "date"]);
	await waitForFocus();
	expect(await prompt().inputValue()).toBe("da");
});

test("a pasted line, the history, an input method, Ctrl+C and Esc work", async () => {
	const { page, keyboard } = driver;
	await openComputer();
	await keyboard.insertText("echo שלום\u3000世界\n");
	await keyboard.type("\nprimes 100000000\n");
	await page.locator(".terminal-took.is-waiting").waitFor();
	expect(await answer(/שלום/).textContent()).toBe("שלום\u3000世界");

	await keyboard.type("unsent");
	await keyboard.press("ArrowUp");
	expect(await prompt().inputValue()).toBe("primes 100000000");
	await keyboard.press("ArrowDown");
	await prompt().dispatchEvent("keydown", { key: "Enter", isComposing: true });
	expect(await prompt().inputValue()).toBe("unsent");

	await keyboard.press("Shift+Home");
	await keyboard.press("Control+c");
	await keyboard.type("echo ");
	await keyboard.press("Control+v");
	await keyboard.press("Enter");
	await page.locator(".terminal-took", { hasText: "queued" }).waitFor();
	expect((await typedLines()).at(-1)).toBe("echo unsent");
	await keyboard.type("x");
	await keyboard.press("Control+c");
	await expect.poll(() => answer(/^\^C$/).count(), eventually).toBe(2);
	expect(await prompt().inputValue()).toBe("");
	await keyboard.press("ArrowUp");
	expect(await prompt().inputValue()).toBe("x");
	await keyboard.press("ArrowDown");

	const tooLong = "x".repeat(shellTextLengthMax + 1);
	await keyboard.insertText(tooLong);
	await keyboard.press("Enter");
	await page.getByText("The text is too long.").waitFor();
	await keyboard.press("Escape");
	await keyboard.press("Space");
	await driver.button("Play").waitFor();
	expect(await prompt().inputValue()).toBe(tooLong);
});

test("letters typed after a click reach the prompt, until the user leaves with Esc", async () => {
	const { page, keyboard } = driver;
	await openComputer();
	await driver.leaveTerminal();
	const first = await driver.positionOf("a1");
	const second = await driver.positionOf("a4");
	await prompt().click();
	const clicks = [
		() => driver.button("Crash").click(),
		() => page.mouse.click(first.x, first.y),
		() => page.mouse.click(second.x, second.y),
		() => page.getByRole("tab", { name: "Cluster" }).click(),
		() => page.locator(".status-sentence").click(),
		async () => {
			await page.mouse.click(second.x, second.y, { button: "right" });
			await page.getByRole("menu").waitFor();
			await keyboard.press("Escape");
			await page.getByRole("menu").waitFor({ state: "detached" });
		},
		async () => {
			await driver.button("Cut").click();
			await page.locator(".tool-hint", { hasText: "Click a machine or a rack" }).waitFor();
		},
		// It only cancels the tool.
		() => keyboard.press("Escape"),
		() => page.getByRole("slider").click({ position: { x: 5, y: 5 } }),
	];
	for (const [index, click] of clicks.entries()) {
		await click();
		await keyboard.type("s");
		expect(await prompt().inputValue(), String(click)).toBe("s".repeat(index + 1));
	}
	expect(await page.locator(".tool-hint").count()).toBe(0);

	await page.mouse.click(second.x, second.y);
	await keyboard.press("Escape");
	await prompt().and(page.locator(":focus")).waitFor();
	await keyboard.press("Escape");
	// Had the machine stayed selected, this would slow it down.
	await keyboard.type("s");
	await page.getByText("Select a node, link or message first.").waitFor();
	await page.mouse.click(second.x, second.y);
	await keyboard.press("Space");
	await page.locator(".transport").getByRole("button", { name: "Pause" }).click();
	await driver.button(/^What the user sees/).click();
	expect(await prompt().inputValue()).toBe("s".repeat(clicks.length));
});

test("a line that waits for a saved run to be repeated returns to the prompt if the user leaves, and runs once", async () => {
	const continuation = await interceptResponses(driver.page, ["runs.continue"]);
	await driver.page.reload();
	await openComputer();
	await driver.endRun();
	continuation.hold();
	await prompt().fill("echo kept");
	await prompt().press("Enter");
	await expect.poll(() => continuation.count, eventually).toBe(1);
	await driver.home();
	continuation.release();
	await driver.liveSession().waitFor();
	await driver.openSession();
	await expect.poll(() => prompt().inputValue(), eventually).toBe("echo kept");

	await prompt().press("Enter");
	await answer(/^kept$/).waitFor();
	await driver.home();
	await driver.openSession();
	await expect.poll(typedLines, eventually).toEqual(["echo kept"]);
	expect(await prompt().inputValue()).toBe("");
});

test("Unix keys edit the line, a reload keeps it, and Undo names it", async () => {
	const { page, keyboard } = driver;
	await openComputer();
	await keyboard.type("echo one two  ");
	await keyboard.press("Control+w");
	expect(await prompt().inputValue()).toBe("echo one ");
	await keyboard.press("ArrowLeft");
	await keyboard.press("Control+u");
	await keyboard.press("Control+e");
	await keyboard.type("-h old");
	await keyboard.press("Control+a");
	await keyboard.type("df");
	for (const _ of " -h") await keyboard.press("ArrowRight");
	await keyboard.press("Control+k");
	expect(await page.getByRole("dialog").count()).toBe(0);
	await page.reload();
	await expect.poll(() => prompt().inputValue(), eventually).toBe("df -h");

	await prompt().press("Enter");
	await page.locator("button.terminal-took").waitFor();
	await keyboard.press("Control+l");
	await expect.poll(typedLines, eventually).toEqual([]);
	await keyboard.type("echo be");
	await driver.button("Undo").click();
	await page.getByText("Undone in a new branch: “clear”.").waitFor();
	await waitForFocus();
	await keyboard.type("fore");
	expect(await prompt().inputValue()).toBe("echo before");
	await expect.poll(typedLines, eventually).toEqual(["df -h"]);
});
