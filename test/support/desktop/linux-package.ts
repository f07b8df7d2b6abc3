/** Builds Linux's packages with `npm run package` and the tests' Electron, and reads their contents. */
import { execFile } from "node:child_process";
import { existsSync, globSync, mkdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { required } from "../../../src/shared/errors.ts";
import { rootDirectory } from "../../architecture/files.ts";
import { requireElectron } from "./computer.ts";

const run = promisify(execFile);

/** Unpacks an archive with a single top folder, which becomes `target`. */
export async function unpack({
	archive,
	target,
}: {
	readonly archive: string;
	readonly target: string;
}): Promise<void> {
	mkdirSync(target, { recursive: true });
	await run("tar", ["-xzf", archive, "--strip-components=1", "-C", target]);
}

/** @returns the path of the package */
async function build(target: "tar.gz" | "deb", output: string, env: NodeJS.ProcessEnv): Promise<string> {
	const settings = [`-c.electronDist=${dirname(requireElectron())}`, `-c.directories.output=${output}`];
	await run("npm", ["run", "package", "--", "--linux", target, ...settings], {
		cwd: rootDirectory,
		env: { ...process.env, ...env },
	});
	return join(output, required(globSync(`*.${target}`, { cwd: output })[0], "the built package"));
}

export function buildTarball(output: string): Promise<string> {
	// Without the system's 7-Zip, the builder downloads one.
	const sevenZip = ["/usr/bin/7zz", "/usr/bin/7z"].find((path) => existsSync(path));
	return build("tar.gz", output, { ELECTRON_BUILDER_7ZIP_PATH: sevenZip, ELECTRON_BUILDER_COMPRESSION_LEVEL: "1" });
}

export function buildDebianPackage(output: string): Promise<string> {
	return build("deb", output, { CUSTOM_FPM_PATH: join(import.meta.dirname, "fpm-stand-in.sh") });
}

type AsarEntry =
	{ readonly files: { readonly [name: string]: AsarEntry } } | { readonly size: number; readonly unpacked?: boolean };

export interface AsarFile {
	readonly path: string;
	readonly sizeBytes: number;
	/** It is in `app.asar.unpacked`, outside the integrity check. */
	readonly isUnpacked: boolean;
}

const headerLengthOffset = 12;
const headerOffset = 16;

function listEntry(entry: AsarEntry, path: readonly string[]): readonly AsarFile[] {
	if ("size" in entry) return [{ path: path.join("/"), sizeBytes: entry.size, isUnpacked: entry.unpacked === true }];
	return Object.entries(entry.files).flatMap(([name, child]) => listEntry(child, [...path, name]));
}

export function listAsar(path: string): readonly AsarFile[] {
	const archive = readFileSync(path);
	const header = archive.toString("utf8", headerOffset, headerOffset + archive.readUInt32LE(headerLengthOffset));
	return listEntry(JSON.parse(header), []);
}
