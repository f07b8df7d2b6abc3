/**
 * Loads shipped and library lessons by id, and others by path. `lesson.md` is English; translations such as
 * `lesson.de.md` are next to it. Reads files and compiles labs, but starts no run.
 */

import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { LRUCache } from "lru-cache";
import type { CallReply } from "../../../contract/calls.ts";
import { requireValidTask } from "../../../engine/design-test/design-lab.ts";
import { compile, embeddedLab, type LabText } from "../../../engine/run/lab-text.ts";
import { registry, serviceProfiles, serviceTables } from "../../../os/registry.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import type { EarlierQuestion, Lesson } from "../../../teaching/lesson/lesson.ts";
import { toListing } from "../../../teaching/lesson/lesson-listing.ts";
import { readingOrder } from "../../../teaching/lesson/lesson-order.ts";
import type { PlanCompiler, RunSetup } from "../../../teaching/lesson/parsing/lab-validator.ts";
import {
	type EarlierQuestionLookup,
	type LessonFile,
	type ParsedLesson,
	parseLesson,
} from "../../../teaching/lesson/parsing/parse-lesson.ts";
import { picturesUsedBy } from "../../../teaching/lesson/pictures/pictures.ts";
import { isAboutRun, isQuestion, kindOf } from "../../../teaching/lesson/questions/question-kinds.ts";
import {
	type CatalogFolders,
	describeFileProblem,
	folderNameProblem,
	foldersWith,
	type InvalidFile,
	listEntries,
	preferredLanguage,
	takenNameProblem,
} from "../../catalog/catalog-folders.ts";
import { FileSummaries } from "../../catalog/file-summaries.ts";
import { labFile, labIds, labsFolder, libraryLabIds, libraryLabsFolder, readLab } from "../../catalog/lab-catalog.ts";
import { lstatIfExists } from "../../files/stat.ts";
import { readTextFile } from "../../files/text-file.ts";
import type { PreparedLab } from "../../run/options.ts";
import { lessonFileBytesMax, readLessonLab, readSiblingFiles, readSiblingPictures } from "./lesson-lab-files.ts";
import { labNamesIn, repeatedLessonIn } from "./lesson-needs.ts";

const filePattern = /^lesson(?:\.([a-z]{2,3}(?:-[A-Za-z0-9]{2,8})*))?\.md$/;
const idPattern = /^[a-z][a-z0-9-]{0,62}$/;
const defaultLanguage = "en";
const lessonFile = "lesson.md";
const listedLessonsMax = 1_000;
const invalidLessonsMax = 100;

const parseWithServices = (file: LessonFile): ParsedLesson => parseLesson({ ...file, services: serviceProfiles });

export function lessonsFolder(): string {
	return join(dirname(labsFolder()), "lessons");
}

export const libraryLessonsFolder = (library: string): string => join(library, "lessons");

/** Sorted. */
export function lessonIds(folder = lessonsFolder()): readonly string[] {
	return foldersWith(folder, lessonFile).filter((name) => idPattern.test(name));
}

/** The shipped lessons, then the library's lessons whose name is free. */
export function allLessonIds({ folder, library }: CatalogFolders): readonly string[] {
	return [
		...new Set([...lessonIds(folder), ...(library === undefined ? [] : lessonIds(libraryLessonsFolder(library)))]),
	];
}

interface LessonLocation {
	readonly id: string;
	readonly path: string;
	/** Shown in messages. */
	readonly fileName: string;
	readonly language: string;
	/** Set for a lesson of the library. */
	readonly library: string | undefined;
}

const languagesIn = (folder: string): readonly string[] =>
	listEntries(folder).flatMap(({ name }) => filePattern.exec(name)?.[1] ?? []);

