import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { exportFormatInfo, exportFormats } from "../../../src/application/session/export-formats.ts";
import { messagePort } from "../../../src/main/export/formats/pcapng.ts";
import { rootDirectory } from "../../architecture/files.ts";
import { runCli } from "../../support/command-line.ts";

const page = readFileSync(join(rootDirectory, "docs/reference/exports.md"), "utf8");

test("docs/reference/exports.md lists every format in its table and in a section", () => {
	for (const format of exportFormats) {
		expect(page).toContain(`| \`${format}\` |`);
		expect(page).toContain(`| \`.${exportFormatInfo[format].extension}\` |`);
		expect(page).toMatch(new RegExp(`^## .*\\b${format}\\b`, "m"));
	}
	expect(page).toContain(`udp.port==${messagePort},json`);
});

test("docs/reference/exports.md documents exactly the flags of quorate export", async () => {
	const { out } = await runCli(["export", "--help"]);
	const flags = new Set([...out.matchAll(/^ +(?:-\w, )?(--[a-z]+)/gm)].map(([, flag]) => flag));
	const documented = new Set([...page.matchAll(/--[a-z]+/g)].map(([flag]) => flag));
	expect([...documented].filter((flag) => !flags.has(flag))).toEqual([]);
	expect(
		[...flags].filter(
			(flag) =>
				flag !== undefined && !documented.has(flag) && !["--help", "--out", "--force", "--salvage"].includes(flag),
		),
	).toEqual([]);
});
