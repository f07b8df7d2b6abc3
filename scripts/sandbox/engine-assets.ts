/** Vite plugin that emits the instrumented QuickJS module, the Python interpreter, and their licences. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import type { Plugin } from "vite";
import { quickJsFileName } from "../../src/main/sandbox/install.ts";
import { processImageName } from "../../src/main/sandbox/process/process-engine.ts";
import { pythonFileNames } from "../../src/main/sandbox/python/python-engine.ts";
import { type LicenseEntry, licenseListName } from "../third-party-notices.ts";
import { instrumentedQuickJs, quickJsPackage } from "./instrument.ts";
import { readProcessFile } from "./python/process-image.ts";

/** The package's licence file covers quickjs-emscripten and QuickJS-ng. */
export function quickJsLicense(): LicenseEntry {
	const manifestPath = createRequire(import.meta.url).resolve(`${quickJsPackage}/package.json`);
	const { name, version, license } = JSON.parse(readFileSync(manifestPath, "utf8")) as {
		readonly [Field in "name" | "version" | "license"]: string;
	};
	return {
		name,
		version,
		identifier: license,
		text: readFileSync(join(dirname(manifestPath), "LICENSE"), "utf8").trim(),
	};
}

/** What Pyodide's module contains. Its package has no licence texts, so they are in python/licenses. */
const pythonParts = [
	["pyodide", "Pyodide", "314.0.8", "MPL-2.0"],
	["cpython", "CPython", "3.14.2", "Python-2.0"],
	["emscripten", "Emscripten", "5.0.3", "MIT OR NCSA"],
	["musl", "musl", "from Emscripten 5.0.3", "MIT"],
	["llvm", "LLVM's runtime libraries", "from Emscripten 5.0.3", "Apache-2.0 WITH LLVM-exception"],
	["mimalloc", "mimalloc", "from CPython 3.14.2", "MIT"],
	["hacl", "HACL*", "from CPython 3.14.2", "MIT"],
	["expat", "Expat", "2.7.3", "MIT"],
	["mpdecimal", "mpdecimal", "2.5.1", "BSD-2-Clause"],
	["libffi", "libffi", "from Pyodide 314.0.8", "MIT"],
	["zlib", "zlib", "1.3.1", "Zlib"],
	["bzip2", "bzip2", "1.0.6", "bzip2-1.0.6"],
	["xz", "XZ Utils", "5.2.2", "public domain"],
	["zstd", "Zstandard", "1.5.7", "BSD-3-Clause"],
	["sqlite", "SQLite", "3.39.0", "public domain"],
] as const;

function pythonLicenseList(): string {
	const readText = (file: string): string =>
		readFileSync(new URL(`python/licenses/${file}.txt`, import.meta.url), "utf8").trim();
	return JSON.stringify(
		pythonParts.map(([file, name, version, identifier]) => ({ name, version, identifier, text: readText(file) })),
	);
}

export function engineAssets(): Plugin {
	return {
		name: "quorate:engines",
		apply: "build",
		buildStart() {
			this.emitFile({ type: "asset", fileName: quickJsFileName, source: instrumentedQuickJs() });
			this.emitFile({
				type: "asset",
				fileName: licenseListName("quickjs"),
				source: JSON.stringify([quickJsLicense()]),
			});
			for (const fileName of [...Object.values(pythonFileNames), processImageName])
				this.emitFile({ type: "asset", fileName, source: readProcessFile(fileName) });
			this.emitFile({ type: "asset", fileName: licenseListName("python"), source: pythonLicenseList() });
		},
	};
}
