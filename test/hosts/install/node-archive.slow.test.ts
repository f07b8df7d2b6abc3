/** The Node of `npm run portable`: from `--node-archive FILE`, or from a stand-in for nodejs.org. */
import { execFile, spawnSync } from "node:child_process";
import { appendFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { promisify } from "node:util";
import { gunzipSync, gzipSync } from "node:zlib";
import { unzipSync, zipSync } from "fflate";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { portableSystems } from "../../../scripts/portable/contents.ts";
import { downloadNode, identifyArchive, readNodeFromArchive } from "../../../scripts/portable/node-binary.ts";
import { readTarball } from "../../../scripts/portable/tar.ts";
import { rootDirectory } from "../../architecture/files.ts";
import { startDownloadServer } from "../../support/hosts/download-server.ts";
import { createTarball } from "../../support/hosts/tarball.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { writeLinuxNodeArchive, writeNodeArchive } from "./node-archives.ts";

let folder: TempFolder;
beforeEach(() => {
	folder = new TempFolder();
});
afterEach(() => {
	folder.remove();
	vi.unstubAllEnvs();
});

function readTexts(path: string): readonly string[] {
	const { node, nodeLicense } = readNodeFromArchive(identifyArchive(path));
	return [node, nodeLicense].map((bytes) => Buffer.from(bytes).toString());
}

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

test("an archive for another system is a usage error, so a download does not silently replace it", () => {
	const args = ["scripts/portable/make.ts", "win32-x64", "--node-archive", writeLinuxNodeArchive(folder.path)];
	const { status, stderr } = spawnSync(process.execPath, args, { cwd: rootDirectory, encoding: "utf8" });
	expect([status, stderr]).toEqual([2, expect.stringContaining("is for linux-x64")]);
});

describe("the download", () => {
	const checksumsPath = "/latest-v26.x/SHASUMS256.txt";
	const archivePath = "/v26.15.0/node-v26.15.0-linux-x64.tar.gz";

	function linuxSite(): Map<string, Uint8Array | string> {
		const archive = readFileSync(writeLinuxNodeArchive(folder.path));
		return new Map([
			[archivePath, archive],
			[checksumsPath, readFileSync(folder.file("SHASUMS256.txt"))],
		]);
	}

	test.each(Object.keys(portableSystems))("finds the archive for %s among all files of a release", async (system) => {
		const names = ["arm64", "x64"].flatMap((cpu) => [
			`${cpu}.msi`,
			...["darwin", "linux"].flatMap((os) => [
				`${os}-${cpu}-musl.tar.gz`,
				`${os}-${cpu}.tar.xz`,
				`${os}-${cpu}.tar.gz`,
			]),
			`win-${cpu}.7z`,
			`win-${cpu}.zip`,
		]);
		const checksums = names.map((name) => `${"0".repeat(64)}  node-v26.3.1-${name}\n`).join("");
		const site = await startDownloadServer(new Map([[checksumsPath, checksums]]));
		vi.stubEnv("NODEJS_ORG_MIRROR", `${site.url}/`);
		await expect(downloadNode(system)).rejects.toThrow(/status 404.*--node-archive/);
		const ending = system.startsWith("win32") ? `${system.replace("win32", "win")}.zip` : `${system}.tar.gz`;
		expect(site.requests).toEqual([checksumsPath, `/v26.3.1/node-v26.3.1-${ending}`]);
	});

	test.each([
		["an archive that has changed", archivePath, /published checksum/],
		["a login page in place of the checksums", checksumsPath, /lists no archive for linux-x64/],
	])("refuses %s", async (_, path, message) => {
		vi.stubEnv("NODEJS_ORG_MIRROR", (await startDownloadServer(linuxSite().set(path, "<html>"))).url);
		await expect(downloadNode("linux-x64")).rejects.toThrow(message);
	});

	test("goes through npm's proxy, and puts that Node into the portable folder", async () => {
		const site = await startDownloadServer(new Map());
		const proxy = await startDownloadServer(linuxSite());
		const args = ["scripts/portable/make.ts", "linux-x64", "--output", folder.path];
		const env = { NODEJS_ORG_MIRROR: site.url, npm_config_proxy: proxy.url };
		const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: rootDirectory, env });
		const files = unzipSync(readFileSync(stdout.trim()), {
			filter: ({ name }) => basename(name) === "NODE-LICENSE.txt",
		});
		expect(Object.values(files).map((bytes) => Buffer.from(bytes).toString())).toEqual(["licence"]);
		expect([site.requests, proxy.requests]).toEqual([[], [checksumsPath, archivePath]]);
	});
});
