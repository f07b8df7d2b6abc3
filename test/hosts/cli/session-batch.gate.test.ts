// Also runs under Wine.
import { writeFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

test("the line of an unreadable session in a batch gives its path once", async () => {
	const folder = new TempFolder();
	onTestFinished(() => folder.remove());
	const path = folder.file("empty.quorate");
	writeFileSync(path, "");
	const { out } = await runCli(["info", folder.path]);
	expect(out).toContain(
		`${path}: ERROR: this file is incomplete: it is empty. The file was not changed. Copy empty.quorate again`,
	);
});
