/** The Node of a portable folder, from an archive of nodejs.org that is either given or downloaded. */
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { unzipSync } from "fflate";
import type { ContentsOptions } from "./contents.ts";
import { readTarball } from "./tar.ts";

export type NodeBinary = Pick<ContentsOptions, "node" | "nodeLicense">;

export interface NodeArchive {
	readonly path: string;
	/** Such as `win32-x64`. */
	readonly system: string;
	readonly version: string;
}

/** An expected failure, with a message for the user. */
export class NodeUnavailableError extends Error {}

/** The oldest supported operating systems in contents.ts depend on it. */
const nodeMajor = 26;
const officialSite = "https://nodejs.org/dist";
const checksumsName = "SHASUMS256.txt";
const archivePattern = /^node-v(\d+\.\d+\.\d+)-(?:(linux|darwin)-(x64|arm64)\.tar\.gz|win-(x64|arm64)\.zip)$/;

function parseArchivePath(path: string): NodeArchive | undefined {
	const [, version, platform = "win32", cpu, windowsCpu] = archivePattern.exec(basename(path)) ?? [];
	return version === undefined ? undefined : { path, system: `${platform}-${cpu ?? windowsCpu}`, version };
}

/** Identifies an archive by its name. @throws NodeUnavailableError */
export function identifyArchive(path: string): NodeArchive {
	const archive = parseArchivePath(path);
	if (archive === undefined)
		throw new NodeUnavailableError(
			`${basename(path)} is not named like an archive from nodejs.org: a .tar.gz for Linux or macOS, or a .zip for Windows.`,
		);
	if (!archive.version.startsWith(`${nodeMajor}.`))
		throw new NodeUnavailableError(
			`A portable folder needs Node ${nodeMajor}, not ${archive.version}. See ${officialSite}/latest-v${nodeMajor}.x/`,
		);
	return archive;
}

/** @returns the SHA-256 of each file, by its name */
function parseChecksums(bytes: Buffer): ReadonlyMap<string, string> {
	const rows = bytes.toString("utf8").matchAll(/^([0-9a-f]{64}) +(\S+)/gm);
	return new Map(rows.map(([, checksum = "", name = ""]) => [name, checksum]));
}

function readZip(bytes: Uint8Array, paths: readonly string[]): ReadonlyMap<string, Uint8Array> {
	return new Map(Object.entries(unzipSync(bytes, { filter: ({ name }) => paths.includes(name) })));
}

function unpack({ path, system, version }: NodeArchive, bytes: Buffer, checksum: string | undefined): NodeBinary {
	if (createHash("sha256").update(bytes).digest("hex") !== checksum)
		throw new NodeUnavailableError(`${path} does not have its published checksum. Download it again.`);
	const isWindows = system.startsWith("win32");
	const folder = `node-v${version}-${system.replace("win32", "win")}`;
	const nodePath = `${folder}/${isWindows ? "node.exe" : "bin/node"}`;
	const licensePath = `${folder}/LICENSE`;
	const files = isWindows ? readZip(bytes, [nodePath, licensePath]) : readTarball(bytes);
	const node = files.get(nodePath);
	const nodeLicense = files.get(licensePath);
	if (node === undefined || nodeLicense === undefined)
		throw new NodeUnavailableError(`${path} lacks ${nodePath} or ${licensePath}.`);
	return { node, nodeLicense };
}

/** @throws NodeUnavailableError unless the archive matches the `SHASUMS256.txt` beside it */
export function readNodeFromArchive(archive: NodeArchive): NodeBinary {
	const { path, version } = archive;
	const checksumsPath = join(dirname(path), checksumsName);
	const advice = `Save ${officialSite}/v${version}/${checksumsName} beside the archive.`;
	if (!existsSync(path)) throw new NodeUnavailableError(`${path} does not exist.`);
	if (!existsSync(checksumsPath)) throw new NodeUnavailableError(`${checksumsPath} does not exist. ${advice}`);
	const checksum = parseChecksums(readFileSync(checksumsPath)).get(basename(path));
	if (checksum === undefined)
		throw new NodeUnavailableError(`${checksumsPath} does not list ${basename(path)}. ${advice}`);
	return unpack(archive, readFileSync(path), checksum);
}

async function download(url: string): Promise<Buffer> {
	try {
		const response = await fetch(url);
		if (!response.ok) throw new Error(`status ${response.status}`);
		return Buffer.from(await response.arrayBuffer());
	} catch (error) {
		const { message, cause } = error as Error;
		const reason = (cause instanceof Error && cause.message) || message;
		throw new NodeUnavailableError(`Cannot download ${url} (${reason}). Check the network, or give --node-archive.`);
	}
}

/** The newest release of the supported major version. `NODEJS_ORG_MIRROR` replaces the site. @throws NodeUnavailableError */
export async function downloadNode(system: string): Promise<NodeBinary> {
	const site = (process.env.NODEJS_ORG_MIRROR || officialSite).replace(/\/$/, "");
	const checksumsUrl = `${site}/latest-v${nodeMajor}.x/${checksumsName}`;
	const checksums = parseChecksums(await download(checksumsUrl));
	const name = checksums.keys().find((candidate) => parseArchivePath(candidate)?.system === system);
	if (name === undefined) throw new NodeUnavailableError(`${checksumsUrl} lists no archive for ${system}.`);
	const archive = identifyArchive(name);
	// The folder `latest` may have changed meanwhile.
	const url = `${site}/v${archive.version}/${name}`;
	process.stderr.write(`Downloading ${url}\n`);
	return unpack(archive, await download(url), checksums.get(name));
}
