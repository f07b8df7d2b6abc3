/**
 * Reads the source files of programs from disk. A lab may come from a stranger and its session may go back to one, so
 * only imported files are read, and only regular files that really are inside the program's folder.
 */

import { readdirSync, realpathSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { basename, dirname, join, posix, relative, sep } from "node:path";
import { QuorateError } from "../../shared/errors.ts";
import { toAttachmentText } from "../../shared/lab/attachment-files.ts";
import { findAttachmentPaths } from "../../shared/lab/attachment-references.ts";
import type { ProblemContent } from "../../shared/lab/problem-cause.ts";
import { findProgramEntries, parseProgramReference, unusableProgram } from "../../shared/lab/program-references.ts";
import {
	areWithinLimits,
	attachmentBytesMax,
	attachmentLimitsText,
	requireAttachmentSize,
} from "../../shared/plan/attachments.ts";
import { attachFiles, type SourceFiles } from "../../shared/program/attached-files.ts";
import {
	bundleProgram,
	findExceededLimit,
	formatProgramProblem,
	launcherSource,
	type ProgramProblem,
	type SourceFile,
} from "../../shared/program/bundle.ts";
import { caseRefusal, type FindSource, type Refusal } from "../../shared/program/resolve-import.ts";
import {
	diskPathOf,
	findPathProblem,
	folderOf,
	isAttachmentPath,
	isEntryPath,
	isJsonPath,
	isPythonPath,
	isTypeScriptPath,
	isWasmPath,
	programLimits,
} from "../../shared/program/source-path.ts";
import { stripTypes } from "../../shared/program/transform-module.ts";
import { parseWasmText } from "../../shared/program/wasm-text.ts";
import { sha256Hex } from "../files/hash.ts";
import { joinLocalWords } from "../files/local-shell.ts";
import { statIfExists } from "../files/stat.ts";
import { readBytes, readTextFile } from "../files/text-file.ts";
import { adviseOnFile, readWasmFile } from "./wasm-files.ts";

/** UTF-16 takes two bytes for a character. */
export const sourceBytesMax = 2 * programLimits.chars + 2;

function tryRealPath(path: string): string | undefined {
	try {
		return realpathSync.native(path);
	} catch {
		return undefined;
	}
}

/** True for a folder that collects unrelated files, among which JSON files often hold credentials. */
function isSharedFolder(realFolder: string): boolean {
	if (/^(downloads?|desktop|documents)$/i.test(basename(realFolder)) || dirname(realFolder) === realFolder) return true;
	return [homedir(), tmpdir()].some((folder) => tryRealPath(folder) === realFolder);
}

/** Finds a file by listing its folders, because Windows and macOS would also open it by a name in another case. */
function locateFile(
	root: string,
	path: string,
	listFolder: (folder: string) => readonly string[],
): string | Refusal | undefined {
	const actual: string[] = [];
	for (const segment of path.split("/")) {
		const names = listFolder(join(root, ...actual));
		const name =
			names.find((each) => each.normalize("NFC") === segment) ??
			names.find((each) => each.normalize("NFC").toLowerCase() === segment.toLowerCase());
		if (name === undefined) return undefined;
		actual.push(name);
	}
	return actual.join("/").normalize("NFC") === path ? join(root, ...actual) : caseRefusal(actual.join("/"));
}

function readAttachmentFile(root: string, realFile: string, fileName: string): ReturnType<FindSource> {
	const stat = statIfExists(realFile);
	if (stat === undefined || stat.isDirectory()) return undefined;
	if (!stat.isFile()) return { refusal: "it is not a regular file" };
	if (isSharedFolder(root))
		return {
			refusal: `files in ${basename(root)} may be private; move the lab and its files to a folder of their own`,
		};
	try {
		requireAttachmentSize("it", stat.size);
		const bytes = readBytes(realFile, { fileName, bytesMax: attachmentBytesMax });
		return toAttachmentText(sha256Hex(bytes), bytes);
	} catch (error) {
		if (!(error instanceof QuorateError)) throw error;
		return { refusal: error.message };
	}
}

function readSource(
	root: string,
	file: string,
	{ path, programFolder }: { readonly path: string; readonly programFolder: string },
): ReturnType<FindSource> {
	const realFile = tryRealPath(file);
	if (realFile === undefined) return { refusal: "it is a link to a missing file" };
	const target = relative(root, realFile).split(sep).join("/").normalize("NFC");
	const isInside =
		target.startsWith(programFolder) &&
		!target.startsWith("../") &&
		join(root, target).normalize("NFC") === realFile.normalize("NFC");
	if (!isInside) return { refusal: "it is a link that leaves the program's folder" };
	if (isAttachmentPath(path))
		return target === diskPathOf(path) ? readAttachmentFile(root, realFile, target) : { refusal: "it is a link" };
	const isSameKind = [isJsonPath, isPythonPath, isWasmPath].every((isKind) => isKind(target) === isKind(path));
	if (findPathProblem(target) !== undefined || !isSameKind) return { refusal: "it is a link to another kind of file" };
	const stat = statIfExists(realFile);
	if (stat === undefined || stat.isDirectory()) return undefined;
	if (!stat.isFile()) return { refusal: "it is not a regular file" };
	if (isJsonPath(path) && isSharedFolder(root))
		return {
			refusal: `JSON files in ${basename(root)} may be private; move the program and its files to a folder of their own`,
		};
	try {
		if (isWasmPath(path)) return readWasmFile(realFile, path);
		return readTextFile(realFile, { fileName: path, bytesMax: sourceBytesMax });
	} catch (error) {
		if (!(error instanceof QuorateError)) throw error;
		return { refusal: error.message };
	}
}

/** Reads each file and folder once. */
export function findOnDisk(folder: string): FindSource {
	const root = tryRealPath(folder) ?? folder;
	const listings = new Map<string, readonly string[]>();
	const listFolder = (path: string): readonly string[] => {
		try {
			if (!listings.has(path)) listings.set(path, readdirSync(path));
		} catch {
			listings.set(path, []); // missing, unreadable or a file
		}
		return listings.get(path) ?? [];
	};
	const results = new Map<string, ReturnType<FindSource>>();
	return (path, programFolder) => {
		const key = `${programFolder}\0${path}`;
		if (!results.has(key)) {
			const file = locateFile(root, diskPathOf(path), listFolder);
			results.set(key, typeof file === "string" ? readSource(root, file, { path, programFolder }) : file);
		}
		return results.get(key);
	};
}

export interface CollectedFiles {
	readonly files: SourceFiles;
	/**
	 * Problems of files that exist but cannot be used. The compiler reports all other problems, and would call these
	 * files missing.
	 */
	readonly refusals: readonly ProblemContent[];
}

function collectAttachments(labText: string, find: FindSource): CollectedFiles {
	const files = new Map<string, string>();
	const refusals: ProblemContent[] = [];
	const sizes: number[] = [];
	for (const path of findAttachmentPaths(labText)) {
		const source = find(path, "");
		if (typeof source === "object") refusals.push({ message: `cannot use ${diskPathOf(path)}: ${source.refusal}` });
		if (typeof source !== "string") continue;
		files.set(path, source);
		sizes.push(Buffer.byteLength(parseWasmText(source).data, "base64"));
		if (!areWithinLimits(sizes)) return { files: new Map(), refusals: [{ message: `a lab ${attachmentLimitsText}` }] };
	}
	return { files, refusals };
}

/** The files of the programs that a lab can run, and the attachments of its scenario, as far as they exist. */
export function collectProgramFiles(labText: string, find: FindSource): CollectedFiles {
	const files = new Map<string, string>();
	const refusals: ProblemContent[] = [];
	for (const entry of findProgramEntries(labText)) {
		const source = find(entry, folderOf(entry));
		if (typeof source === "object") refusals.push(unusableProgram(entry, source));
		if (typeof source !== "string") continue;
		const bundle = bundleProgram({ path: entry, source }, find);
		for (const problem of bundle.problems)
			if (problem.isRefusal) refusals.push({ message: formatProgramProblem(problem) });
		for (const [path, text] of bundle.files) files.set(path, text);
		const exceededLimit = findExceededLimit(files);
		if (exceededLimit !== undefined) return { files: new Map(), refusals: [{ message: exceededLimit }] };
	}
	// Several programs can import the same refused file.
	const distinct = new Map(refusals.map((refusal) => [refusal.message, refusal]));
	const attachments = collectAttachments(labText, find);
	return {
		files: new Map([...files, ...attachments.files]),
		refusals: [...distinct.values(), ...attachments.refusals],
	};
}

/**
 * @param labPath the lab's file, beside which its programs are
 * @param fileName of the lab, for messages
 * @param beforeLookup receives the path of each file that is looked for, whether or not it exists
 * @throws QuorateError `lab-invalid`
 */
export function attachProgramFiles(
	labText: string,
	labPath: string,
	fileName = labPath,
	beforeLookup?: (path: string) => void,
): string {
	let find: FindSource | undefined;
	const { files, refusals } = collectProgramFiles(labText, (path, programFolder) => {
		beforeLookup?.(join(dirname(labPath), diskPathOf(path)));
		find ??= findOnDisk(dirname(labPath));
		return find(path, programFolder);
	});
	if (refusals.length > 0)
		throw new QuorateError("lab-invalid", refusals.map(({ message }) => `${fileName}: ${message}`).join("\n"));
	return files.size === 0 ? labText : attachFiles(labText, files);
}

export interface ProgramFiles {
	readonly entry: string;
	readonly files: SourceFiles;
}

function renameEntry({ entry, files }: ProgramFiles, name: string): ProgramFiles {
	if (name === entry) return { entry, files };
	if (isWasmPath(entry) !== isWasmPath(name) || isPythonPath(entry) !== isPythonPath(name))
		throw new QuorateError(
			"lab-invalid",
			`${entry} cannot take the place of ${name}, which is another kind of program`,
		);
	if (files.has(name))
		throw new QuorateError("lab-invalid", `${entry} imports ${name}, which is the name that it runs under here`, {
			advice: `Rename ${name}.`,
		});
	const source = files.get(entry) ?? "";
	const others = [...files].filter(([path]) => path !== entry);
	return {
		entry: name,
		files: new Map([
			...others,
			[name, isTypeScriptPath(entry) && !isTypeScriptPath(name) ? stripTypes(source) : source],
		]),
	};
}

/** The real folder that imports must stay in, and the program's path from there. */
function locateProgram(path: string, { as, root }: ReadOptions): { readonly folder: string; readonly main: string } {
	const realFile = tryRealPath(path);
	if (realFile === undefined) throw new QuorateError("lab-not-found", `File not found: ${path}`);
	const folder = root === undefined ? dirname(realFile) : tryRealPath(root);
	if (folder === undefined || !realFile.startsWith(join(folder, sep)))
		throw new QuorateError("usage", `--root must be a folder that contains ${path}; found ${root}`);
	if (!isEntryPath(realFile)) {
		const { sandbox, process, manualPage } = adviseOnFile(path);
		throw new QuorateError("lab-invalid", `${path}: ${sandbox}`, {
			advice: as === undefined ? process : "",
			manualPage,
		});
	}
	const reference = parseProgramReference(relative(folder, realFile));
	if ("problem" in reference) throw new QuorateError("lab-invalid", `${path}: ${reference.problem}`);
	return { folder, main: reference.entry };
}

/** An entry in the root folder, under a name that no file has. */
function launcherOf(main: string, find: FindSource): SourceFile {
	let path = isPythonPath(main) ? "start.py" : "start.js";
	while (find(path, "") !== undefined) path = `_${path}`;
	return { path, source: launcherSource(main) };
}

/** Names the nearest folder that contains the targets of all imports, or is empty if none leaves the folder. */
function rootAdvice(shownFolder: string, problems: readonly ProgramProblem[]): string {
	const targets = problems.flatMap(({ path, outsideImport }) =>
		outsideImport === undefined ? [] : [posix.join(folderOf(path), outsideImport.replaceAll("\\", "/"))],
	);
	const levels = Math.max(
		0,
		...targets.map((target) => target.split("/").filter((segment) => segment === "..").length),
	);
	if (levels === 0) return "";
	const root = join(shownFolder, ...Array<string>(levels).fill(".."));
	return `To allow imports from a folder further up, name it: ${joinLocalWords(["--root", root])}`;
}

interface ReadOptions {
	/** The entry's name in the result, for a lab that expects a certain file. */
	readonly as?: string | undefined;
	/** The folder that imports must stay in; by default, that of the program. */
	readonly root?: string | undefined;
	/** Receives the path of each file that is looked for, whether or not it exists. */
	readonly beforeLookup?: (path: string) => void;
}

/**
 * Reads a program that the user has named, with the files that it imports.
 * @throws QuorateError `lab-not-found`, `usage`, or `lab-invalid` with the file, line and column of each problem
 */
export function readProgram(path: string, { as, root, beforeLookup }: ReadOptions = {}): ProgramFiles {
	const { folder, main } = locateProgram(path, { as, root });
	const findInFolder = findOnDisk(folder);
	const find: FindSource = (file, programFolder) => {
		beforeLookup?.(join(folder, file));
		return findInFolder(file, programFolder);
	};
	const source = find(main, "");
	if (typeof source !== "string")
		throw new QuorateError("lab-invalid", `cannot use ${path}: ${source?.refusal ?? "it is not a file"}`);
	const entry = folderOf(main) === "" || isWasmPath(main) ? { path: main, source } : launcherOf(main, find);
	const { files, problems } = bundleProgram(entry, find);
	if (problems.length === 0) return renameEntry({ entry: entry.path, files }, as ?? entry.path);
	const shownFolder = root === undefined ? path.slice(0, path.length - basename(path).length) : join(root, sep);
	const advice = as === undefined ? rootAdvice(shownFolder, problems) : "";
	throw new QuorateError(
		"lab-invalid",
		problems.map((problem) => shownFolder + formatProgramProblem(problem)).join("\n"),
		{ advice },
	);
}
