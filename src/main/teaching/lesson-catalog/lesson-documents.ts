/** Reads the documents that the lesson editor starts from. Parses labs, so it must not run on the main thread. */

import { basename, dirname, join } from "node:path";
import { stringify } from "yaml";
import { LessonRun } from "../../../engine/lesson/lesson-run.ts";
import { compile } from "../../../engine/run/lab-text.ts";
import { registry, serviceProfiles } from "../../../os/registry.ts";
import { describeLab } from "../../../shared/lab/compile.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { detachFiles } from "../../../shared/program/attached-files.ts";
import { encodeSource } from "../../../shared/text/python-encoding.ts";
import { decodeText } from "../../../shared/text/text-decoding.ts";
import type { LabFiles } from "../../../teaching/lesson/parsing/lab-validator.ts";
import { readLessonSource } from "../../../teaching/lesson/parsing/lesson-source.ts";
import { isPicturePath } from "../../../teaching/lesson/pictures/picture-paths.ts";
import { defaultLessonSeed } from "../../../teaching/lesson/progress/simulation.ts";
import { pauseTimeUs, writeExample } from "../../../teaching/lesson-editor/examples.ts";
import {
	documentLimits,
	isSiblingName,
	type LessonDocument,
	type LessonOrigin,
	lessonFileName,
	mergeFiles,
	type SiblingFile,
} from "../../../teaching/lesson-editor/lesson-document.ts";
import { labIds, readLab, resolveLabName } from "../../catalog/lab-catalog.ts";
import { sha256Hex } from "../../files/hash.ts";
import { readBytes } from "../../files/text-file.ts";
import { engineContext } from "../../run/engine-context.ts";
import { type LessonText, libraryLessonsFolder, readListedLessonText } from "./lesson-catalog.ts";
import { readSiblingFiles, readSiblingPictures } from "./lesson-lab-files.ts";

/** The labs and solutions as separate files, with each program under the path that its lab uses. */
export function unpackLabFiles(labFiles: LabFiles = {}): readonly SiblingFile[] {
	const entries = Object.entries(labFiles).flatMap(([name, attached]) => {
		const { text, files } = detachFiles(attached);
		// Leaves out the library's labs, and the labs that are derived for a second language.
		if (!name.includes(".")) return [];
		return /^[\w.-]+$/.test(name) ? [[name, text] as const, ...files] : [...files];
	});
	return mergeFiles(
		[],
		entries.map(([name, text]) => ({ name, bytes: encodeSource(text, name) })),
	);
}

function siblingsOf({
	labFiles,
	pictureFiles = {},
}: Pick<LessonText, "labFiles" | "pictureFiles">): readonly SiblingFile[] {
	const pictures = Object.entries(pictureFiles).flatMap(([name, bytes]) =>
		typeof bytes === "string" ? [] : [{ name, bytes }],
	);
	return [...unpackLabFiles(labFiles), ...pictures].filter(({ name }) => isSiblingName(name));
}

/** Reads a lesson, valid or not, with the files that it names. @param lesson its id, if it is in the library */
export function readDocumentFile({
	path,
	lesson,
}: {
	readonly path: string;
	readonly lesson?: string;
}): LessonDocument {
	const source = readBytes(path, { fileName: basename(path), bytesMax: documentLimits.textChars });
	const text = decodeText(source, basename(path));
	const named = siblingsOf({ labFiles: readSiblingFiles(path, text), pictureFiles: readSiblingPictures(path, text) });
	if (lesson === undefined) return { text, files: named, base: null };
	// Versions refer to the bytes on disk, whatever their encoding. A picture's original stays there unless it is replaced.
	const files = named.map(({ name, bytes }) => ({
		name,
		bytes: isPicturePath(name)
			? bytes
			: readBytes(join(dirname(path), name), { fileName: name, bytesMax: documentLimits.fileBytes }),
	}));
	const versions = [...files, { name: lessonFileName, bytes: source }].map(({ name, bytes }) => [
		name,
		sha256Hex(bytes),
	]);
	return { text, files, base: { lesson, versions: Object.fromEntries(versions) } };
}

const toYaml = (values: object): string => stringify(values, { lineWidth: 0 });

const headPattern = /^---[\s\S]*?\n---/;

/** A copy of a built-in lesson gives up the original's position on the start page. */
function withoutPosition(text: string): string {
	return text.replace(headPattern, (head) => head.replace(/^(?:number|chapter|follows):.*\r?\n(?: .*\r?\n)*/gm, ""));
}

/** A lesson that is not in the library, ready to be saved there under its own title. */
export function toOwnDocument(original: LessonText): LessonDocument {
	const isBuiltIn = original.library === undefined;
	return { text: isBuiltIn ? withoutPosition(original.text) : original.text, files: siblingsOf(original), base: null };
}

/** The copy gets another title. */
export function copyLesson(id: string, library: string): LessonDocument {
	const original = readListedLessonText(id, "en", { library });
	const { title } = readLessonSource(original.text, lessonFileName).head.data as { readonly title: string };
	const text = withoutPosition(original.text).replace(headPattern, (head) =>
		head.replace(/^title:.*\r?\n(?: .*\r?\n)*/m, () => toYaml({ title: `${title} (copy)` })),
	);
	return { text, files: siblingsOf(original), base: null };
}

/** See `ExampleContext`. */
export function isTrueAtPause(plan: Plan, condition: string): boolean {
	const setup = { lab: plan.labId, variant: null, parameters: {}, commands: [] };
	const point = { setup, seed: defaultLessonSeed, commands: [], atUs: pauseTimeUs(plan) };
	const run = new LessonRun(engineContext, plan, point, [condition]);
	run.advanceTo(point);
	return run.readAll().get(condition)?.number === 1;
}

const labStemCharsMax = 58;

/** A lab of the library is copied, so that the lesson's folder is complete. */
function startFromLab(id: string, library: string): LessonDocument {
	const source = readLab(resolveLabName(id, library));
	const { title, shows, variants } = describeLab(source.text, source.fileName, serviceProfiles);
	const variant = variants.find((candidate) => candidate.id === "no-faults")?.id;
	const isBuiltIn = labIds().includes(id);
	const lab = isBuiltIn ? id : `${id.replace(/^\d/, "lab-$&").slice(0, labStemCharsMax)}.yaml`;
	const steps = writeExample("run", {
		plan: compile(source, registry, { variant }).plan,
		labAttribute: "",
		id: "run",
		isTrueAtPause,
	});
	const text = `---\n${toYaml({ title, summary: shows || title, lab, variant })}---\n\n${steps.join("\n\n")}\n`;
	return { text, files: isBuiltIn ? [] : siblingsOf({ labFiles: { [lab]: source.text } }), base: null };
}

/** @throws QuorateError `lab-not-found`, `lab-invalid` */
export function readDocument({ kind, id, library }: LessonOrigin & { readonly library: string }): LessonDocument {
	if (kind === "library")
		return readDocumentFile({ path: join(libraryLessonsFolder(library), id, lessonFileName), lesson: id });
	return kind === "lab" ? startFromLab(id, library) : copyLesson(id, library);
}
