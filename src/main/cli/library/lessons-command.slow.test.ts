import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import type { WriteStream } from "node:tty";
import { afterAll, expect, test } from "vitest";
import { lessonsFolder } from "../../teaching/lesson-catalog/lesson-catalog.ts";
import { exitCodes } from "../exit-codes.ts";
import { Terminal } from "../terminal.ts";
import { type LessonsFlags, lessonsCommand } from "./lessons-command.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-lesson-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function runCommand(
	file: string | undefined,
	flags: LessonsFlags = {},
): { readonly code: number; readonly output: string } {
	const out = new PassThrough({ encoding: "utf8" });
	const code = lessonsCommand(
		file,
		flags,
		new Terminal(out as unknown as WriteStream, new PassThrough() as unknown as WriteStream, {}),
	);
	return { code, output: String(out.read() ?? "") };
}

test("lists the lessons", () => {
	const { code, output } = runCommand(undefined);
	expect(code).toBe(exitCodes.ok);
	expect(output).toContain("split-brain  Split-brain (10 min)");
	const { lessons } = JSON.parse(runCommand(undefined, { json: true }).output) as {
		readonly lessons: readonly { readonly id: string }[];
	};
	expect(lessons.map(({ id }) => id)).toContain("quorum");
});

test("lists the values that pass a try task", () => {
	expect(runCommand("snapshot", { seeds: "1" }).output).toContain("  #price passes with 10 branches; fails with 2, ");
	const { tries } = JSON.parse(runCommand("snapshot", { seeds: "1", json: true }).output);
	expect(tries).toMatchObject([{ summary: expect.stringContaining("#price passes with 10 branches") }]);
});

test("passes a correct lesson and reports the line of a false claim", () => {
	expect(runCommand("split-brain", { seeds: "1" })).toEqual({
		code: exitCodes.ok,
		output: expect.stringMatching(
			/^PASS: \d+ steps, \d+ words before the optional part; every claim is true with 1 seed\n$/,
		),
	});
	const wrongLessonFile = join(folder, "lesson.md");
	writeFileSync(
		wrongLessonFile,
		readFileSync(join(lessonsFolder(), "split-brain", "lesson.md"), "utf8").replace(
			'check="active servers == 2"',
			'check="active servers == 1"',
		),
	);
	const { code, output } = runCommand(wrongLessonFile, { seeds: "2" });
	expect(code).toBe(exitCodes.checkFailed);
	expect(output).toMatch(
		/lesson\.md:\d+: "nodes pair\.role with role=active == 1" is not true; the value is 2 at 6s \(seed 42\)\n.*\(seed 1\)\n$/,
	);
	expect(() => runCommand(wrongLessonFile, { seeds: "many" })).toThrow("write 1 to 1000");
});