/** Falls back from the requested language (`de-AT`) to its base language (`de`), then to English. */
function locateLesson(
	id: string,
	requestedLanguage: string,
	{ folder = lessonsFolder(), library }: CatalogFolders,
): LessonLocation {
	const isOwn = library !== undefined && !lessonIds(folder).includes(id);
	const lessonFolder = join(isOwn ? libraryLessonsFolder(library) : folder, id);
	const language = preferredLanguage(requestedLanguage, languagesIn(lessonFolder));
	const path = join(lessonFolder, language === undefined ? lessonFile : `lesson.${language}.md`);
	const fileName = isOwn ? path : join("resources", "lessons", id, basename(path));
	return { id, path, fileName, language: language ?? defaultLanguage, library: isOwn ? library : undefined };
}

export const lessonLabOf = ({ lab, labText }: RunSetup): LabText =>
	labText === undefined ? readLab(lab) : embeddedLab(lab, labText);

/** @throws QuorateError as the lab compiler does */
export function prepareLessonLab(setup: RunSetup): PreparedLab {
	const { variant, parameters, commands, freePlay } = setup;
	const source = lessonLabOf(setup);
	const overrides = { variant: variant ?? undefined, parameters, story: commands, ...(freePlay && { freePlay }) };
	return { lab: source, ...compile(source, registry, overrides) };
}

/** Compiles each lab once for all blocks that use it. */
export function createPlanCache(): PlanCompiler {
	const plans = new LRUCache<string, Plan>({ max: 200 });
	return (setup) => {
		const { lab, labText, variant, parameters, commands, freePlay } = setup;
		const key = JSON.stringify([lab, labText, variant, parameters, commands, freePlay]);
		const plan = plans.get(key) ?? prepareLessonLab(setup).plan;
		plans.set(key, plan);
		if (setup.isDesignTask) requireValidTask(serviceTables, lessonLabOf(setup), plan);
		return plan;
	};
}

/**
 * Adds the library's labs that the lesson names. The parsed lesson then carries their text, and works without the
 * library.
 */
export function withLibraryLabs(lesson: LessonText, library: string | undefined): LessonText {
	if (library === undefined) return lesson;
	const names = labNamesIn(lesson.text);
	const labs = libraryLabIds(library).flatMap((id) => {
		const path = join(libraryLabsFolder(library), id, labFile);
		return names.has(id) ? readLessonLab(path, { name: id, fileName: path, lessonText: lesson.text }) : [];
	});
	return { ...lesson, library, labFiles: { ...lesson.labFiles, ...Object.fromEntries(labs) } };
}

function loadText({ id, path, fileName, language, library }: LessonLocation): LessonText {
	const text = readTextFile(path, { fileName, bytesMax: lessonFileBytesMax, expected: "lesson" });
	const files = { labFiles: readSiblingFiles(path, text), pictureFiles: readSiblingPictures(path, text) };
	return withLibraryLabs({ text, fileName, id, language, ...files }, library);
}

function createEarlierQuestionLookup(language: string, folders: CatalogFolders): EarlierQuestionLookup {
	return (lesson, question) => {
		const ids = allLessonIds(folders);
		if (!ids.includes(lesson)) return `no lesson is called ${lesson}${suggestionHint(lesson, ids)}`;
		const { title, steps, pictures } = parseWithServices(loadText(locateLesson(lesson, language, folders))).lesson;
		const questions = steps.flatMap(({ blocks }) =>
			blocks.flatMap((block) => (isAnswerableWithoutRun(block) ? [block] : [])),
		);
		const match = questions.find(({ id }) => id === question);
		const questionIds = questions.map(({ id }) => id);
		return match === undefined
			? `${lesson} has no question ${question} that can be asked without a run${suggestionHint(question, questionIds)}`
			: { lesson, title, question: match, ...picturesUsedBy(match, pictures) };
	};
}

function isAnswerableWithoutRun(block: Lesson["steps"][number]["blocks"][number]): block is EarlierQuestion {
	return isQuestion(block) && (kindOf(block).canRepeat?.(block) ?? !isAboutRun(block));
}

