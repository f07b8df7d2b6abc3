/** A user's Python program in the terminal of the one computer. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { TerminalDriver } from "../e2e/terminal-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const { driver, openRun } = fixture;
const terminal = new TerminalDriver(driver);

async function openWithProgram(source: string): Promise<string> {
	await openRun({ lab: "one-computer", freePlay: true, time: "4s" });
	const path = join(fixture.folder, "a.py");
	writeFileSync(path, source);
	await terminal.drop(path);
	await terminal.waitForLines("save a.py");
	return path;
}

test("a program gets the lines that are typed after its prompt, until Ctrl+D", async () => {
	const path = await openWithProgram(String.raw`import sys
print("  0%\r\x1b[32m100%\x1b[0m")
first = input("Say: ")
print(repr(first), sys.stdin.readlines())
sys.exit(3)
`);
	await terminal.enter("python a.py");
	await terminal.root.getByRole("textbox", { name: "Input for the program: Say:" }).waitFor();
	expect(await terminal.answer(/./).allTextContents()).toEqual([expect.stringMatching(/^saved/), "100%", "Say: "]);
	await terminal.root.getByText("your turn").waitFor();
	await terminal.drop(path);
	await terminal.root.getByText("queued").waitFor();

	await terminal.enter("save a.txt");
	await terminal.root.getByRole("textbox", { name: /^Input for the program$/ }).waitFor();
	await driver.keyboard.insertText("\nit's");
	await driver.keyboard.type("\nlast");
	await driver.keyboard.press("Control+d");
	await terminal.waitForLines("save a.py", "python a.py", "save a.py");
	expect(await terminal.answer(/^100%/).textContent()).toBe(
		`100%\nSay: save a.txt\n\nit's\nlast\n${String.raw`'save a.txt' ['\n', "it's\n", 'last\n']`}`,
	);
	await terminal.root.getByText("The program ended with status 3.").waitFor();
	await driver.keyboard.press("ArrowUp");
	await driver.keyboard.press("ArrowUp");
	expect(await terminal.prompt.inputValue()).toBe("python a.py");
});

test("a program in the background prints while the user goes on typing", async () => {
	await openWithProgram('import time\nprint("started")\ntime.sleep(3600)\n');
	await terminal.enter("python a.py &");
	await terminal.answer(/^started$/).waitFor();
	await terminal.enter("echo free");
	await terminal.waitForLines("save a.py", "python a.py &", "echo free");
});
