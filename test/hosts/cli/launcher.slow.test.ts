/** The commands that Quorate prints must work in the folder in which it was started. */
import { execFileSync, execSync } from "node:child_process";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";

const root = join(import.meta.dirname, "../../..");

test.each([
	["inside the checkout", join(root, "docs"), /^npm run -s quorate -- run /],
	["outside the checkout", tmpdir(), /^node .*quorate\.mjs['"]? run /],
])("the printed command repeats a run %s", (_title, cwd, start) => {
	const options = { cwd, encoding: "utf8" } as const;
	const args = [join(root, "scripts", "quorate.mjs"), "run", "ping", "--seed", "random"];
	const first = execFileSync(process.execPath, args, options);
	const command = /again +(.*)/.exec(first)![1]!;
	expect(command).toMatch(start);
	expect(execSync(command, options)).toContain(/digest +(\w+)/.exec(first)![1]);
});