/** All languages in which at least one lesson exists. */
export function lessonLanguages(folder = lessonsFolder()): readonly string[] {
	return [...new Set([defaultLanguage, ...lessonIds(folder).flatMap((id) => languagesIn(join(folder, id)))])].sort();
}

type LessonSummary = CallReply<"lessons.list">["lessons"][number];

function parseSummary(text: LessonText): LessonSummary {
	const { lesson, lab, follows } = parseWithServices(text);
	return { ...toListing(lesson), lab, ...(follows !== undefined && { follows }) };
}

/** @throws QuorateError `lab-not-found` if a lab or lesson that it needs has been deleted or renamed */
export function requireNamedMaterial(file: LessonText, library: string): void {
	const missing = (kind: string, name: string): QuorateError =>
		new QuorateError("lab-not-found", `It needs the ${kind} “${name}”, which is not in your library.`, {
			advice: `If you have deleted it, restore it under Deleted ${kind}s.`,
		});
	const repeated = repeatedLessonIn(file.text);
	if (repeated !== undefined && !allLessonIds({ library }).includes(repeated)) throw missing("lesson", repeated);
	const knownLabs = [...labIds(), ...libraryLabIds(library)];
	const unknownLabs = [...labNamesIn(file.text)].filter((name) => !knownLabs.includes(name));
	if (unknownLabs.length === 0) return;
	const { steps, experiment } = parseWithServices(file).lesson;
	for (const part of [...steps.flatMap(({ blocks }) => blocks), ...(experiment ? [experiment] : [])])
		if ("lab" in part && unknownLabs.includes(part.lab)) throw missing("lab", part.lab);
}

export interface ListOptions extends CatalogFolders {
	/** Cache of the summaries of parsed files. */
	readonly summaries?: FileSummaries;
}

/** Lessons of the library that cannot be found by their name. */
function misnamedLessons({ folder, library }: CatalogFolders): readonly InvalidFile[] {
	if (library === undefined) return [];
	const ownFolder = libraryLessonsFolder(library);
	const shippedIds = lessonIds(folder);
	const folderNames = foldersWith(ownFolder, lessonFile);
	return listEntries(ownFolder).flatMap(({ name }) => {
		const file = join(ownFolder, name);
		if (folderNames.includes(name)) {
			const problem = shippedIds.includes(name) ? takenNameProblem("lesson", name) : folderNameProblem(name);
			return idPattern.test(name) && !shippedIds.includes(name) ? [] : [{ file: join(file, lessonFile), problem }];
		}
		const hasMarkdown = [name, ...listEntries(file).map((entry) => entry.name)].some((candidate) =>
			/\.md(\.txt)?$/i.test(candidate),
		);
		return hasMarkdown ? [{ file, problem: `each lesson needs its own folder with a file named ${lessonFile}` }] : [];
	});
}

/**
 * Lists lessons and exercises in reading order, in the requested language or else in English. Invalid files are
 * reported separately.
 */
export function listLessons(
	language: string,
	{ summaries = new FileSummaries(), ...folders }: ListOptions = {},
): CallReply<"lessons.list"> {
	const lessons: LessonSummary[] = [];
	const invalid: CallReply<"lessons.list">["invalid"][number][] = [];
	for (const id of allLessonIds(folders).slice(0, listedLessonsMax)) {
		const file = locateLesson(id, language, folders);
		try {
			// A summary does not depend on the lesson's labs, whose programs are slow to collect.
			const text = readTextFile(file.path, { fileName: file.fileName, bytesMax: lessonFileBytesMax });
			const summary = summaries.getOrCompute({ kind: "lesson", id: `${id} ${file.language}`, text }, () =>
				parseSummary({ ...file, text }),
			);
			if (file.library !== undefined) requireNamedMaterial({ ...file, text }, file.library);
			lessons.push(file.library === undefined ? summary : { ...summary, isOwn: true });
		} catch (error) {
			const own = file.library === undefined ? {} : { lesson: id };
			invalid.push({ file: file.fileName, problem: describeFileProblem(error), ...own });
		}
	}
	return {
		lessons: readingOrder(lessons),
		invalid: [...invalid, ...misnamedLessons(folders)].slice(0, invalidLessonsMax),
	};
}

