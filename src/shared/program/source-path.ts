/**
 * The rules for the paths of program files, which are the same on every operating system, and the limits of programs.
 * Pure.
 */

/** For all programs of a lab together. `chars` counts source files, and `wasmChars` packed WebAssembly modules. */
export const programLimits = { files: 64, chars: 500_000, wasmChars: 16_000_000, pathChars: 200 } as const;

/** For all attachments of a lab, and of a run with all its branches. */
export const attachmentLimits = { files: 1_000, bytes: 32_000 * 1_024 } as const;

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

/** Beside a lab's file. */
export const attachmentFolder = "attachments";
/** Ends the path of an attachment among a lab's files, so that `a.py` is not taken for a program. */
const attachmentSuffix = " (attachment)";
const nameBytesMax = 180;

export const isAttachmentPath = (path: string): boolean => path.endsWith(attachmentSuffix);
export const attachmentNameOf = (path: string): string => path.slice(0, -attachmentSuffix.length);
export const attachmentPathOf = (name: string): string => portableName(name) + attachmentSuffix;
/** Whether the file's text is a hash with packed data; see wasm-text.ts. */
export const isPackedPath = (path: string): boolean => isWasmPath(path) || isAttachmentPath(path);

/** Where a file of a lab is in the lab's folder. */
export const diskPathOf = (path: string): string =>
	isAttachmentPath(path) ? `${attachmentFolder}/${attachmentNameOf(path)}` : path;

const otherWindowsDevice = /^(conin\$|conout\$|(com|lpt)[¹²³]) *(\.|$)/i;
const utf8Bytes = (text: string): number => encodeURIComponent(text).replace(/%../g, ".").length;

/** The same name, unless it could lead out of a folder or is impossible on Windows. Repeating it changes nothing. */
export function portableName(name: string): string {
	const safe = name.normalize("NFC").replace(/[\p{Cc}\p{Cs}\p{Bidi_Control}/\\:*?"<>|]|[. ]$|^$/gu, "_");
	// A long name keeps its end, which has the extension.
	const chars = [...safe].slice(-nameBytesMax);
	while (utf8Bytes(chars.join("")) > nameBytesMax) chars.shift();
	const short = chars.join("");
	if (!windowsDevice.test(short) && !otherWindowsDevice.test(short)) return short;
	return `_${utf8Bytes(short) < nameBytesMax ? short : short.slice(1)}`;
}

/** `a.txt`, `a 2.txt`, `a 3.txt` and so on. Some file systems ignore case. */
export function freeName(wanted: string, taken: Iterable<string>): string {
	const lowerNames = new Set([...taken].map((name) => name.toLowerCase()));
	let name = wanted;
	for (let count = 2; lowerNames.has(name.toLowerCase()); count++)
		name = portableName(wanted.replace(/(\.[^.]{1,10})?$/, ` ${count}$&`));
	return name;
}

/** Whether a lab can carry a file with this path. */
export const isLabFilePath = (path: string): boolean =>
	isAttachmentPath(path) ? attachmentPathOf(attachmentNameOf(path)) === path : findPathProblem(path) === undefined;

/** Removes the byte-order mark and unifies line ends, so that they do not change a run. */
export const normaliseSource = (source: string): string => source.replace(/^\ufeff/, "").replace(/\r\n?/g, "\n");
