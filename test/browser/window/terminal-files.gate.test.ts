/** Files go into the one computer and come out of it through its terminal. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { attachmentBytesMax } from "../../../src/shared/plan/attachments.ts";
import { dropFromDisk } from "../e2e/drop-from-disk.ts";
import { TerminalDriver } from "../e2e/terminal-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const { driver, openRun } = fixture;
const terminal = new TerminalDriver(driver);

const openComputer = (commands: readonly string[] = []): Promise<void> =>
	openRun({ lab: "one-computer", freePlay: true, commands, time: commands.length === 0 ? "4s" : "8s" });

function makeFile(name: string, content: string | Uint8Array): string {
	const path = join(fixture.folder, name);
	writeFileSync(path, content);
	return path;
}

/** Collects the file dialogs and downloads that the page starts. */
function watchDialogs(): readonly string[] {
	const { page } = driver;
	const started: string[] = [];
	const onChooser = (): void => void started.push("open");
	const onDownload = (): void => void started.push("download");
	page.on("filechooser", onChooser).on("download", onDownload);
	onTestFinished(() => void page.off("filechooser", onChooser).off("download", onDownload));
	return started;
}

test("dropped files come back byte for byte, and only a line that was just typed starts a download", async () => {
	await openComputer();
	const dialogs = watchDialogs();
	const content = Buffer.from(Array.from({ length: attachmentBytesMax }, (_, at) => (at * 31 + (at >> 9)) % 256));
	mkdirSync(join(fixture.folder, "photos"));
	await terminal.drop(
		makeFile("Ada's budget.pdf", content),
		makeFile("large.bin", new Uint8Array(attachmentBytesMax + 1)),
		join(fixture.folder, "photos"),
		makeFile("-empty", ""),
	);
	const saves = [`save "Ada's budget.pdf"`, "save ./-empty"];
	await terminal.waitForLines(...saves);
	await terminal.message("large.bin has 1,601 KB, but a file can have at most 1,600 KB. photos is a folder.").waitFor();
	expect(await driver.page.locator(".notice, .drop-zone").count(), "the window has not taken the drop").toBe(0);

	const saved = await fixture.lab.saveFile(async () => {
		await driver.keyboard.type("download A");
		await driver.keyboard.press("Tab");
		await driver.keyboard.press("Enter");
	});
	expect(basename(saved)).toMatch(/ budget\.pdf$/);
	expect(readFileSync(saved).equals(content)).toBe(true);
	expect(await driver.axe()).toEqual([]);

	const lines = [...saves, `download "Ada's budget.pdf" `];
	await terminal.enter("pwd");
	await terminal.waitForLines(...lines, "pwd");
	await driver.button("Undo").click();
	await terminal.waitForLines(...lines);
	await driver.page.reload();
	await terminal.waitForLines(...lines);
	const again = await fixture.lab.saveFile(() => driver.button("Download Ada's budget.pdf").click());
	expect(readFileSync(again).equals(content)).toBe(true);
	expect(dialogs).toEqual(["download", "download"]);
});

test("a typed save waits for its file, and works in the past, as does Add a file", async () => {
	const { page } = driver;
	await openComputer(['4s ask laptop "echo later"']);
	await terminal.waitForLines("echo later");
	const [cancelled] = await Promise.all([page.waitForEvent("filechooser"), terminal.enter("save notes.txt")]);
	await cancelled.setFiles([]);
	const large = makeFile("large.bin", new Uint8Array(2 * attachmentBytesMax));
	await fixture.lab.chooseFile(large, () => terminal.prompt.press("Enter"));
	await terminal.message("large.bin has 3,200 KB").waitFor();
	expect(await terminal.prompt.inputValue()).toBe("save notes.txt");
	await terminal.waitForLines("echo later");

	await page.getByRole("slider").press("Home");
	await page.getByRole("slider").fill("3200000");
	await terminal.waitForLines();
	await fixture.lab.chooseFile(makeFile("other name", "milk\n"), () => terminal.prompt.press("Enter"));
	await terminal.waitForLines("save notes.txt");
	expect(await terminal.prompt.inputValue()).toBe("");
	await fixture.lab.chooseFile(makeFile("more.txt", "eggs\n"), () => driver.button("Add a file…").click());
	await terminal.waitForLines("save notes.txt", "save more.txt");
	await driver.keyboard.type("cat notes.txt more.txt\n");
	await terminal.answer(/^milk\neggs$/).waitFor();

	await driver.button("Undo").click();
	await terminal.waitForLines("save notes.txt", "save more.txt");
	await driver.button("Undo").click();
	await page.getByText("Undone in a new branch: “save more.txt”.").waitFor();
	expect(await page.locator("body").innerText()).not.toMatch(/sha256|[0-9a-f]{32}/);
});

test("in a comparison, a dropped file reaches both runs", async () => {
	await openComputer();
	await driver.showPanel("What if?");
	await driver.button("Only one copy of each block").click();
	await driver.page.locator(".side-by-side").waitFor();
	await driver.showView("Terminal");
	await dropFromDisk(driver.page, [makeFile("notes.txt", "milk\n")], terminal.root.first());
	await terminal
		.answer(/^saved/)
		.first()
		.waitFor();
	await terminal.enter("cat notes.txt");
	await terminal
		.answer(/^milk$/)
		.nth(1)
		.waitFor();
	expect(await driver.button("Add a file…").count()).toBe(1);
});

test("a save that came without a file has a button instead of a dialog", async () => {
	const dialogs = watchDialogs();
	await openComputer(['4s ask laptop "save notes.txt"']);
	await terminal.waitForLines("save notes.txt");
	await fixture.lab.chooseFile(makeFile("a", "milk\n"), () => driver.button("Choose the file…").click());
	await terminal.waitForLines("save notes.txt", "save notes.txt");
	await terminal.enter("cat notes.txt");
	await terminal.answer(/^milk$/).waitFor();
	expect(dialogs).toEqual(["open"]);
});
