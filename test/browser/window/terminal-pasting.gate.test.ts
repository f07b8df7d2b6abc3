/** Commands of several lines in the terminal of the one computer, pasted or typed. */
import { expect, test } from "vitest";
import { TerminalDriver } from "../e2e/terminal-driver.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();
const terminal = new TerminalDriver(driver);

async function openComputer(): Promise<void> {
	await openRun({ lab: "one-computer", freePlay: true, time: "4s" });
	await terminal.prompt.click();
}

const unfinishedLines = (): Promise<readonly string[]> =>
	terminal.root.locator(".terminal-unfinished").allTextContents();

test("a pasted here-document is written and not run, and a paste with a mistake runs nothing", async () => {
	await openComputer();
	const script = "echo keep me > a.txt\ncat > tidy.sh <<END\n\trm a.txt\nEND";
	await terminal.paste(`${script}\n`);
	await terminal.prompt.press("Enter");
	await terminal.enter("rm a.txt\nls )");
	await terminal.answer(/line 2: syntax error/).waitFor();
	await terminal.enter("cat a.txt tidy.sh");
	await terminal.waitForLines(script, "rm a.txt\nls )", "cat a.txt tidy.sh");
	expect(await terminal.answer(/^keep/).textContent()).toBe("keep me\n\trm a.txt");
	for (let count = 0; count < 3; count++) await driver.keyboard.press("ArrowUp");
	expect(await terminal.prompt.inputValue()).toBe(script);
});

test("an unfinished command asks for more, also after a reload, and Ctrl+C drops it", async () => {
	const { page, keyboard } = driver;
	await openComputer();
	await keyboard.type("cat <<END\nif x:\n");
	await keyboard.press("Tab");
	await keyboard.type("pa");
	await page.reload();
	await expect.poll(unfinishedLines, eventually).toEqual(["$cat <<END", ">if x:"]);
	expect(await terminal.root.locator(".terminal-foot .terminal-sign").textContent()).toBe(">");
	expect(await terminal.prompt.inputValue()).toBe("\tpa");
	expect(await driver.axe()).toEqual([]);
	await terminal.prompt.press("End");
	await keyboard.type("ss\nEND\n");
	await terminal.waitForLines("cat <<END\nif x:\n\tpass\nEND");
	expect(await terminal.answer(/pass/).textContent()).toBe("if x:\n\tpass");

	await keyboard.type("echo it's\nls");
	await keyboard.press("Control+c");
	await terminal.waitForLines("cat <<END\nif x:\n\tpass\nEND", "^C");
	expect([await unfinishedLines(), await terminal.prompt.inputValue()]).toEqual([[], ""]);
	await keyboard.press("ArrowUp");
	expect(await terminal.prompt.inputValue()).toBe("echo it's\nls");
});

test("a program of 128 KB is saved, folded in the transcript, and kept by Undo, the history and a scenario", async () => {
	await openComputer();
	const program = `${'print("\t")'.padEnd(31, "#")}\n`.repeat(4_096);
	const text = `cat > a.py <<'END'\n${program}END`;
	await terminal.paste(text);
	await terminal.prompt.press("Enter");
	await terminal.enter("rm a.py");
	await expect.poll(() => terminal.root.locator("button.terminal-took").count(), eventually).toBe(2);
	await driver.button("Undo").click();
	await driver.page.getByText("Undone in a new branch: “rm a.py”.").waitFor();
	await terminal.enter("wc -c a.py");
	await terminal.answer(/^131072 a\.py$/).waitFor();

	const typed = terminal.root.locator(".terminal-typed").first();
	expect((await typed.textContent())?.split("\n")).toHaveLength(10);
	await driver.button("Show all 4,098 lines").click();
	expect(await typed.textContent()).toBe(text);
	await terminal.prompt.press("ArrowUp");
	await terminal.prompt.press("ArrowUp");
	expect(await terminal.prompt.inputValue()).toBe(text);

	await driver.chooseMenuItem("Menu", "This run", "Save as scenario");
	await driver.page.getByText(/scenario now has only your/).waitFor();
	await driver.button("Run the lab").click();
	await terminal.answer(/^131072 a\.py$/).waitFor();
});