/** Unparsed lesson source, which can be sent to another thread. */
export interface LessonText
	extends Pick<LessonFile, "text" | "fileName" | "id" | "language" | "labFiles" | "pictureFiles"> {
	/** The library whose lessons it may take an earlier question from. Never set for a shipped lesson. */
	readonly library?: string | undefined;
}

/** @throws QuorateError `lab-not-found` */
export function readListedLessonText(id: string, language = defaultLanguage, folders: CatalogFolders = {}): LessonText {
	const ids = allLessonIds(folders);
	if (!ids.includes(id))
		throw new QuorateError("lab-not-found", `Lesson not found: "${id}"${suggestionHint(id, ids)}`, {
			advice: "To list lessons: quorate lessons",
		});
	return loadText(locateLesson(id, language, folders));
}

/**
 * Reads a lesson and validates it against its labs.
 * @throws QuorateError `lab-not-found`, `lab-invalid`
 */
export function readLesson(id: string, language = defaultLanguage, folders: CatalogFolders = {}): ParsedLesson {
	const text = readListedLessonText(id, language, folders);
	return parseWithServices({
		...text,
		compilePlan: createPlanCache(),
		findEarlierQuestion: createEarlierQuestionLookup(language, folders),
	});
}

/** @throws QuorateError `lab-not-found` */
export function readLessonText(path: string, library?: string): LessonText {
	const name = basename(dirname(path));
	const language = filePattern.exec(basename(path))?.[1] ?? defaultLanguage;
	return loadText({ id: idPattern.test(name) ? name : "lesson", path, fileName: path, language, library });
}

/**
 * Reads the lesson that a command line names: a shipped one, else a file, else one of the library, else a folder with a
 * lesson.
 * @throws QuorateError `lab-not-found`
 */
export function readNamedLessonText(name: string, library: string): LessonText {
	if (lessonIds().includes(name)) return readLessonText(join(lessonsFolder(), name, lessonFile));
	const isOwn = lessonIds(libraryLessonsFolder(library)).includes(name) && lstatIfExists(name)?.isFile() !== true;
	const pathInFolder = join(isOwn ? join(libraryLessonsFolder(library), name) : name, lessonFile);
	return readLessonText(existsSync(pathInFolder) ? pathInFolder : name, library);
}

/** A warning if the name means a shipped lesson although the library has a lesson of that name. */
export function takenLessonNameWarnings(name: string, library: string): readonly string[] {
	const folder = libraryLessonsFolder(library);
	return lessonIds().includes(name) && lessonIds(folder).includes(name)
		? [`${join(folder, name)}: ${takenNameProblem("lesson", name)}`]
		: [];
}

/** @throws QuorateError `lab-invalid` */
export function parseWithLabs(lesson: LessonText, compilePlan = createPlanCache()): ParsedLesson {
	return parseWithServices({
		...lesson,
		compilePlan,
		findEarlierQuestion: createEarlierQuestionLookup(lesson.language, { library: lesson.library }),
	});
}

/** A lesson of the library in each of its languages, English first. @throws as `readLesson` */
export function readTranslations(id: string, library: string): readonly ParsedLesson[] {
	const languages = new Set([defaultLanguage, ...languagesIn(join(libraryLessonsFolder(library), id)).toSorted()]);
	return [...languages].map((language) => readLesson(id, language, { library }));
}

let parsedShippedLessons: readonly Lesson[] | undefined;

/** For comparing texts: they have no labs, and are not validated. */
export function shippedLessons(): readonly Lesson[] {
	parsedShippedLessons ??= lessonIds().map(
		(id) => parseWithServices({ ...readListedLessonText(id), labFiles: {} }).lesson,
	);
	return parsedShippedLessons;
}
