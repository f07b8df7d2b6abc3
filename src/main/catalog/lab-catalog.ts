/** Finds, reads and compiles labs: shipped ones and those of the library by id, and others by path. */

import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import type { LabText } from "../../engine/run/lab-text.ts";
import { serviceProfiles } from "../../os/registry.ts";
import { QuorateError } from "../../shared/errors.ts";
import { describeLab } from "../../shared/lab/compile.ts";
import type { LabDescription } from "../../shared/lab/describe.ts";
import { isSameExceptPresentation } from "../../shared/lab/presentation-text.ts";
import { isEntryPath } from "../../shared/program/source-path.ts";
import { guideFile } from "../../shared/session/session.ts";
import { suggestionHint } from "../../shared/text/nearest.ts";
import { normaliseText } from "../../shared/text/typed-text.ts";
import { statIfExists } from "../files/stat.ts";
import { readTextFile } from "../files/text-file.ts";
import { attachProgramFiles } from "../programs/program-files.ts";
import {
	type CatalogFolders,
	folderNameProblem,
	foldersWith,
	type InvalidFile,
	listEntries,
	mayBeFile,
	takenNameProblem,
} from "./catalog-folders.ts";
import { courseLabs } from "./course-catalog.ts";

export const labFile = "lab.yaml";
export const labBytesMax = 8_388_608;
const guideBytesMax = 1_048_576;
const labIdPattern = /^[a-z0-9][a-z0-9-]{0,62}$/;

/** Finds `resources/labs` by searching upwards from this module. */
export function labsFolder(): string {
	for (let folder = import.meta.dirname; ; folder = dirname(folder)) {
		const candidate = join(folder, "resources", "labs");
		if (existsSync(candidate)) return candidate;
		if (dirname(folder) === folder)
			throw new QuorateError("internal", "The folder resources/labs of Quorate is missing");
	}
}

export const libraryLabsFolder = (library: string): string => join(library, "labs");

/** Sorted. */
export function labIds(folder = labsFolder()): readonly string[] {
	return foldersWith(folder, labFile);
}

/** The library's labs that can be used by name. Sorted. */
export function libraryLabIds(library: string): readonly string[] {
	const shipped = labIds();
	return labIds(libraryLabsFolder(library)).filter((id) => labIdPattern.test(id) && !shipped.includes(id));
}

/**
 * Extends the names that `readLab` accepts to the labs of the library and of its courses.
 * @returns the path of the library's lab with this name, the text of a course's lab, or else the name
 * @throws QuorateError `lab-not-found`
 */
export function resolveLabName(name: string, library: string): string | LabText {
	if (looksLikePath(name) || labIds().includes(name)) return name;
	const ownIds = libraryLabIds(library);
	if (ownIds.includes(name)) return resolve(libraryLabsFolder(library), name, labFile);
	const inCourse = courseLabs(library).find(({ id }) => id === name);
	if (inCourse !== undefined) return { text: inCourse.text, guide: inCourse.guide, fileName: name };
	if (statIfExists(name)?.isFile()) return `./${name}`;
	throw labNotFound(name, [...labIds(), ...ownIds]);
}

/** A warning if the name means a shipped lab although the library has a lab of that name. */
export function takenLabNameWarnings(name: string, library: string): readonly string[] {
	const folder = libraryLabsFolder(library);
	return labIds().includes(name) && labIds(folder).includes(name)
		? [`${join(folder, name)}: ${takenNameProblem("lab", name)}`]
		: [];
}

/** See `attachProgramFiles` for the parameters. */
export function readLabFile(path: string, fileName: string, beforeLookup?: (path: string) => void): LabText {
	const text = attachProgramFiles(
		readTextFile(path, { fileName, bytesMax: labBytesMax, expected: "lab" }),
		path,
		fileName,
		beforeLookup,
	);
	return { text, fileName, guide: readGuide(join(dirname(path), guideFile)) };
}

function readGuide(path: string): string {
	if (!mayBeFile(path)) return "";
	try {
		return normaliseText(readTextFile(path, { fileName: guideFile, bytesMax: guideBytesMax })).text;
	} catch (error) {
		if (!(error instanceof QuorateError)) throw error;
		// The lab works without a guide, so show the error in its place, where the author will see it.
		return `${error.message}. ${error.advice}`;
	}
}

function looksLikePath(name: string): boolean {
	return /[\\/]/.test(name) || /\.ya?ml$/i.test(name) || name === "." || name === "..";
}

/**
 * @param name a lab's id, the path of a lab file or of a folder with a `lab.yaml`, or the result of `resolveLabName`
 * @throws QuorateError `lab-not-found`
 */
export function readLab(name: string | LabText, folder = labsFolder()): LabText {
	if (typeof name !== "string") return name;
	const ids = labIds(folder);
	if (ids.includes(name))
		return readLabFile(join(folder, name, labFile), join(basename(dirname(folder)), basename(folder), name, labFile));
	if (looksLikePath(name)) {
		const path = resolve(name);
		const stat = statIfExists(path);
		if (stat?.isDirectory() && existsSync(join(path, labFile)))
			return readLabFile(join(path, labFile), join(name, labFile));
		if (stat?.isFile() && isEntryPath(name))
			throw new QuorateError("lab-invalid", `${name} is a program, not a lab`, {
				advice: `Test it with quorate test, or name it in a lab file: service: ./${basename(name)}.`,
				manualPage: "docs/reference/programs.md",
			});
		if (stat?.isFile()) return readLabFile(path, name);
		throw new QuorateError(
			"lab-not-found",
			stat === undefined ? `File not found: ${name}` : `${name} is not a lab file and has no ${labFile}`,
			{
				advice: `The labs of Quorate have names without a path: ${ids.join(", ")}.`,
			},
		);
	}
	throw labNotFound(name, ids);
}

