/** The terminal in a lab whose shell also types by itself. */
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

const isInView = (locator: Locator): Promise<boolean> =>
	locator.evaluate((element) => {
		const { x, bottom, width } = element.getBoundingClientRect();
		return element.contains(document.elementFromPoint(x + width / 2, bottom - 4));
	});

test("the prompt and the user's answer stay in view while the script goes on", async () => {
	const { page, keyboard } = driver;
	await openRun({ lab: "budget-pdf", freePlay: true, time: "5s" });
	await driver.button(/^What the user sees/).click();
	const field = page.getByRole("textbox", { name: "Command, laptop" });
	await field.and(page.locator(":focus")).waitFor();
	await keyboard.type("help\n");
	const help = page.locator(".terminal-answer", { hasText: "list all commands" });
	await help.waitFor();
	await expect.poll(() => isInView(field), eventually).toBe(true);

	// The script has this line too. The second line of the pasted text waits, because this shell has no queue.
	await keyboard.insertText("open budget.pdf\nls");
	await keyboard.press("Enter");
	expect(await field.inputValue()).toBe("ls");
	await driver.chooseMenuItem("Speed", "As fast as possible");
	await driver.button(/^The lab typed \d\d+ commands/).waitFor();
	await driver.button("Pause").click();
	const own = page.locator("[role=log] > .terminal-line").last();
	await expect.poll(() => own.innerText(), eventually).toMatch(/open budget\.pdf.*exactly as it was saved/s);
	expect([await isInView(own), await isInView(field)]).toEqual([true, true]);
	expect(await page.locator(".notice").count()).toBe(0);
	expect(await driver.axe()).toEqual([]);

	await driver.button("Close the terminal").click();
	await driver.button(/^What the user sees/).click();
	expect(await field.inputValue()).toBe("ls");
});

test("a line that waits during a crash of the laptop gets no answer, and the next one is kept", async () => {
	const { page, keyboard } = driver;
	await openRun({ lab: "budget-pdf", commands: ["3500ms ask laptop ls", "3501ms crash laptop"], time: "4s" });
	await driver.button(/^What the user sees/).click();
	await page.getByText("No answer: laptop crashed.").waitFor();
	await page.getByText("laptop is down. Repair it").waitFor();
	await keyboard.type("date\n");
	expect(await page.getByLabel("Command, laptop").inputValue()).toBe("date");
	await driver.command("restart laptop");
	await driver.runUntil("4900ms");
	await page.getByLabel("Command, laptop").press("Enter");
	await page.getByText("on this node's clock").waitFor();
	expect(await page.locator(".terminal").innerText()).not.toContain("Repair it");
});
