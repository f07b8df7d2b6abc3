import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { listManualFiles } from "../../scripts/build-state.mjs";
import { clipFileName, colourSchemes, readmeClip } from "../../scripts/screenshot-list.ts";
import { rootDirectory } from "./files.ts";

const read = (path: string): string => readFileSync(join(rootDirectory, path), "utf8");

test.each(colourSchemes)("the README's %s clip is small, and in no package", (colour) => {
	const path = `docs/readme/${clipFileName(colour)}`;
	expect(read("README.md")).toContain(path);
	expect(statSync(join(rootDirectory, path)).size).toBeLessThanOrEqual(readmeClip.bytesMax);
	// Packages get files from docs only through the manual, which the build copies.
	expect(listManualFiles()).not.toContain(path);
	const patterns: unknown[] = [...JSON.parse(read("package.json")).files, ...parse(read("electron-builder.yml")).files];
	expect(patterns.filter((pattern) => /^(docs|\*)/.test(String(pattern)))).toEqual([]);
});
