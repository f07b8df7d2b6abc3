/** The commands that Quorate prints must work in the folder in which it was started. */
import { execFileSync, execSync } from "node:child_process";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ownCommand } from "../../../src/main/cli/own-command.ts";

const root = join(import.meta.dirname, "../../..");

test.each([
	["inside the checkout", join(root, "docs"), process.platform === "win32" ? /^node / : /^npm run -s quorate -- run /],
	["outside the checkout", tmpdir(), /^node .*quorate\.mjs['"]? run /],
])("the printed command repeats a run %s", (_title, cwd, start) => {
	const options = { cwd, encoding: "utf8" } as const;
	const args = [join(root, "scripts", "quorate.mjs"), "run", "ping", "--seed", "random"];
	const first = execFileSync(process.execPath, args, options);
	const command = /again +(.*)/.exec(first)![1]!;
	expect(command).toMatch(start);
	expect(execSync(command, options)).toContain(/digest +(\w+)/.exec(first)![1]);
});

// Windows has no sh.
test.skipIf(process.platform === "win32")("sh reads back every word of a printed command", async () => {
	const word = fc.string({ unit: fc.constantFrom(..."a1 \t\n\\/\"'`$!#%&*,;<(){}[@~=-.é“"), maxLength: 6 });
	const words = await fc.sample(word, { seed: 1, numRuns: 3_000 });
	const command = ownCommand(words, { platform: "linux", env: { QUORATE_COMMAND: "printf '%s\\0'" }, cwd: "/" });
	expect(execFileSync("sh", ["-c", command], { encoding: "utf8" }).split("\0").slice(0, -1)).toEqual(words);
});
