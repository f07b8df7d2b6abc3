/**
 * `npm run portable` builds a zip file per platform that runs Quorate without installation, network or administrator
 * rights. Arguments select platforms, such as `linux-x64`; the default is all. npm downloads the Node binaries.
 */
import { execFileSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { crc32, deflateRawSync } from "node:zlib";
import { Zip, type ZipInputFile } from "fflate";
import { rootDirectory } from "../build-state.mjs";
import { ensureBuilt } from "../ensure-built.mjs";
import { nodeLicenseSources, nodePackages } from "../node-packages.mjs";
import { type PortableFile, portableContents, portableSystems } from "./contents.ts";

const distDirectory = join(rootDirectory, "dist");
const exitUsage = 2;
const exitInternal = 70;

/** Zip host system code for Unix, needed for the file modes to apply. */
const zipHostUnix = 3;
const modes = { program: 0o100755, other: 0o100644 };

/**
 * Reads a file of the Node package for a platform. Installs the package with `npm ci` if necessary, which checks it
 * against the lock file.
 */
function readNodeFile(system: string, file: string): Buffer {
	const [os = "", cpu = ""] = system.split("-");
	const path = join("node_modules", nodePackages[system] ?? "", file);
	if (existsSync(join(rootDirectory, path))) return readFileSync(join(rootDirectory, path));
	const folder = mkdtempSync(join(tmpdir(), "quorate-portable-"));
	try {
		for (const name of ["package.json", "package-lock.json", ".npmrc"])
			copyFileSync(join(rootDirectory, name), join(folder, name));
		const args = ["ci", "--omit=dev", "--ignore-scripts", "--prefer-offline", `--os=${os}`, `--cpu=${cpu}`];
		execFileSync("npm", args, { cwd: folder, stdio: ["ignore", 2, 2], shell: process.platform === "win32" });
		return readFileSync(join(folder, path));
	} finally {
		rmSync(folder, { recursive: true, force: true });
	}
}

/** Zip compression method code. */
const zipMethodDeflate = 8;

/** Deflates with Node's zlib, which is three times as fast as fflate. */
function createZip(folder: string, files: readonly PortableFile[]): Uint8Array {
	const chunks: Uint8Array[] = [];
	const zip = new Zip((error, chunk) => {
		if (error !== null) throw error;
		chunks.push(chunk);
	});
	for (const { path, bytes, isExecutable } of files) {
		const entry: ZipInputFile = {
			filename: `${folder}/${path}`,
			size: bytes.length,
			crc: crc32(bytes),
			compression: zipMethodDeflate,
			os: zipHostUnix,
			attrs: ((isExecutable ? modes.program : modes.other) << 16) >>> 0,
		};
		zip.add(entry);
		entry.ondata?.(null, deflateRawSync(bytes), true);
	}
	zip.end();
	return Buffer.concat(chunks);
}

function main(requestedSystems: readonly string[]): number {
	const unknown = requestedSystems.filter((system) => !(system in portableSystems));
	if (unknown.length > 0) {
		process.stderr.write(
			`Unknown system: ${unknown.join(", ")}. There are ${Object.keys(portableSystems).join(", ")}.\n`,
		);
		return exitUsage;
	}
	if (!ensureBuilt()) return exitInternal;
	const { version } = JSON.parse(readFileSync(join(rootDirectory, "package.json"), "utf8")) as {
		readonly version: string;
	};
	mkdirSync(distDirectory, { recursive: true });
	for (const system of requestedSystems.length > 0 ? requestedSystems : Object.keys(portableSystems)) {
		const folder = `quorate-${version}-${system}`;
		const path = join(distDirectory, `${folder}.zip`);
		const node = readNodeFile(system, system.startsWith("win32") ? "bin/node.exe" : "bin/node");
		const nodeLicense = readNodeFile(nodeLicenseSources[system] ?? system, "LICENSE");
		writeFileSync(path, createZip(folder, portableContents({ system, version, node, nodeLicense })));
		process.stdout.write(`${path}\n`);
	}
	return 0;
}

process.exitCode = main(process.argv.slice(2));
