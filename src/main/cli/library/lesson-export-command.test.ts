import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import type { WriteStream } from "node:tty";
import { afterAll, expect, test } from "vitest";
import { exitCodes } from "../exit-codes.ts";
import { Terminal } from "../terminal.ts";
import { exportLessonsCommand } from "./lesson-export-command.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-lessons-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function createTerminal(isTty = false): { readonly out: PassThrough; readonly terminal: Terminal } {
	const out = Object.assign(new PassThrough({ encoding: "utf8" }), { isTTY: isTty });
	return {
		out,
		terminal: new Terminal(out as unknown as WriteStream, new PassThrough() as unknown as WriteStream, {}),
	};
}

test("writes a page to standard output", async () => {
	const output = createTerminal();
	expect(await exportLessonsCommand("lost-messages", { format: "page" }, output.terminal)).toBe(exitCodes.ok);
	expect(String(output.out.read())).toContain("<h1>Lost messages</h1>");
});

test("saves questions to a file and overwrites it only with --force", async () => {
	const out = join(folder, "questions.xml");
	const save = (flags: { readonly force?: boolean } = {}) =>
		exportLessonsCommand("lost-messages", { format: "moodle", out, ...flags }, createTerminal().terminal);
	expect(await save()).toBe(exitCodes.ok);
	expect(readFileSync(out, "utf8")).toContain('<question type="numerical">');
	await expect(save()).rejects.toThrow(/already exists/);
	expect(await save({ force: true })).toBe(exitCodes.ok);
});

test("rejects unknown formats and binary output to a terminal", async () => {
	await expect(exportLessonsCommand("lost-messages", { format: "pdf" }, createTerminal().terminal)).rejects.toThrow(
		/page/,
	);
	await expect(exportLessonsCommand("lost-messages", { format: "qti" }, createTerminal(true).terminal)).rejects.toThrow(
		"qti is a binary format",
	);
});
