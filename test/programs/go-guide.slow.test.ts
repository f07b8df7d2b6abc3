/** Follows docs/students/go.md: its commands print what it shows, and its fix makes the example pass. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { rootDirectory } from "../architecture/files.ts";
import { CliProcess } from "../support/hosts/cli-process.ts";
import { buildGoProgram, goExampleFolder, goSkipReason } from "../support/programs/go.ts";
import { TempFolder } from "../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

const page = readFileSync(join(rootDirectory, "docs/students/go.md"), "utf8").replaceAll("\r\n", "\n");

function codeBlocks(language: string): readonly string[] {
	return page
		.split(`\`\`\`${language}\n`)
		.slice(1)
		.map((part) => part.slice(0, part.indexOf("\n```")));
}

function run(line: string): CliProcess["finished"] {
	const args = line.split(" ").slice(1);
	return new CliProcess(args, { cwd: folder.file("example"), env: { QUORATE_LIBRARY: folder.file("library") } })
		.finished;
}

test.skipIf(goSkipReason !== null)("the Go guide leads from a failure to a pass", async () => {
	const [failingCommand, passingCommand] = codeBlocks("sh").filter((line) => line.startsWith("quorate test"));
	const [failure, pass] = codeBlocks("text");
	const [forward] = codeBlocks("go");
	if (!failingCommand || !passingCommand || !failure || !pass || !forward)
		throw new Error("the guide lacks a code block");
	buildGoProgram(folder.file("example"));
	expect(await run(failingCommand)).toMatchObject({ code: 1, out: expect.stringContaining(failure) });
	expect((await run("quorate replay failure.quorate")).out).toContain("n0 did not confirm 14");

	const original = readFileSync(join(goExampleFolder, "main.go"), "utf8");
	buildGoProgram(folder.file("example"), { main: original.replace(/^func forward.*?^\}/ms, forward) });
	expect(await run(passingCommand)).toMatchObject({ code: 0, out: expect.stringContaining(pass) });

	const killed = await run(passingCommand.replace("partition", "kill"));
	expect(killed).toMatchObject({ code: 1, out: expect.stringMatching(/faults +\S+ crash n\d/) });
});
