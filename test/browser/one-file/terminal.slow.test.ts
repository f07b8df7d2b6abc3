/** The terminal of the one computer in the one-file page, which has files but no Python. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { addPagePayload, readBarePage } from "../../../src/main/files/page-file.ts";
import { record } from "../../support/hosts/command-line.ts";
import { TerminalDriver } from "../e2e/terminal-driver.ts";
import { setUpPage } from "./page-fixture.ts";

const fixture = setUpPage();
const { driver, open } = fixture;
const terminal = new TerminalDriver(driver);

test("a file goes in and out, but a line with Python stays at the prompt", async () => {
	const lab = await open();
	await driver.button("Use one computer").click();
	const content = Buffer.from("\ufeffprint('é')\r\n");
	writeFileSync(fixture.folder.file("a.py"), content);
	await terminal.drop(fixture.folder.file("a.py"));
	await terminal.waitForLines("save a.py");

	await terminal.enter("echo hello | ./a.py");
	await terminal.message("This page cannot run Python programs. Use the installed Quorate instead.").waitFor();
	expect(await terminal.prompt.inputValue()).toBe("echo hello | ./a.py");
	expect(readFileSync(await lab.saveFile(() => terminal.enter("download a.py")))).toEqual(content);
	await terminal.waitForLines("save a.py", "download a.py");
});

test("a script runs until it starts Python, and the shell goes on", async () => {
	await open();
	await driver.button("Use one computer").click();
	const writeFiles = "touch a.py; cat > a.sh <<END\necho before\npython a.py\nEND";
	await terminal.enter(writeFiles);
	await terminal.enter("sh a.sh");
	await terminal.answer(/^before\spython: this page cannot run Python programs/).waitFor();
	await terminal.enter("echo after");
	await terminal.waitForLines(writeFiles, "sh a.sh", "echo after");
	expect(await driver.page.locator(".notice").count()).toBe(0);
});

test("a session with a Python program is replayed, but cannot be continued", async () => {
	const session = fixture.folder.file("run.quorate");
	const lines = ["echo 'print(6 * 7)' > a.py", "python a.py"];
	const commands = lines.flatMap((line) => ["--at", `4s ask laptop "${line}"`]);
	await record(session, ["one-computer", "--no-scenario", "--until", "10s", ...commands]);
	const files = { "run.quorate": readFileSync(session) };
	const { page } = await open(addPagePayload(readBarePage(), { kind: "replay", files }));
	await page.getByText("This run needs Python, which only the installed Quorate has.").waitFor();
	await page.getByRole("slider").fill("9000000");
	await terminal.answer(/^42$/).waitFor();

	await terminal.enter("ls");
	await page.locator(".notice", { hasText: "This page cannot run Python programs" }).waitFor();
	expect(await terminal.prompt.inputValue()).toBe("ls");
	await terminal.waitForLines(...lines);
});
