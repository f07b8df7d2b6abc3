/**
 * Collects the files that belong to a lesson: its labs, with their programs attached, its pictures, and the solutions of its
 * exercises.
 */

import { dirname, join } from "node:path";
import { QuorateError } from "../../../shared/errors.ts";
import { attachmentFilesOf } from "../../../shared/lab/attachment-files.ts";
import { findProgramEntries } from "../../../shared/lab/program-references.ts";
import { attachFiles, detachFiles } from "../../../shared/program/attached-files.ts";
import { programLanguages } from "../../../shared/program/language.ts";
import { diskPathOf, isPackedPath, isWasmPath } from "../../../shared/program/source-path.ts";
import { normaliseText } from "../../../shared/text/typed-text.ts";
import { lessonLimits } from "../../../teaching/lesson/lesson.ts";
import { alternativeLabName, pathInLanguage, renameProgram } from "../../../teaching/lesson/parsing/alternative-lab.ts";
import { modelNamePattern, solutionNamePattern } from "../../../teaching/lesson/parsing/directives.ts";
import type { LabFiles } from "../../../teaching/lesson/parsing/lab-validator.ts";
import {
	baseNameOf,
	describeNamesakes,
	findName,
	isPicturePath,
	isSameName,
	pathsOfPicked,
} from "../../../teaching/lesson/pictures/picture-paths.ts";
import {
	findPicturePaths,
	type PictureFiles,
	pictureLimits,
	sourceLimits,
	type TakenPictures,
} from "../../../teaching/lesson/pictures/pictures.ts";
import { listEntries } from "../../catalog/catalog-folders.ts";
import { lstatIfExists } from "../../files/stat.ts";
import { readBytes, readTextFile } from "../../files/text-file.ts";
import { takePicturesSync } from "../../pictures/picture-client.ts";
import { attachProgramFiles, collectProgramFiles } from "../../programs/program-files.ts";

export const lessonFileBytesMax = 4 * lessonLimits.fileChars;

const labNamePattern = /\blab\W{1,12}([a-z][a-z0-9-]{0,57}\.ya?ml)\b/g;
const solutionAttributePattern = new RegExp(String.raw`\bsolution\W{1,12}(${solutionNamePattern})(?![\w.-])`, "g");
const modelAttributePattern = new RegExp(String.raw`\bsolution\W{1,12}(${modelNamePattern})(?![\w.-])`, "g");
const isLabName = (name: string): boolean => /\.ya?ml$/i.test(name);

function checkLab(text: string, fileName: string): string {
	// Lessons are copied into progress files, assignments and hand-ins, where a module's megabytes do not belong.
	const module = findProgramEntries(detachFiles(text).text).find(isWasmPath);
	if (module !== undefined)
		throw new QuorateError(
			"lab-invalid",
			`${fileName} runs ${module}, but a lesson cannot contain a WebAssembly module`,
			{
				advice: "Use a JavaScript, TypeScript or Python program, or hand the lab out as a folder.",
			},
		);
	const [attachment] = attachmentFilesOf(text).keys();
	if (attachment !== undefined)
		throw new QuorateError(
			"lab-invalid",
			`${fileName} uses ${diskPathOf(attachment)}, but a lesson cannot contain attachments`,
			{
				advice: "Hand the lab out as a folder.",
			},
		);
	if (text.length <= lessonLimits.labChars) return text;
	throw new QuorateError(
		"lab-invalid",
		`${fileName} and its programs are too long for a lesson: the limit is ${lessonLimits.labChars} characters`,
	);
}

type FileEntry = readonly [name: string, text: string];

const namesLanguages = (lessonText: string): boolean => /\blanguages\s*=/.test(normaliseText(lessonText).text);

/** The paths in the other language, if the lesson may need them. */
const alternativePaths = (path: string, lessonText: string): readonly string[] =>
	namesLanguages(lessonText)
		? programLanguages.map((language) => pathInLanguage(path, language)).filter((other) => other !== path)
		: [];

/** A lab with its programs, and its alternative for each program that the lesson names. */
function labEntries(
	{ name, text, lessonText }: { readonly name: string; readonly text: string; readonly lessonText: string },
	attach: (labText: string) => string,
): readonly FileEntry[] {
	const lab = attach(text);
	const files = [...detachFiles(lab).files.keys()].filter((file) => normaliseText(lessonText).text.includes(file));
	const alternatives = files.flatMap((from) =>
		alternativePaths(from, lessonText).map(
			(to): FileEntry => [alternativeLabName(name, from), attach(renameProgram(text, { from, to }))],
		),
	);
	return [[name, lab], ...alternatives];
}

/**
 * @param name of the lab in `LabFiles`
 * @throws QuorateError `lab-invalid`, `lab-not-found`
 */
