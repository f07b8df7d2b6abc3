/** The commands that take a WebAssembly module in a lab or for an exercise. */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { runCli } from "../../support/hosts/command-line.ts";
import { moduleLab, moduleVersion } from "../../support/programs/module-lab.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
const [lab, module] = [folder.file("lab.yaml"), folder.file("node.wasm")];
writeFileSync(lab, moduleLab());
writeFileSync(module, moduleVersion(1));
afterAll(() => folder.remove());

test("a new lab that copies another has its module byte for byte", async () => {
	expect(await runCli(["lab", "new", folder.file("copy"), "--from", lab])).toMatchObject({ code: 0 });
	expect(readFileSync(folder.file("copy/node.wasm")).equals(moduleVersion(1))).toBe(true);
	expect(await runCli(["lab", "check", folder.file("copy")])).toMatchObject({ code: 0 });
});

test("a sweep and a search run the module on their threads", async () => {
	const sweep = await runCli(["sweep", lab, "--seeds", "2"]);
	expect(sweep).toMatchObject({ code: 0, out: expect.stringContaining("No run failed") });
	expect(await runCli(["search", lab, "--seeds", "2"])).toMatchObject({ code: 0 });
});

test("an exercise tests a module in place of the starter code, and warns that it cannot be handed in", async () => {
	const args = [
		"test",
		module,
		"--exercise",
		"exercise-broadcast",
		"--seeds",
		"1",
		"--library",
		folder.file("library"),
	];
	const { code, out, err } = await runCli(args);
	expect(code).toBe(1);
	// The starter code replies to a read with a list, whereas the echo has none.
	expect(out).toContain('it must have the field "messages"');
	expect(err + out).toContain("a WebAssembly module can be tested, but not handed in");
});
