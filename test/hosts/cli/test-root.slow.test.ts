/** `quorate test --root`, for a program that imports from a sibling folder. */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import type { TestReport } from "../../../src/main/cli/test/test-report.ts";
import { type CliResult, quorate } from "../../support/hosts/cli-process.ts";
import { parseLastJson } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

const run = (line: string): Promise<CliResult> =>
	quorate(line.split(" "), {
		cwd: folder.path,
		env: { QUORATE_COMMAND: "quorate", QUORATE_LIBRARY: folder.file("library") },
	});

test("the advised option runs the file as the main module, and its session verifies without the sources", async () => {
	mkdirSync(folder.file("repo/ids"), { recursive: true });
	writeFileSync(folder.file("repo/lib.js"), "exports.id = 7;");
	writeFileSync(
		folder.file("repo/ids/main.js"),
		'const { id } = require("../lib");\nif (require.main === module) module.exports = (node) => node.on("generate", () => ({ id }));',
	);
	const line = "test repo/ids/main.js -w unique-ids --node-count 1 --time-limit 1";
	expect((await run(line)).err).toContain("--root repo\n");
	const report = parseLastJson<TestReport>(await run(`${line} --root repo --save ids.quorate --json`));
	expect(report).toMatchObject({
		status: "failed",
		errors: [],
		command: expect.stringContaining("main.js --root repo "),
	});
	rmSync(folder.file("repo"), { recursive: true });
	expect((await run("verify ids.quorate")).out).toContain(`digest ${report.digest}`);
});