function labNotFound(name: string, ids: readonly string[]): QuorateError {
	return new QuorateError("lab-not-found", `Lab not found: "${name}"${suggestionHint(name, ids)}`, {
		advice: "To list the labs: quorate labs. For a lab of your own, give its path, such as ./my-lab/lab.yaml.",
	});
}

export interface InvalidLab extends InvalidFile {
	/** The id under which the editor can open a lab of the library. */
	readonly lab?: string;
}

export interface Catalogue<Lab> {
	/** `isOwn` is set for the labs of the library. */
	readonly labs: readonly (Lab & { readonly isOwn?: true })[];
	readonly invalid: readonly InvalidLab[];
}

interface LabsFolder {
	readonly folder: string;
	/** The folder's name in messages. */
	readonly displayFolder: string;
	/** Set for the library: the ids of the shipped labs. */
	readonly takenIds?: readonly string[];
}

/** Lab files with the wrong name or location. */
function misplacedFiles({ folder, displayFolder }: LabsFolder): readonly InvalidLab[] {
	return listEntries(folder).flatMap((entry): readonly InvalidLab[] => {
		const { name } = entry;
		if (entry.isFile() && /\.ya?ml(\.txt)?$/i.test(name)) {
			const expectedPath = join(displayFolder, name.replace(/\..*$/, ""), labFile);
			return [
				{ file: join(displayFolder, name), problem: `each lab needs its own folder; move the file to ${expectedPath}` },
			];
		}
		if (!entry.isDirectory() || existsSync(join(folder, name, labFile))) return [];
		const misnamed = listEntries(join(folder, name))
			.map((file) => file.name)
			.find((file) => /\.ya?ml(\.txt)?$/i.test(file) && file !== "key.yaml");
		return misnamed === undefined
			? []
			: [{ file: join(displayFolder, name, misnamed), problem: `a lab file must have the name ${labFile}; rename it` }];
	});
}

/** Strips the file name from each line of a compiler message. */
export function stripFileName(message: string, file: string): string {
	const lines = message.split("\n").map((line) => (line.startsWith(`${file}:`) ? line.slice(file.length + 1) : line));
	return lines.map((line) => line.replace(/^(\d+):(\d+): /, "line $1, column $2: ")).join("\n");
}

type LabReader<Lab> = (lab: LabText, id: string) => Lab;

function readFolder<Lab>(read: LabReader<Lab>, source: LabsFolder): Catalogue<Lab> {
	const { folder, displayFolder, takenIds } = source;
	const isOwn = takenIds !== undefined;
	const labs: Catalogue<Lab>["labs"][number][] = [];
	const invalid: InvalidLab[] = [];
	for (const id of labIds(folder)) {
		const file = join(displayFolder, id, labFile);
		try {
			if (!labIdPattern.test(id)) throw new QuorateError("lab-invalid", folderNameProblem(id));
			if (takenIds?.includes(id)) throw new QuorateError("lab-invalid", takenNameProblem("lab", id));
			labs.push({ ...read(readLabFile(join(folder, id, labFile), file), id), ...(isOwn && { isOwn }) });
		} catch (error) {
			if (!(error instanceof QuorateError) || error.code === "internal") throw error;
			invalid.push({
				file,
				problem: stripFileName(error.message, file),
				...(isOwn && labIdPattern.test(id) && { lab: id }),
			});
		}
	}
	return { labs, invalid: [...invalid, ...misplacedFiles(source)] };
}

/** Reads the shipped labs, then those of the library. An invalid lab is reported and does not affect the others. */
export function readCatalogue<Lab>(
	read: LabReader<Lab>,
	{ folder = labsFolder(), library }: CatalogFolders = {},
): Catalogue<Lab> {
	const shipped = readFolder(read, { folder, displayFolder: join(basename(dirname(folder)), basename(folder)) });
	if (library === undefined) return shipped;
	const ownFolder = libraryLabsFolder(library);
	const own = readFolder(read, { folder: ownFolder, displayFolder: ownFolder, takenIds: labIds(folder) });
	return { labs: [...shipped.labs, ...own.labs], invalid: [...shipped.invalid, ...own.invalid] };
}

/** Describes every lab, with its folder name as id. */
export function describeLabs(folders?: CatalogFolders): Catalogue<LabDescription> {
	return readCatalogue(({ text, fileName }, id) => ({ ...describeLab(text, fileName, serviceProfiles), id }), folders);
}

/** The guide of an installed lab, if its text equals `text` apart from drawing hints; otherwise empty. */
export function guideOfIdenticalLab(lab: string, text: string, folder = labsFolder()): string {
	if (!labIds(folder).includes(lab)) return "";
	const installed = readLab(lab, folder);
	return isSameExceptPresentation(installed.text, text) ? installed.guide : "";
}
