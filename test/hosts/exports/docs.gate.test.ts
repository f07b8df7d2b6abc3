// Also runs under Wine.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { messagePort } from "../../../src/main/export/formats/pcapng.ts";
import { exportFormats } from "../../../src/shared/session/export-formats.ts";
import { rootDirectory } from "../../architecture/files.ts";

const page = readFileSync(join(rootDirectory, "docs/reference/exports.md"), "utf8");

test("docs/reference/exports.md has a section for every format", () => {
	for (const format of exportFormats) expect(page).toMatch(new RegExp(`^## .*\\b${format}\\b`, "m"));
	expect(page).toContain(`udp.port==${messagePort},json`);
});
