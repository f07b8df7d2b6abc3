/** The editor of the one computer, as a student uses it. */
import { expect, test } from "vitest";
import { askLine } from "../../../src/shared/command/command-grammar.ts";
import { TerminalDriver } from "../e2e/terminal-driver.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";
import { WorkbenchDriver } from "../e2e/workbench-driver.ts";

const window = setUpWindow();
const { driver } = window;
const terminal = new TerminalDriver(driver);

const editor = (): WorkbenchDriver => new WorkbenchDriver(driver.page);
const expectCode = (code: string): Promise<void> => expect.poll(() => editor().code(), eventually).toBe(code);
const waitForStatus = (text: string): Promise<void> =>
	driver.page.locator(".file-status").getByText(text, { exact: true }).waitFor();
const notice = (text: string) => driver.page.locator(".file-notices").getByText(text);

async function openComputer(...lines: readonly string[]): Promise<void> {
	const commands = lines.map((line) => `1s ${askLine("laptop", line)}`);
	await window.openRun({ lab: "one-computer", freePlay: true, commands, time: "8s" });
}

async function editNotes(): Promise<void> {
	await openComputer("echo milk > notes.txt");
	await terminal.enter("edit notes.txt");
	await expectCode("milk\n");
}

async function save(): Promise<void> {
	await driver.keyboard.press("ControlOrMeta+s");
	await waitForStatus("Saved");
}

async function sendCommand(line: string): Promise<void> {
	const { runs } = await window.client.call("runs.list", {});
	const runId = runs.find(({ kind }) => kind === "live")?.id ?? "";
	expect((await window.client.call("runs.command", { runId, line, atUs: null })).refusal).toBe("");
}

test("a save is one command: Undo, Redo and rewinding show the file as it was", async () => {
	await editNotes();
	// These letters are also shortcuts of the window.
	await driver.keyboard.type("cup of ");
	await waitForStatus("Not saved");
	await save();
	await driver.keyboard.press("Escape");
	await driver.keyboard.type("cat notes.txt\n");
	await terminal.answer("cup of milk").waitFor();
	await terminal.waitForLines("echo milk > notes.txt", "edit notes.txt", "save /notes.txt", "cat notes.txt");
	await driver.button("Undo").click();
	await terminal.waitForLines("echo milk > notes.txt", "edit notes.txt", "save /notes.txt");
	await driver.button("Undo").click();
	await expectCode("milk\n");
	await waitForStatus("Saved");
	await driver.pressKey("ControlOrMeta+y");
	await expectCode("cup of milk\n");
	await driver.pressKey("Home");
	await driver.page.getByText("You had not opened notes.txt at this time.").waitFor();
});

test("unsaved text survives a reload, and closing its tab asks first", async () => {
	await editNotes();
	await driver.keyboard.type("oat ");
	await driver.page.reload();
	await expectCode("oat milk\n");
	await waitForStatus("Not saved");
	await driver.button("Close notes.txt").click();
	await driver.button("Keep editing").click();
	await save();
	await driver.keyboard.type("no ");
	await driver.button("Close notes.txt").click();
	await driver.button("Discard changes").click();
	// The earlier edit line is replayed, and opens nothing.
	await driver.page.reload();
	await terminal.enter("cat notes.txt");
	await terminal.answer(/^oat milk$/).waitFor();
	expect(await driver.page.getByRole("tab", { name: "notes.txt" }).count()).toBe(0);
});

test("Save asks if the file has changed meanwhile, and either answer loses no text", async () => {
	await editNotes();
	await terminal.enter("echo eggs >> notes.txt");
	await expectCode("milk\neggs\n");
	await editor().setCode("mine");
	await terminal.enter("echo theirs > notes.txt");
	await driver.button("Save").click();
	await notice("notes.txt has changed since you began to edit it.").waitFor();
	await expectCode("mine");
	await driver.button("Load the other version").click();
	await expectCode("theirs\n");
	await driver.keyboard.press("ControlOrMeta+z");
	await expectCode("mine");
	await terminal.enter("rm notes.txt");
	await driver.button("Save").click();
	await notice("notes.txt has been removed").waitFor();
	await driver.button("Save my version").click();
	await waitForStatus("Saved");
	await terminal.enter("cat notes.txt");
	await terminal.answer(/^mine$/).waitFor();
});

