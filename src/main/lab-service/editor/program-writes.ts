/** Writes the program files of an edited lab into its folder. The caller holds the library's write lock. */

import { constants } from "node:fs";
import { access, lstat, realpath } from "node:fs/promises";
import { dirname, join, sep } from "node:path";
import type { ProgramFile } from "../../../contract/editor-calls.ts";
import { toFileText } from "../../../lab-editor/text/code-mirror-text.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { diskPathOf, isPackedPath } from "../../../shared/program/source-path.ts";
import { tryEncodeSource } from "../../../shared/text/python-encoding.ts";
import { decodeTextFile } from "../../../shared/text/text-decoding.ts";
import { replaceFile } from "../../files/atomic-file.ts";
import { makeFolder } from "../../files/durable-folder.ts";
import { nullIfMissing } from "../../files/file-errors.ts";
import { readBytesIfPresent } from "../../files/text-file.ts";
import { sourceVersion } from "../../programs/editor-check.ts";
import { findOnDisk, sourceBytesMax } from "../../programs/program-files.ts";
import { programFileBytes } from "../../programs/wasm-files.ts";
import { encodeLab } from "./lab-bytes.ts";

const cannotSave = (path: string, reason: string): QuorateError =>
	new QuorateError("lab-invalid", `${path} cannot be saved: ${reason}`, { kept: "Your changes are in the draft." });

/** Null if the file is missing. @throws QuorateError `lab-invalid` if a program may not use it */
function currentVersion(folder: string, path: string): string | null {
	const source = findOnDisk(folder)(path, "");
	if (typeof source === "object") throw cannotSave(path, source.refusal);
	return source === undefined ? null : sourceVersion({ path, text: source });
}

/** A deleted file is written again, because that replaces nothing. */
function isChanged(folder: string, { path, text, version }: ProgramFile): boolean {
	const current = currentVersion(folder, path);
	return current !== null && current !== version && current !== sourceVersion({ path, text });
}

/** The paths of the files that another program has written since the edits began. */
export const findChangedFiles = (folder: string, files: readonly ProgramFile[]): readonly string[] =>
	files.filter((file) => isChanged(folder, file)).map(({ path }) => path);

/** Creates the file's folders one by one, so that a symbolic link cannot lead the write out of the lab's folder. */
async function prepareTarget(folder: string, path: string): Promise<string> {
	const root = await realpath(folder);
	let target = root;
	for (const segment of path.split("/")) {
		await makeFolder(target, { isPrivate: false });
		target = join(target, segment);
		if ((await lstat(target).catch(nullIfMissing)) !== null) target = await realpath(target);
		if (!target.startsWith(join(root, sep))) throw cannotSave(path, "a link leaves the lab's folder");
	}
	return target;
}

/** A file keeps its encoding and its line ends. @returns false if another program has just changed it */
export async function writeProgramFile(folder: string, file: ProgramFile): Promise<boolean> {
	if (currentVersion(folder, file.path) === sourceVersion(file)) return true;
	const target = await prepareTarget(folder, diskPathOf(file.path));
	const isUnchanged = async (): Promise<boolean> => !isChanged(folder, file);
	if (isPackedPath(file.path)) return replaceFile(target, programFileBytes(file), isUnchanged);
	const oldBytes = await readBytesIfPresent(target, { fileName: file.path, bytesMax: sourceBytesMax });
	const old =
		oldBytes === null ? ({ text: "", encoding: "utf-8", hasBom: false } as const) : decodeTextFile(oldBytes, file.path);
	const encoded = old.encoding.startsWith("utf-16") ? undefined : tryEncodeSource(file.text, file.path);
	if (typeof encoded === "string") throw cannotSave(file.path, `${encoded}. Declare utf-8 instead`);
	// A rename would ignore that the file is read-only.
	await access(oldBytes === null ? dirname(target) : target, constants.W_OK);
	return replaceFile(
		target,
		encodeLab({ ...old, text: toFileText(file.text, old.text) }, file.path).bytes,
		isUnchanged,
	);
}
