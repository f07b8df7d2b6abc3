/**
 * A lab's text carries the source files of its programs, so that sessions, batches, lessons and assignments need
 * nothing but that text. The files follow as a second YAML document, which leaves every position in the lab itself
 * unchanged. A comment before them names the version of the sandbox, which releases with only one version ignore. Pure.
 */

import { QuorateError } from "../errors.ts";
import { describeNewerFormat, updateAdvice } from "../newer-format.ts";
import {
	firstSandboxVersion,
	latestSandboxVersion,
	type SandboxVersion,
	sandboxVersionLimit,
	sandboxVersions,
	scriptSandboxVersion,
} from "./sandbox-version.ts";
import {
	attachmentLimits,
	isAttachmentPath,
	isLabFilePath,
	isPackedPath,
	isPythonPath,
	isWasmPath,
	programLimits,
} from "./source-path.ts";
import { isWasmText } from "./wasm-text.ts";

/**
 * Source text by path, or for a WebAssembly module or an attachment the text of wasm-text.ts. Paths are relative to the lab's folder,
 * with forward slashes and no leading `./`.
 */
export type SourceFiles = ReadonlyMap<string, string>;

export const isSameFiles = (a: SourceFiles, b: SourceFiles): boolean =>
	a.size === b.size && [...a].every(([path, text]) => b.get(path) === text);

/** For a lab's text together with its source files, in which JSON escapes take up room. */
export const attachedSourceCharsMax = 2_500_000;
/** For the modules and the attachments of a lab. Each attachment has a hash, and may be padded. */
export const packedCharsMax =
	programLimits.wasmChars + Math.ceil((attachmentLimits.bytes * 4) / 3) + 70 * attachmentLimits.files;
const attachedLabCharsMax = attachedSourceCharsMax + packedCharsMax;

/** The characters of the source files, and those of the WebAssembly modules. */
export function countChars(files: SourceFiles): { readonly chars: number; readonly wasmChars: number } {
	const counts = { chars: 0, wasmChars: 0 };
	for (const [path, text] of files)
		if (!isAttachmentPath(path)) counts[isWasmPath(path) ? "wasmChars" : "chars"] += text.length;
	return counts;
}

const separator = "\n--- # program files\n";

const versionComment = (version: SandboxVersion): string =>
	version === firstSandboxVersion ? "" : `\n# sandbox version ${version}`;

export interface DetachedLab {
	readonly text: string;
	readonly files: SourceFiles;
	readonly sandboxVersion: SandboxVersion;
}

const isValidFile = ([path, text]: readonly [string, unknown]): boolean =>
	typeof text === "string" && isLabFilePath(path) && (!isPackedPath(path) || isWasmText(text));

const tooLargeError = (charsMax: number): QuorateError =>
	new QuorateError("lab-invalid", `This lab and its programs have more than ${charsMax} characters`);

function parseFiles(json: string): SourceFiles {
	try {
		const entries = Object.entries(JSON.parse(json) as { readonly [path: string]: unknown });
		// `attachFiles` writes no empty trailer.
		if (entries.length > 0 && entries.every(isValidFile)) return new Map(entries as [string, string][]);
	} catch {
		// Reported below, like a value of the wrong type.
	}
	throw new QuorateError("lab-invalid", "The program files at the end of this lab are damaged");
}

/** @throws QuorateError `lab-invalid` */
export function detachFiles(text: string): DetachedLab {
	const index = text.lastIndexOf(separator);
	if (index < 0) return { text, files: new Map(), sandboxVersion: scriptSandboxVersion };
	if (text.length > attachedLabCharsMax) throw tooLargeError(attachedLabCharsMax);
	const declared = Number(/\n# sandbox version (\d{1,9})$/.exec(text.slice(0, index))?.[1] ?? firstSandboxVersion);
	if (declared > latestSandboxVersion)
		throw new QuorateError("lab-invalid", `This lab ${describeNewerFormat(declared, sandboxVersionLimit)}`, {
			advice: updateAdvice,
		});
	const files = parseFiles(text.slice(index + separator.length));
	const packedChars = [...files].reduce((sum, [path, { length }]) => sum + (isPackedPath(path) ? length : 0), 0);
	if (text.length - packedChars > attachedSourceCharsMax) throw tooLargeError(attachedSourceCharsMax);
	const sandboxVersion =
		sandboxVersions.findLast((version) => text.endsWith(versionComment(version), index)) ?? firstSandboxVersion;
	return {
		text: text.slice(0, index - versionComment(sandboxVersion).length),
		files,
		sandboxVersion,
	};
}

/** The lab alone. Unlike `detachFiles`, it does not read the files. */
export const withoutFiles = (text: string): string => text.split(separator, 1).join("");

const hasPython = (files: SourceFiles): boolean => [...files.keys()].some(isPythonPath);

/**
 * Adds files to a lab's text, replacing attached files with the same paths. The sandbox's version stays, except that
 * the first Python file of a current lab gets the latest.
 */
export function attachFiles(labText: string, added: SourceFiles): string {
	const { text, files, sandboxVersion } = detachFiles(labText);
	const entries = [...new Map([...files, ...added])].sort(([a], [b]) => (a < b ? -1 : 1));
	if (entries.length === 0) return text;
	const isFirstPython = sandboxVersion === scriptSandboxVersion && hasPython(added) && !hasPython(files);
	const version = isFirstPython ? latestSandboxVersion : sandboxVersion;
	return `${text}${versionComment(version)}${separator}${JSON.stringify(Object.fromEntries(entries))}\n`;
}
