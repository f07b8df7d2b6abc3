/**
 * The rules for the paths of program files, which are the same on every operating system, and the limits of programs.
 * Pure.
 */

/** For all programs of a lab together. `chars` counts source files, and `wasmChars` packed WebAssembly modules. */
export const programLimits = { files: 64, chars: 500_000, wasmChars: 16_000_000, pathChars: 200 } as const;

/** For one WebAssembly module, before compression. */
export const wasmBytesMax = 32 * 1024 * 1024;

export const isWasmPath = (path: string): boolean => /[^/]\.wasm$/.test(path);
export const isScriptPath = (path: string): boolean => /[^/]\.[cm]?[jt]s$/.test(path);
export const isTypeScriptPath = (path: string): boolean => /\.[cm]?ts$/.test(path);
export const isPythonPath = (path: string): boolean => /[^/]\.py$/.test(path);
/** Whether a lab can name the file as a service. */
export const isEntryPath = (path: string): boolean => isScriptPath(path) || isPythonPath(path) || isWasmPath(path);
export const isJsonPath = (path: string): boolean => path.endsWith(".json");

/** With its trailing slash; empty for a file in the lab's folder. */
export const folderOf = (path: string): string => path.slice(0, path.lastIndexOf("/") + 1);

export const isAbsolutePath = (written: string): boolean => /^([\\/]|[A-Za-z]:|file:)/.test(written);

/**
 * Resolves `.` and `..`, and accepts backslashes.
 * @param folder as from `folderOf`
 * @returns undefined if the path leaves the lab's folder
 */
export function joinPath(folder: string, relative: string): string | undefined {
	const segments: string[] = [];
	for (const segment of `${folder}${relative}`.normalize("NFC").split(/[\\/]/)) {
		if (segment === ".." && segments.pop() === undefined) return undefined;
		if (segment !== ".." && segment !== "." && segment !== "") segments.push(segment);
	}
	return segments.join("/");
}

export const windowsDevice = /^(con|prn|aux|nul|com\d|lpt\d) *(\.|$)/i;

/** Why a program cannot contain a file with this path, or undefined if it can. */
export function findPathProblem(path: string): string | undefined {
	const segments = path.split("/");
	if (path.length > programLimits.pathChars) return `the path is longer than ${programLimits.pathChars} characters`;
	if (segments.some((segment) => segment.startsWith("."))) return "a program cannot use hidden files or folders";
	if (segments.some((segment) => /^$|[\p{Cc}\\:*?"<>|]|[. ]$/u.test(segment) || windowsDevice.test(segment)))
		return "this file name is not possible on Windows";
	if (/(^|[/.])key\.json$/i.test(path)) return "a program cannot use a key file";
	if (!isEntryPath(path) && !isJsonPath(path))
		return "a program consists of .js, .mjs, .cjs, .ts, .mts, .cts and .json files, of .py files, or of one .wasm file";
	return undefined;
}

/** Removes the byte-order mark and unifies line ends, so that they do not change a run. */
export const normaliseSource = (source: string): string => source.replace(/^\ufeff/, "").replace(/\r\n?/g, "\n");
