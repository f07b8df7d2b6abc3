/**
 * A lab's text carries the source files of its programs, so that sessions, batches, lessons and assignments need
 * nothing but that text. The files follow as a second YAML document, which leaves every position in the lab itself
 * unchanged. A comment before them names the version of the sandbox for which they were written. Only a later
 * version has an effect: the lab is refused. Pure.
 */

import { QuorateError } from "../errors.ts";
import { describeNewerFormat, updateAdvice } from "../newer-format.ts";
import { latestSandboxVersion, sandboxVersionLimit, sandboxVersionOf } from "./sandbox-version.ts";
import {
	attachmentLimits,
	isAttachmentPath,
	isLabFilePath,
	isPackedPath,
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
const versionPattern = /\n# sandbox version (\d{1,9})$/;

export interface DetachedLab {
	readonly text: string;
	readonly files: SourceFiles;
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
	if (index < 0) return { text, files: new Map() };
	if (text.length > attachedLabCharsMax) throw tooLargeError(attachedLabCharsMax);
	const [comment = "", version = 0] = versionPattern.exec(text.slice(0, index)) ?? [];
	const declared = Number(version);
	if (declared > latestSandboxVersion)
		throw new QuorateError("lab-invalid", `This lab ${describeNewerFormat(declared, sandboxVersionLimit)}`, {
			advice: updateAdvice,
		});
	const files = parseFiles(text.slice(index + separator.length));
	const packedChars = [...files].reduce((sum, [path, { length }]) => sum + (isPackedPath(path) ? length : 0), 0);
	if (text.length - packedChars > attachedSourceCharsMax) throw tooLargeError(attachedSourceCharsMax);
	return { text: text.slice(0, index - comment.length), files };
}

/** The lab alone. Unlike `detachFiles`, it does not read the files. */
export const withoutFiles = (text: string): string => text.split(separator, 1).join("");

const versionOf = (files: SourceFiles): number => Math.max(0, ...[...files.keys()].map(sandboxVersionOf));

/**
 * Adds files to a lab's text, replacing attached files with the same paths. The comment stays unless the files need a
 * later version than those before, because saved work refers to the text by its hash.
 */
export function attachFiles(labText: string, added: SourceFiles): string {
	const { text, files } = detachFiles(labText);
	const entries = [...new Map([...files, ...added])].sort(([a], [b]) => (a < b ? -1 : 1));
	if (entries.length === 0) return text;
	const head =
		versionOf(added) > versionOf(files)
			? `${text}\n# sandbox version ${versionOf(added)}`
			: labText.slice(0, labText.lastIndexOf(separator));
	return `${head}${separator}${JSON.stringify(Object.fromEntries(entries))}\n`;
}
