/**
 * `npm run portable` builds a zip file per platform that runs Quorate without installation, network or administrator
 * rights. Arguments select platforms, such as `linux-x64`; the default is all. Each `--node-archive FILE` gives an
 * archive from nodejs.org. The platforms without one download it. `--output FOLDER` replaces dist/.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { setGlobalProxyFromEnv } from "node:http";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { crc32, deflateRawSync } from "node:zlib";
import { Zip, type ZipInputFile } from "fflate";
import { rootDirectory } from "../build-state.mjs";
import { ensureBuilt } from "../ensure-built.mjs";
import { proxyVariables } from "../proxy.ts";
import { restoreWorkingDirectory } from "../under-npm.mjs";
import { type PortableFile, portableContents, portableSystems } from "./contents.ts";
import {
	downloadNode,
	identifyArchive,
	type NodeArchive,
	NodeUnavailableError,
	readNodeFromArchive,
} from "./node-binary.ts";

const exitUsage = 2;
const exitInternal = 70;

/** Zip host system code for Unix, needed for the file modes to apply. */
const zipHostUnix = 3;
const modes = { program: 0o100755, other: 0o100644 };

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

interface Request {
	readonly systems: readonly string[];
	readonly archives: readonly NodeArchive[];
	readonly outputFolder: string;
}

/** @throws Error with a message for the user */
function parseRequest(): Request {
	const { positionals, values } = parseArgs({
		allowPositionals: true,
		options: {
			"node-archive": { type: "string", multiple: true, default: [] },
			output: { type: "string", default: join(rootDirectory, "dist") },
		},
	});
	const allSystems = Object.keys(portableSystems);
	const unknown = positionals.filter((system) => !allSystems.includes(system));
	if (unknown.length > 0) throw new Error(`Unknown system: ${unknown.join(", ")}. There are ${allSystems.join(", ")}.`);
	const systems = positionals.length > 0 ? positionals : allSystems;
	const archives = values["node-archive"].map(identifyArchive);
	// Otherwise a mistaken archive would silently give way to a download.
	const unused = archives.find(({ system }) => !systems.includes(system));
	if (unused !== undefined) throw new Error(`${unused.path} is for ${unused.system}, which you did not ask for.`);
	return { systems, archives, outputFolder: resolve(values.output) };
}

async function writeZips({ systems, archives, outputFolder }: Request): Promise<void> {
	const { version } = JSON.parse(readFileSync(join(rootDirectory, "package.json"), "utf8")) as {
		readonly version: string;
	};
	mkdirSync(outputFolder, { recursive: true });
	for (const system of systems) {
		const folder = `quorate-${version}-${system}`;
		const path = join(outputFolder, `${folder}.zip`);
		const archive = archives.findLast((candidate) => candidate.system === system);
		const binary = archive === undefined ? await downloadNode(system) : readNodeFromArchive(archive);
		writeFileSync(path, createZip(folder, portableContents({ system, version, ...binary })));
		process.stdout.write(`${path}\n`);
	}
}

async function main(): Promise<number> {
	restoreWorkingDirectory();
	setGlobalProxyFromEnv(proxyVariables());
	let request: Request;
	try {
		request = parseRequest();
	} catch (error) {
		process.stderr.write(`${(error as Error).message}\n`);
		return exitUsage;
	}
	if (!ensureBuilt()) return exitInternal;
	try {
		await writeZips(request);
		return 0;
	} catch (error) {
		if (!(error instanceof NodeUnavailableError)) throw error;
		process.stderr.write(`${error.message}\n`);
		return exitInternal;
	}
}

process.exitCode = await main();