export function readLessonLab(
	path: string,
	{ name, fileName, lessonText }: { readonly name: string; readonly fileName: string; readonly lessonText: string },
): readonly FileEntry[] {
	const text = readTextFile(path, { fileName, bytesMax: lessonFileBytesMax });
	return labEntries({ name, text, lessonText }, (lab) => checkLab(attachProgramFiles(lab, path, fileName), fileName));
}

/** Reads the files that a lesson names from its own folder. Links are not followed: the text goes into assignments. */
export function readSiblingFiles(lessonPath: string, lessonText: string): LabFiles {
	const { text } = normaliseText(lessonText);
	const namesOf = (pattern: RegExp): readonly string[] => [...text.matchAll(pattern)].map(([, name = ""]) => name);
	const solutions = namesOf(solutionAttributePattern).flatMap((name) => [name, ...alternativePaths(name, text)]);
	const names = new Set([...namesOf(labNamePattern), ...namesOf(modelAttributePattern), ...solutions]);
	const files = [...names].flatMap((name): readonly FileEntry[] => {
		const path = join(dirname(lessonPath), name);
		if (lstatIfExists(path)?.isFile() !== true) return [];
		if (isLabName(name)) return readLessonLab(path, { name, fileName: name, lessonText });
		return [[name, readTextFile(path, { fileName: name, bytesMax: lessonFileBytesMax })]];
	});
	return Object.fromEntries(files);
}

/** Stands for a file that is too large to read, so that the lesson's check reports it at its line. */
const oversizedPicture = (): Uint8Array => new Uint8Array(sourceLimits.fileBytes + 1);

/** The files that have this path in any spelling. Follows no link, so they are inside the folder. */
function findSpellings(folder: string, [first = "", ...rest]: readonly string[]): readonly string[] {
	return listEntries(folder).flatMap(({ name }) => {
		const stats = isSameName(name, first) ? lstatIfExists(join(folder, name)) : undefined;
		if (rest.length === 0) return stats?.isFile() ? [name] : [];
		return stats?.isDirectory() ? findSpellings(join(folder, name), rest).map((path) => `${name}/${path}`) : [];
	});
}

/** Reads the pictures that a lesson names, by their paths in its folder. */
export function readSiblingPictures(lessonPath: string, lessonText: string): TakenPictures {
	const bytesMax = sourceLimits.fileBytes;
	const folder = dirname(lessonPath);
	const named = findPicturePaths(lessonText).slice(0, pictureLimits.count);
	const found = new Set(
		named.flatMap((path) => findName(path, findSpellings(folder, path.split("/")).filter(isPicturePath)) ?? []),
	);
	const files = [...found].toSorted().map((fileName) => {
		const path = join(folder, fileName);
		const isOversized = (lstatIfExists(path)?.size ?? 0) > bytesMax;
		return [fileName, isOversized ? oversizedPicture() : readBytes(path, { fileName, bytesMax })];
	});
	return takePicturesSync(Object.fromEntries(files));
}

/** Gives the pictures that were picked in the window, without their folders, the paths that the lesson names. */
export function placePickedPictures(picked: PictureFiles, lessonText: string): TakenPictures {
	const named = findPicturePaths(lessonText);
	const entries = named.flatMap((path) => {
		const bytes = picked[findName(baseNameOf(path), Object.keys(picked)) ?? path];
		if (bytes === undefined) return [];
		const namesakes = pathsOfPicked(baseNameOf(path), named);
		return [[path, namesakes.length > 1 && path.includes("/") ? describeNamesakes(namesakes) : bytes]];
	});
	return Object.fromEntries(entries);
}

/**
 * Attaches the programs to the labs among files that were picked in the window. Those have no folders, so a program is
 * found by its name.
 * @throws QuorateError `lab-invalid`
 */
export function attachPickedPrograms(picked: LabFiles, lessonText: string): LabFiles {
	const texts = new Map(Object.entries(picked));
	const attach = (labText: string): string => {
		const { files } = collectProgramFiles(labText, (path) =>
			isPackedPath(path) ? undefined : (texts.get(path) ?? texts.get(baseNameOf(path))),
		);
		const paths = [...files.keys()];
		const namesakes = paths.filter(
			(path) => !texts.has(path) && paths.some((other) => other !== path && baseNameOf(other) === baseNameOf(path)),
		);
		if (namesakes.length === 0) return attachFiles(labText, files);
		throw new QuorateError(
			"lab-invalid",
			`Files with the same name cannot be told apart here: ${namesakes.join(", ")}`,
			{
				advice: "Rename one, or put the lesson's folder into your library.",
			},
		);
	};
	return Object.fromEntries(
		[...texts].flatMap(([name, text]) =>
			isLabName(name) ? labEntries({ name, text, lessonText }, (lab) => checkLab(attach(lab), name)) : [[name, text]],
		),
	);
}
