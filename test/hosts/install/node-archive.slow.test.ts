/** `npm run portable -- --node-archive FILE`. */
import { spawnSync } from "node:child_process";
import { appendFileSync, rmSync, writeFileSync } from "node:fs";
import { gunzipSync, gzipSync } from "node:zlib";
import { zipSync } from "fflate";
import { afterEach, beforeEach, expect, test } from "vitest";
import { readTarball } from "../../../scripts/get-node/tar.mjs";
import { portableSystems } from "../../../scripts/portable/contents.ts";
import { identifyArchive, pinnedArchivePath, readNodeFromArchive } from "../../../scripts/portable/node-binary.ts";
import { rootDirectory } from "../../architecture/files.ts";
import { createTarball } from "../../support/hosts/tarball.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { writeLinuxNodeArchive, writeNodeArchive } from "./fake-node.ts";

let folder: TempFolder;
beforeEach(() => {
	folder = new TempFolder();
});
afterEach(() => folder.remove());

function readTexts(path: string): readonly string[] {
	const { node, nodeLicense } = readNodeFromArchive(identifyArchive(path));
	return [node, nodeLicense].map((bytes) => Buffer.from(bytes).toString());
}

test.each(Object.keys(portableSystems))("the archive that the workflow downloads for %s is accepted", (system) => {
	expect(identifyArchive(pinnedArchivePath(system)).system).toBe(system);
});

test("Node and its licence are found in a tarball, among long paths and other licences", () => {
	const top = "node-v26.2.0-darwin-arm64";
	const tarball = createTarball({
		[`${top}/lib/${"node_modules/npm/".repeat(8)}LICENSE`]: "x".repeat(513),
		[`${top}/LICENSE`]: "licence",
		[`${top}/empty`]: "",
		[`${top}/bin/node`]: "program",
	});
	expect(readTexts(writeNodeArchive(folder.path, `${top}.tar.gz`, tarball))).toEqual(["program", "licence"]);
});

test("Node and its licence are found in a zip for Windows", () => {
	const top = "node-v26.15.0-win-x64";
	const zip = zipSync({ [`${top}/node.exe`]: Buffer.from("program"), [`${top}/LICENSE`]: Buffer.from("licence") });
	expect(readTexts(writeNodeArchive(folder.path, `${top}.zip`, zip))).toEqual(["program", "licence"]);
});

test("a truncated tarball is refused", () => {
	const tar = gunzipSync(createTarball({ node: "x".repeat(2_000) }));
	expect(() => readTarball(gzipSync(tar.subarray(0, 2_000)))).toThrow(/damaged/);
});

test.each<[string, (path: string) => void, RegExp]>([
	["has changed", (path) => appendFileSync(path, "x"), /published checksum/],
	["is missing", (path) => rmSync(path), /tar\.gz does not exist/],
	["has no checksums beside it", () => rmSync(folder.file("SHASUMS256.txt")), /SHASUMS256\.txt does not exist/],
	["is not among the checksums", () => writeFileSync(folder.file("SHASUMS256.txt"), ""), /does not list/],
])("an archive that %s is refused", (_, change, message) => {
	const path = writeLinuxNodeArchive(folder.path);
	change(path);
	expect(() => readTexts(path)).toThrow(message);
});

test.each([
	["node.tar.gz", /not named like/],
	["node-v26.15.0-linux-x64.tar.xz", /not named like/],
	["node-v24.21.0-darwin-x64.tar.gz", /needs Node 26, not 24\.21\.0/],
	["node-v27.0.0-win-x64.zip", /needs Node 26, not 27\.0\.0/],
])("%s is refused", (name, message) => {
	expect(() => identifyArchive(name)).toThrow(message);
});

test("an archive for another system is a usage error, so npm's Node does not silently replace it", () => {
	const args = ["scripts/portable/make.ts", "win32-x64", "--node-archive", writeLinuxNodeArchive(folder.path)];
	const { status, stderr } = spawnSync(process.execPath, args, { cwd: rootDirectory, encoding: "utf8" });
	expect([status, stderr]).toEqual([2, expect.stringContaining("is for linux-x64")]);
});