test("the text stays if the cluster cannot save it, or the laptop crashes", async () => {
	await editNotes();
	await sendCommand("crash names-a names-b");
	await editor().setCode("tea");
	await driver.button("Save").click();
	await waitForStatus("Saving…");
	await driver.runUntil("45s");
	await notice("Input/output error").waitFor();
	await waitForStatus("Not saved");
	await driver.button("Save").click();
	await terminal.root.locator(".is-waiting").waitFor();
	await sendCommand("crash laptop");
	await notice("No answer: laptop crashed.").waitFor();
	await expectCode("tea");
	await sendCommand("restart laptop names-a names-b");
	await terminal.root.getByRole("status").filter({ hasText: "laptop" }).waitFor({ state: "hidden" });
	await driver.button("Save").click();
	await waitForStatus("Saved");
	await terminal.enter("cat notes.txt");
	await terminal.answer(/^tea$/).waitFor();
});

test("an editor that is left while it offers a completion does not disturb the next one", async () => {
	await openComputer();
	await terminal.enter("edit a.py");
	await driver.page.locator(".cm-focused").waitFor();
	await driver.keyboard.type("pri");
	await driver.page.locator(".cm-tooltip-autocomplete").waitFor();
	// CodeMirror closes the list 10 ms after the focus has left.
	await driver.page.getByRole("tab", { name: "a.py" }).evaluate(async (own) => {
		for (const tab of [own.ownerDocument.querySelector<HTMLElement>("[role=tab]"), own]) {
			tab?.focus();
			tab?.click();
			await Promise.resolve();
		}
	});
	await driver.page.locator(".cm-content").click();
	await driver.keyboard.type("nt");
	await expectCode("print");
});

test("typing replaces the line that an example has put at the prompt", async () => {
	await openComputer();
	await driver.button("Example: a pool").click();
	await expect.poll(() => editor().code(), eventually).toContain("with Pool() as pool");
	await expect.poll(() => terminal.prompt.inputValue(), eventually).toBe("python primes.py");
	await driver.keyboard.press("Escape");
	await driver.keyboard.type("python primes.py > out");
	expect(await terminal.prompt.inputValue()).toBe("python primes.py > out");
});

test("a student breaks the example, and mends it from the traceback", async () => {
	await openComputer();
	await driver.button("Example: a pool").click();
	await expect.poll(() => editor().code(), eventually).toContain("with Pool() as pool");
	const example = (await editor().code()).replace(/limit = \S+/, "limit = 2000");
	await editor().setCode(example.replace("is_prime(n) for", "is_prim(n) for"));
	await save();
	await driver.button("Close primes.py").click();
	await terminal.prompt.press("Enter");
	await terminal.answer("NameError").waitFor();
	await terminal.root.locator(".terminal-foot .terminal-sign").waitFor();
	await driver.button("Show line 8 of primes.py").click();
	await driver.page.locator(".cm-focused .cm-activeLine", { hasText: "is_prim(n)" }).waitFor();
	await editor().setCode(example);
	await terminal.enter("python primes.py");
	await terminal.message("Your changes to primes.py are not saved").waitFor();
	await driver.page.getByRole("tab", { name: "Cluster", selected: true }).waitFor();
	await terminal.root.getByRole("button", { name: 'File "/primes.py", line 8' }).first().click();
	await save();
	await terminal.message("are not saved").waitFor({ state: "hidden" });
	await terminal.enter("python primes.py");
	await terminal.answer("303 primes below 2000").waitFor();
	expect(await driver.axe(undefined, { within: ".tab-row" })).toEqual([]);
});
