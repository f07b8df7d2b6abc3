/**
 * Loads built-in lessons by id and custom lessons by path. `lesson.md` is English; translations such as `lesson.de.md` are next to
 * it. Reads files and compiles labs, but starts no run.
 */
import { existsSync, lstatSync, readdirSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { LRUCache } from "lru-cache";
import { registry } from "../../os/registry.ts";
import type { CallReply } from "../../shared/contract/calls.ts";
import { QuorateError } from "../../shared/errors.ts";
import type { LabFiles, PlanCompiler, RunSetup } from "../../shared/lesson/lab-validator.ts";
import { type EarlierQuestion, type Lesson, lessonLimits } from "../../shared/lesson/lesson.ts";
import { type EarlierQuestionLookup, type LessonFile, type ParsedLesson, parseLesson } from "../../shared/lesson/parse-lesson.ts";
import { suggestionHint } from "../../shared/nearest.ts";
import type { Plan } from "../../shared/plan.ts";
import { normaliseText } from "../../shared/typed-text.ts";
import { FileSummaries } from "./file-summaries.ts";
import { compile, labsFolder, readLab } from "./lab-catalog.ts";
import type { PreparedLab } from "./options.ts";
import { readTextFile } from "./text-file.ts";

const filePattern = /^lesson(?:\.([a-z]{2,3}(?:-[A-Za-z0-9]{2,8})*))?\.md$/;
const idPattern = /^[a-z][a-z0-9-]{0,62}$/;
const defaultLanguage = "en";
const [invalidLessonsMax, problemCharsMax] = [100, 4_000];

export function lessonsFolder(): string {
	return join(dirname(labsFolder()), "lessons");
}

/** Sorted. */
export function lessonIds(folder = lessonsFolder()): readonly string[] {
	if (!existsSync(folder)) return [];
	const isLesson = (name: string): boolean => idPattern.test(name) && existsSync(join(folder, name, "lesson.md"));
	return readdirSync(folder, { withFileTypes: true })
		.flatMap((entry) => (entry.isDirectory() && isLesson(entry.name) ? [entry.name] : []))
		.sort();
}

interface LessonLocation {
	readonly id: string;
	readonly path: string;
	readonly language: string;
}

/** Falls back from the requested language (`de-AT`) to its base language (`de`), then to English. */
function locateLesson(id: string, requestedLanguage: string, folder: string): LessonLocation {
	const languages = readdirSync(join(folder, id)).flatMap((name) => filePattern.exec(name)?.[1] ?? []);
	const language = [requestedLanguage, requestedLanguage.split("-")[0]].find((candidate) => candidate !== undefined && languages.includes(candidate));
	return { id, path: join(folder, id, language === undefined ? "lesson.md" : `lesson.${language}.md`), language: language ?? defaultLanguage };
}

/** @throws QuorateError as the lab compiler does */
export function prepareLessonLab({ lab, labText, variant, parameters, commands }: RunSetup): PreparedLab {
	const source = labText === undefined ? readLab(lab) : { text: labText, guide: "", fileName: lab.replace(/-(ya?ml)$/, ".$1") };
	return { lab: source, ...compile(source, registry, { variant: variant ?? undefined, parameters, story: commands }) };
}

/** Compiles each lab once for all blocks that use it. */
export function createPlanCache(): PlanCompiler {
	const plans = new LRUCache<string, Plan>({ max: 200 });
	return (setup) => {
		const key = JSON.stringify([setup.lab, setup.labText, setup.variant, setup.parameters, setup.commands]);
		const plan = plans.get(key) ?? prepareLessonLab(setup).plan;
		plans.set(key, plan);
		return plan;
	};
}

/** Reads the lab files that a lesson names from its own folder. Links are not followed: the text goes into assignments. */
function readSiblingLabFiles(path: string, lessonText: string): LabFiles {
	const folder = dirname(path);
	const names = new Set([...normaliseText(lessonText).text.matchAll(/\blab\W{1,12}([a-z][a-z0-9-]{0,57}\.ya?ml)\b/g)].map(([, name = ""]) => name));
	const existingNames = [...names].filter((name) => lstatSync(join(folder, name), { throwIfNoEntry: false })?.isFile() === true);
	return Object.fromEntries(existingNames.map((name) => [name, readTextFile(join(folder, name), { fileName: name, bytesMax: 4 * lessonLimits.fileChars })]));
}

interface ReadOptions {
	readonly planOf?: PlanCompiler | undefined;
	readonly earlierOf?: EarlierQuestionLookup | undefined;
}

function loadText({ id, path, language }: LessonLocation): LessonText {
	const fileName = join("resources", "lessons", id, basename(path));
	const text = readTextFile(path, { fileName, bytesMax: 4 * lessonLimits.fileChars });
	return { text, fileName, id, language, labFiles: readSiblingLabFiles(path, text) };
}

/** @throws QuorateError `lab-invalid` listing all errors */
const loadLesson = (file: LessonLocation, { planOf: compilePlan, earlierOf: findEarlierQuestion }: ReadOptions): ParsedLesson =>
	parseLesson({ ...loadText(file), compilePlan, findEarlierQuestion });

function createEarlierQuestionLookup(language: string, folder: string): EarlierQuestionLookup {
	return (lesson, question) => {
		const ids = lessonIds(folder);
		if (!ids.includes(lesson)) return `no lesson is called ${lesson}${suggestionHint(lesson, ids)}`;
		const { title, steps } = loadLesson(locateLesson(lesson, language, folder), {}).lesson;
		const questions = steps.flatMap(({ blocks }) => blocks.flatMap((block) => (isAnswerableWithoutRun(block) ? [block] : [])));
		const match = questions.find(({ id }) => id === question);
		const questionIds = questions.map(({ id }) => id);
		return match === undefined
			? `${lesson} has no question ${question} that can be asked without a run${suggestionHint(question, questionIds)}`
			: { lesson, title, question: match };
	};
}

function isAnswerableWithoutRun(block: Lesson["steps"][number]["blocks"][number]): block is EarlierQuestion {
	return block.kind === "choice" || block.kind === "order" || block.kind === "write" || (block.kind === "number" && /^[\d.+-]+$/.test(block.answer));
}

/** All languages in which at least one lesson exists. */
export function lessonLanguages(folder = lessonsFolder()): readonly string[] {
	const names = lessonIds(folder).flatMap((id) => readdirSync(join(folder, id)));
	return [...new Set([defaultLanguage, ...names.flatMap((name) => filePattern.exec(name)?.[1] ?? [])])].sort();
}

type LessonSummary = CallReply<"lessons.list">["lessons"][number];

function parseSummary(text: LessonText): LessonSummary {
	const { lesson, lab } = parseLesson(text);
	const { title, minutes, chapter, number, summary, steps, language } = lesson;
	return { id: text.id, language, title, minutes, chapter, number, summary, steps: steps.length, lab };
}

export interface ListOptions {
	/** Defaults to the built-in lessons. */
	readonly folder?: string;
	/** Cache of the summaries of parsed files. */
	readonly summaries?: FileSummaries;
}

/** Lists lessons by number, in the requested language or else in English. Invalid files are reported separately. */
export function listLessons(language: string, { folder = lessonsFolder(), summaries = new FileSummaries() }: ListOptions = {}): CallReply<"lessons.list"> {
	const lessons: LessonSummary[] = [];
	const invalid: { file: string; problem: string }[] = [];
	for (const id of lessonIds(folder)) {
		const file = locateLesson(id, language, folder);
		try {
			const text = loadText(file);
			lessons.push(summaries.getOrCompute({ kind: "lesson", id: `${id} ${file.language}`, text: text.text }, () => parseSummary(text)));
		} catch (error) {
			if (!(error instanceof QuorateError) || error.code === "internal") throw error;
			invalid.push({ file: join("resources", "lessons", id, basename(file.path)), problem: error.message.slice(0, problemCharsMax) });
		}
	}
	const sortKey = (number: number | null): number => number ?? Number.POSITIVE_INFINITY;
	lessons.sort((a, b) => (sortKey(a.number) === sortKey(b.number) ? (a.id < b.id ? -1 : 1) : sortKey(a.number) - sortKey(b.number)));
	return { lessons, invalid: invalid.slice(0, invalidLessonsMax) };
}

/**
 * Reads a lesson and validates it against its labs.
 * @throws QuorateError `lab-not-found`, `lab-invalid`
 */
export function readLesson(id: string, language = defaultLanguage, folder = lessonsFolder()): ParsedLesson {
	const ids = lessonIds(folder);
	if (!ids.includes(id))
		throw new QuorateError("lab-not-found", `Lesson not found: "${id}"${suggestionHint(id, ids)}`, { advice: "To list lessons: quorate lessons" });
	return loadLesson(locateLesson(id, language, folder), { planOf: createPlanCache(), earlierOf: createEarlierQuestionLookup(language, folder) });
}

/** Unparsed lesson source, which can be sent to another thread. */
export type LessonText = Pick<LessonFile, "text" | "fileName" | "id" | "language" | "labFiles">;

/** @throws QuorateError `lab-not-found` */
export function readLessonText(path: string): LessonText {
	const text = readTextFile(path, { fileName: path, bytesMax: 4 * lessonLimits.fileChars });
	const name = basename(dirname(path));
	return {
		text,
		fileName: path,
		id: idPattern.test(name) ? name : "lesson",
		language: filePattern.exec(basename(path))?.[1] ?? defaultLanguage,
		labFiles: readSiblingLabFiles(path, text),
	};
}

/** @throws QuorateError `lab-invalid` */
export function parseWithLabs(lesson: LessonText, compilePlan = createPlanCache()): ParsedLesson {
	return parseLesson({ ...lesson, compilePlan, findEarlierQuestion: createEarlierQuestionLookup(lesson.language, lessonsFolder()) });
}

/** Reads a lesson from any path. @throws QuorateError `lab-not-found`, `lab-invalid` */
export const readLessonFile = (path: string): ParsedLesson => parseWithLabs(readLessonText(path));
