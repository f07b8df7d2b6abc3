/** The terminal of the one computer. */
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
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

test("pasted lines, the history, an input method, Ctrl+C and Esc work", async () => {
	const { page, keyboard } = driver;
	await openComputer();
	await keyboard.insertText("echo שלום\u3000世界\nprimes 100000000\n");
	await keyboard.press("Enter");
	await page.locator(".terminal-took.is-waiting").waitFor();
	expect(await answer(/שלום/).textContent()).toBe("שלום\u3000世界");

	await keyboard.type("unsent");
	await keyboard.press("ArrowUp");
	expect(await prompt().inputValue()).toBe("primes 100000000");
	await keyboard.press("ArrowDown");
	await prompt().dispatchEvent("keydown", { key: "Enter", isComposing: true });
	expect(await prompt().inputValue()).toBe("unsent");

	await keyboard.press("Control+a");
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

	const tooLong = "x".repeat(4_097);
	await keyboard.insertText(tooLong);
	await keyboard.press("Enter");
	await page.getByText("The line is too long.").waitFor();
	await keyboard.press("Escape");
	await keyboard.press("Space");
	await driver.button("Play").waitFor();
	expect(await prompt().inputValue()).toBe(tooLong);
});
