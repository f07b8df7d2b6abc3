import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { copyFolder } from "../../../test/support/copy-folder.ts";
import { registry } from "../../os/registry.ts";
import { listLabs } from "../log-queries/labs.ts";
import { listLessons } from "../teaching/lesson-catalog/lesson-catalog.ts";
import { FileSummaries, summariesFile } from "./file-summaries.ts";
import { labsFolder } from "./lab-catalog.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-summaries-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const builtSummaries = () =>
	new FileSummaries(JSON.parse(readFileSync(join(import.meta.dirname, "../../../out/main", summariesFile), "utf8")));

test("the build's summaries match every bundled lab and lesson", () => {
	const emptyRegistry = new Map(); // no lab compiles without services, so the results must come from the cache
	expect(listLabs(emptyRegistry, { summaries: builtSummaries() })).toEqual(listLabs(registry));
	expect(listLessons("en", { summaries: builtSummaries() })).toEqual(listLessons("en"));
});

test("a file changed after the build is parsed again", () => {
	copyFolder(join(labsFolder(), "ping"), join(folder, "ping"));
	const path = join(folder, "ping", "lab.yaml");
	writeFileSync(path, readFileSync(path, "utf8").replace(/^title: .*$/m, "title: My ping"));
	expect(listLabs(registry, { folder, summaries: builtSummaries() }).labs.map(({ title }) => title)).toEqual([
		"My ping",
	]);
});
