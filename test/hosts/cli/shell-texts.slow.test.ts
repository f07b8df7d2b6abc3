/** Requests of several lines, and of the greatest length, on the command line and in its sessions. */
import { readFileSync, writeFileSync } from "node:fs";
import { afterEach, beforeEach, expect, test } from "vitest";
import { askLine } from "../../../src/shared/command/command-grammar.ts";
import { shellTextLengthMax } from "../../../src/shared/shell/parse.ts";
import { enterFolder, runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

let folder: TempFolder;
let leaveFolder: () => void;

beforeEach(() => {
	folder = new TempFolder();
	leaveFolder = enterFolder(folder.path);
});
afterEach(() => {
	leaveFolder();
	folder.remove();
});

const at = (time: string, text: string): readonly string[] => ["--at", `${time} ${askLine("laptop", text)}`];
const run = (...args: readonly string[]): ReturnType<typeof runCli> =>
	runCli(["run", "one-computer", "--no-scenario", "--until", "12s", ...args]);
const indented = (...lines: readonly string[]): string => lines.map((line) => " ".repeat(19) + line).join("\n");

/** Its command is longer than 256 KB, because each of these characters is escaped. */
const content = `${'\t"\\'.padEnd(31, '"')}\n`.repeat(4_096);
const writeContent = `cat > a.txt <<'END'\n${content}END`;

test("a here-document of 128 KB arrives whole, is printed briefly, and its session can be used", async () => {
	const lines = [...at("4s", writeContent), ...at("5s", "download a.txt")];
	const { out } = await run(...lines, "--downloads", ".", "--save", "a.quorate");
	expect(readFileSync("a.txt", "utf8")).toBe(content);
	expect(out).toContain(`laptop was asked:\n${indented("cat > a.txt <<'END'", content.slice(0, 31))}\n`);
	// Only the command that repeats the run has the whole text.
	expect(out.replace(/^ {2}again .*/m, "").length).toBeLessThan(5_000);

	expect((await runCli(["verify", "a.quorate"])).out).toMatch(/^PASS/);
	for (const args of [
		["replay", "a.quorate"],
		["info", "a.quorate"],
		["export", "a.quorate", "--format", "html", "--out", "report.html"],
		["run", "--again", "a.quorate", "--save", "again.quorate"],
		["run", "--fork", "a.quorate", "--from", "11s"],
	]) {
		const result = await runCli(args);
		expect(result.err, args.join(" ")).not.toMatch(/error/i);
		expect(result.out.split("\n").filter((line) => line.length > 2_000).length, args.join(" ")).toBe(0);
	}
});

test("such a request to a laptop that is down is reported as having no effect", async () => {
	await run("--at", "3s crash laptop", ...at("4s", writeContent), "--save", "a.quorate");
	await runCli(["export", "a.quorate", "--format", "html", "--out", "report.html"]);
	expect(readFileSync("report.html", "utf8")).toContain("had no effect: laptop is down");
});

test("the warning about such a request after the end of the run is short", async () => {
	const { err } = await runCli(["run", "one-computer", "--until", "1ms", ...at("4s", writeContent)]);
	expect(err).toMatch(/"4s ask laptop "cat > a\.txt .{100,200}…"" has no effect/);
});

test("a longer request is refused before the run starts", async () => {
	const { code, err } = await run(...at("4s", "x".repeat(shellTextLengthMax + 1)));
	expect(code).toBe(2);
	expect(err).toContain("the request is longer than 140,000 characters");
	expect(err.length).toBeLessThan(1_000);
});

test("a request keeps its line ends and tabs, and an unfinished one is refused by the shell", async () => {
	const { out } = await run(
		"--at",
		String.raw`4s ask laptop "cat <<END\n\tone\ntwo\nEND"`,
		...at("5s", "cat <<END\nthree"),
	);
	expect(out).toContain(`laptop answered:\n${indented("\tone", "two")}\n`);
	expect(out).toMatch(/laptop answered:\s.*a line with only END must end/);
});

test("the lines of a program's input get no answers of their own", async () => {
	writeFileSync("a.py", "print(input() + input())\n");
	const typed = [...at("3s", "save a.py"), ...at("4s", "python a.py"), ...at("4s", "ahead"), ...at("9s", "late")];
	const { out } = await run("--attach", "a.py", ...typed, ...at("11s", "cd /"));
	expect(out).toContain("aheadlate");
	expect(out.match(/laptop answered/g)).toHaveLength(3);
});
