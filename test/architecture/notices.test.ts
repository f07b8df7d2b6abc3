import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { portableContents } from "../../scripts/portable/contents.ts";
import { rootDirectory } from "./files.ts";

const noticesPath = "out/THIRD-PARTY-NOTICES.txt";
const read = (path: string): string => readFileSync(join(rootDirectory, path), "utf8");
const manifest = JSON.parse(read("package.json")) as {
	readonly files: readonly string[];
};

test.each([
	"canvaskit-wasm",
	"commander",
	"msgpackr",
	"react",
	"cytoscape",
	"gifenc",
	"@fontsource/ibm-plex-mono",
	"@fontsource-variable/ibm-plex-sans",
	"better-sqlite3",
	"@jitl/quickjs-ng-wasmfile-release-sync",
])("the third-party notices contain the licence text of %s exactly once", (name) => {
	const sections = read(noticesPath).split(/^={80}\n/m);
	expect(sections.filter((section) => section.startsWith(`${name} `))).toEqual([expect.stringMatching(/permission/i)]);
});

test("the npm package and the portable folder contain the notices", () => {
	expect(manifest.files).toContain(noticesPath);
	const portable = portableContents({
		system: "win32-x64",
		version: "1.2.3",
		node: Buffer.from("node"),
		nodeLicense: Buffer.from("licence"),
	});
	expect(portable.map(({ path }) => path)).toEqual(
		expect.arrayContaining([`program/${noticesPath}`, "program/NODE-LICENSE.txt"]),
	);
});
