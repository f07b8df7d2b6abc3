/**
 * Creates an assignment from lessons, or from a subset of their questions, and separates the students' file from the
 * answer key. Students get different random seeds, so only seeds are used for which the lesson's claims (its checkable
 * statements about a run) hold. A lesson with a table of per-student numbers expands into one "case" per row.
 */

import { randomBytes, randomInt } from "node:crypto";
import { windowFrameBytesMax } from "../../../contract/limits.ts";
import type { Finding } from "../../../engine/lesson/lesson-walk.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { withoutPresentation } from "../../../shared/lab/presentation-text.ts";
import { pluralise } from "../../../shared/plural.ts";
import { type ProgramLanguage, programLanguages } from "../../../shared/program/language.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { checkFileSize } from "../../../shared/text/text-decoding.ts";
import {
	type Assignment,
	type AssignmentKey,
	assignmentLimits,
	assignmentVersion,
	type KeyPart,
	readKey,
} from "../../../teaching/assignment/assignment.ts";
import { withSource, withWritten } from "../../../teaching/assignment/correction/stored-part.ts";
import { arrangeOptions } from "../../../teaching/assignment/option-order.ts";
import { picturesOfCases, withoutPictures } from "../../../teaching/assignment/part-pictures.ts";
import { defaultPointsOf } from "../../../teaching/assignment/points.ts";
import {
	findQuestion,
	forAnswerKey,
	qualifiedQuestionId,
	questionsOf,
	requireGradedSteps,
	withOptionalStages,
	withoutAnswers,
	withQuestions,
} from "../../../teaching/assignment/questions.ts";
import { withSearchLock } from "../../../teaching/assignment/search-lock.ts";
import { countPublicAnswers } from "../../../teaching/course/course-review.ts";
import {
	isDesign,
	isOptionalStage,
	languageBlocks,
	languagesOf,
	programBlocksOf,
} from "../../../teaching/lesson/exercise.ts";
import type { Lesson, LessonBlock } from "../../../teaching/lesson/lesson.ts";
import { readNumberRows, substituteNumbers } from "../../../teaching/lesson/parsing/numbers.ts";
import { formatWarnings, type ParsedLesson } from "../../../teaching/lesson/parsing/parse-lesson.ts";
import { withHiddenPictureNames } from "../../../teaching/lesson/pictures/hidden-names.ts";
import { requirePictures } from "../../../teaching/lesson/pictures/missing-pictures.ts";
import type { Pictures } from "../../../teaching/lesson/pictures/pictures.ts";
import { describeIgnoredPeriod } from "../../../teaching/lesson/text/expressions.ts";
import { readLab } from "../../catalog/lab-catalog.ts";
import { programVersion } from "../../files/program-folder.ts";
import {
	createPlanCache,
	type LessonText,
	lessonIds,
	parseWithLabs,
	readListedLessonText,
	shippedLessons,
} from "../lesson-catalog/lesson-catalog.ts";
import { requireLanguage } from "../lesson-catalog/lesson-exercise.ts";
import { timeFactorFor, type WorkPool } from "./work-pool.ts";

export interface AssignedLesson {
	readonly text: LessonText;
	/** True for a built-in lesson, whose answers are public. */
	readonly isOpen: boolean;
	/** Question ids; empty selects all but the optional stages. */
	readonly questions: readonly string[];
	/** The ids of the optional stages to add to an empty `questions`. */
	readonly optionalStages?: readonly string[] | undefined;
}

export interface NewAssignment {
	readonly title: string;
	readonly lessons: readonly AssignedLesson[];
	/** Number of distinct runs; students with the same seed see the same numbers. */
	readonly seeds: number;
	/** Points by `lesson/question`, where they differ from the default. */
	readonly points: AssignmentKey["points"];
	/** The most students that one hand-in may name; by default, 1. */
	readonly groupSize?: number | undefined;
	readonly deadline?: string | null | undefined;
	readonly areSolversOff?: boolean | undefined;
	/** The languages that students may use; by default, all that each exercise allows. */
	readonly languages?: readonly ProgramLanguage[] | undefined;
}

/** Gets parsed lessons, because parsing may read the library, which a thread in the one-file page cannot. */
export interface SeedTester {
	/** Returns the lesson's claims that are false with this seed. */
	testSeed(lesson: ParsedLesson, seed: number): Promise<readonly Finding[]>;
	/** Returns the problems of the lesson's exercises when they are tested from this seed on. */
	checkExercises(
		lesson: ParsedLesson,
		firstSeed: number,
		languages: readonly ProgramLanguage[],
	): Promise<readonly Finding[]>;
	/** Number of seeds to test concurrently. */
	readonly threads: number;
	onProgress(foundCount: number, requiredCount: number): void;
}

export interface ParsedCase {
	readonly text: LessonText;
	readonly parsed: ParsedLesson;
	/** The part that is assigned. */
	readonly lesson: Lesson;
}

/** Candidate seeds to try per required seed. */
const triesPerSeed = 3;
const firstSeed = 1;
/** A student's window sends the lessons with their pictures in one frame. The margin is for corrections. */
const windowKeyBytesMax = windowFrameBytesMax - 65_536;
/** Far above the seeds that students try, and too many to try them all. */
const testSeedRange = [1_000_000, 1_000_000_000] as const;

export function createSeedTester(
	pool: Pick<WorkPool, "threads" | "run">,
	onProgress: SeedTester["onProgress"],
): SeedTester {
	return {
		testSeed: (lesson, seed) => pool.run("testSeed", { lesson, seed }),
		checkExercises: (lesson, firstTestSeed, languages) =>
			pool.run("checkExercises", { lesson, firstSeed: firstTestSeed, languages }, timeFactorFor(languages)),
		threads: pool.threads,
		onProgress,
	};
}

/** Returns one lesson text per case, with that case's numbers substituted. */
export function expandCases({ text }: Pick<AssignedLesson, "text">): readonly LessonText[] {
	const rows = readNumberRows(text.text);
	return rows.length === 0 ? [text] : rows.map((row) => ({ ...text, text: substituteNumbers(text.text, row) }));
}

function warnAboutCopiedQuestions(assigned: AssignedLesson): readonly string[] {
	const [text = assigned.text] = expandCases(assigned);
	const lesson = selectQuestions(parseWithLabs(text), assigned);
	const count = hasPublicAnswers(lesson) ? countPublicAnswers(lesson, shippedLessons()) : 0;
	if (count === 0) return [];
	return [`“${lesson.title}” has ${pluralise(count, "question")} from built-in lessons, whose answers are public.`];
}

const formatWarningsByTitle: typeof formatWarnings = ({ lesson, warnings }) =>
	warnings.map(({ line, message }) => `“${lesson.title}”, line ${line}: ${message}`);

/** The warnings of the teacher's own lessons, such as a missing picture. @throws QuorateError `lab-invalid` */
export function listLessonWarnings(lessons: readonly AssignedLesson[], { namesFiles = false } = {}): readonly string[] {
	const ownLessons = lessons.filter(({ isOpen }) => !isOpen);
	const texts = ownLessons.flatMap(expandCases);
	const planOf = createPlanCache();
	const format = namesFiles ? formatWarnings : formatWarningsByTitle;
	const warnings = texts.flatMap((text) => format(parseWithLabs(text, planOf), text.fileName));
	return [...new Set(warnings), ...ownLessons.flatMap(warnAboutCopiedQuestions)];
}

function selectQuestions({ lesson }: ParsedLesson, { questions, optionalStages = [] }: AssignedLesson): Lesson {
	const questionIds = questionsOf(lesson).map(({ id }) => id);
	const unknownId = questions.find((id) => !questionIds.includes(id));
	if (unknownId !== undefined)
		throw new QuorateError(
			"usage",
			`${lesson.id} has no question "${unknownId}"${suggestionHint(unknownId, questionIds)}`,
		);
	const selected =
		questions.length === 0 ? withOptionalStages(lesson, optionalStages) : withQuestions(lesson, new Set(questions));
	if (questionsOf(selected).length === 0)
		throw new QuorateError("usage", `The lesson "${lesson.title}" has no question that gives points`);
	return forAnswerKey(selected);
}

/** Leaves no trace of the other language in the lesson. @throws QuorateError `usage` */
export function restrictLanguages(lesson: Lesson, languages: readonly ProgramLanguage[]): Lesson {
	const [only, ...others] = new Set(languages);
	if (only === undefined || others.length > 0 || lesson.labs === undefined) return lesson;
	const restrict = (block: LessonBlock): LessonBlock =>
		block.kind === "program" && !isDesign(block) ? requireLanguage(lesson, block, only) : block;
	const steps = lesson.steps.map((step) => ({ ...step, blocks: step.blocks.map(restrict) }));
	const labs = Object.entries(lesson.labs).filter(([id]) => usedLabs({ steps }).has(id));
	return { ...lesson, steps, labs: Object.fromEntries(labs) };
}

function usedLabs({ steps }: Pick<Lesson, "steps">): ReadonlySet<string> {
	const blocks = [...steps.flatMap((step) => step.blocks), ...programBlocksOf(steps).flatMap(languageBlocks)];
	return new Set(blocks.flatMap((block) => ("lab" in block ? [block.lab] : [])));
}

/**
 * Embeds every lab that the lesson uses, including built-in ones, so that an update of Quorate cannot change a
 * published assignment.
 */
export function embedLabs(lesson: Lesson): Lesson {
	const embeddedLabs = new Map(Object.entries(lesson.labs ?? {}));
	const builtInText = (lab: string): string => withoutPresentation(readLab(lab).text);
	return {
		...lesson,
		labs: Object.fromEntries([...usedLabs(lesson)].map((lab) => [lab, embeddedLabs.get(lab) ?? builtInText(lab)])),
	};
}

export interface LessonQuestions {
	readonly lesson: string;
	readonly title: string;
	readonly questions: readonly {
		readonly question: string;
		readonly text: string;
		readonly defaultPoints: number;
		readonly languages?: readonly ProgramLanguage[];
	}[];
	/** Whether they are chosen or not. */
	readonly optionalStages: readonly { readonly question: string; readonly heading: string }[];
}

/**
 * Lists the questions that give points, by lesson, as students see them.
 * @throws QuorateError `usage`, `lab-invalid`
 */
export function questionsToAssign(lessons: readonly AssignedLesson[]): readonly LessonQuestions[] {
	return lessons.map((assigned) => {
		const [text = assigned.text] = expandCases(assigned);
		const parsed = parseWithLabs(text);
		const lesson = selectQuestions(parsed, assigned);
		return {
			lesson: lesson.id,
			title: lesson.title,
			questions: questionsOf(lesson).map((block) => ({
				question: block.id,
				text: block.text,
				defaultPoints: defaultPointsOf(block),
				...(block.kind === "program" && !isDesign(block) && { languages: languagesOf(block) }),
			})),
			optionalStages: parsed.lesson.steps.flatMap(({ heading, blocks }) =>
				blocks.filter(isOptionalStage).map(({ id }) => ({ question: id, heading })),
			),
		};
	});
}

/**
 * Finds seeds for which the lesson's claims hold.
 * @throws QuorateError `lab-invalid` if too few do, citing the first failure
 */
async function findValidSeeds(
	{ text, parsed }: ParsedCase,
	requiredCount: number,
	{ testSeed, threads, onProgress }: SeedTester,
): Promise<readonly number[]> {
	const validSeeds: number[] = [];
	let nextSeed = firstSeed;
	let firstFailure = "";
	const seedLimit = firstSeed + requiredCount * triesPerSeed;
	const testNextSeeds = async (): Promise<void> => {
		while (validSeeds.length < requiredCount && nextSeed < seedLimit) {
			const seed = nextSeed++;
			const [finding] = await testSeed(parsed, seed);
			if (finding === undefined) validSeeds.push(seed);
			else if (firstFailure === "")
				firstFailure = `${text.fileName}:${finding.line}: ${finding.message} (seed ${seed})`;
			onProgress(Math.min(validSeeds.length, requiredCount), requiredCount);
		}
	};
	await Promise.all(Array.from({ length: Math.min(threads, requiredCount) }, testNextSeeds));
	if (validSeeds.length < requiredCount)
		throw new QuorateError(
			"lab-invalid",
			`Only ${validSeeds.length} of ${seedLimit - firstSeed} seeds fit what the lesson says. The first that does not:\n${firstFailure}`,
			{
				advice: "Correct the lesson, or ask for fewer seeds.",
			},
		);
	return validSeeds.sort((a, b) => a - b).slice(0, requiredCount);
}

interface ExerciseCheck {
	readonly tester: SeedTester;
	readonly languages?: readonly ProgramLanguage[];
	/** Of an existing key. */
	readonly firstTestSeed?: number | undefined;
}

/** Draws the secret seeds for marking programs. Undefined if there is no program. @throws QuorateError `lab-invalid` */
export async function drawTestSeed(
	cases: readonly ParsedCase[],
	{ tester, languages = programLanguages, firstTestSeed = randomInt(...testSeedRange) }: ExerciseCheck,
): Promise<number | undefined> {
	const exercises = cases.filter(({ lesson }) => programBlocksOf(lesson.steps).length > 0);
	if (exercises.length === 0) return undefined;
	for (const { text, parsed } of exercises) {
		const [finding] = await tester.checkExercises(parsed, firstTestSeed, languages);
		if (finding !== undefined)
			throw new QuorateError("lab-invalid", `${text.fileName}:${finding.line}: ${finding.message}`, {
				advice: "Correct the exercise.",
			});
	}
	return firstTestSeed;
}

/** Undefined for a built-in lesson, whose source every computer has. */
export function sourceOf({ id, text, labFiles = {} }: LessonText): KeyPart["source"] {
	return lessonIds().includes(id) && readListedLessonText(id).text === text ? undefined : { text, labFiles };
}

function toSolvedPart(
	{ text, isOpen }: AssignedLesson,
	cases: readonly Lesson[],
	shown: Pictures | undefined,
): KeyPart {
	const part: KeyPart = {
		isOpen: isOpen && cases.some(hasPublicAnswers),
		isShuffled: true,
		cases: cases.map((lesson) => withoutPictures(arrangeOptions(lesson))),
		...picturesOfCases(cases, shown),
	};
	return withWritten(withSource(part, sourceOf(text)), (index, id) => findQuestion(cases[index] ?? { steps: [] }, id));
}

/** The solutions of the built-in exercises are not shipped. */
const hasPublicAnswers = (lesson: Lesson): boolean => questionsOf(lesson).some(({ kind }) => kind !== "program");

/** @throws QuorateError `usage`, `lab-invalid` */
export async function makeAssignment(
	{
		title,
		lessons,
		seeds,
		points,
		groupSize = 1,
		deadline = null,
		areSolversOff = false,
		languages = programLanguages,
	}: NewAssignment,
	tester: SeedTester,
): Promise<AssignmentKey> {
	if (lessons.length === 0 || lessons.length > assignmentLimits.parts)
		throw new QuorateError("usage", `An assignment has 1 to ${assignmentLimits.parts} lessons, not ${lessons.length}`);
	const id = randomBytes(8).toString("hex");
	const casesByLesson = lessons.map((assigned) =>
		expandCases(assigned).map((text): ParsedCase => {
			const parsed = parseWithLabs(text);
			const graded = requireGradedSteps(selectQuestions(parsed, assigned), points);
			const ignoredPeriod = describeIgnoredPeriod(graded);
			if (ignoredPeriod !== undefined) throw new QuorateError("lab-invalid", ignoredPeriod);
			const lesson = requirePictures(restrictLanguages(graded, languages), parsed.pictureProblems);
			return { text, parsed, lesson: withHiddenPictureNames(lesson) };
		}),
	);
	const selected = casesByLesson.map(([first]) => (first as { readonly lesson: Lesson }).lesson);
	const duplicate = selected.find((lesson, index) => selected.findIndex((other) => other.id === lesson.id) !== index);
	if (duplicate !== undefined)
		throw new QuorateError("usage", `The lesson "${duplicate.id}" is there twice; name all its questions at once`);
	const questionIds = selected.flatMap((lesson) =>
		questionsOf(lesson).map((question) => qualifiedQuestionId(lesson.id, question.id)),
	);
	const unknownId = Object.keys(points).find((name) => !questionIds.includes(name));
	if (unknownId !== undefined)
		throw new QuorateError("usage", `There is no question "${unknownId}"${suggestionHint(unknownId, questionIds)}`);
	const firstTestSeed = await drawTestSeed(casesByLesson.flat(), { tester, languages });
	const parts: Assignment["parts"][number][] = [];
	for (const lessonCases of casesByLesson) {
		const testedCases: Assignment["parts"][number]["cases"][number][] = [];
		for (const lessonCase of lessonCases)
			testedCases.push({
				lesson: embedLabs(withoutAnswers(arrangeOptions(lessonCase.lesson), id)),
				seeds: [...(await findValidSeeds(lessonCase, Math.ceil(seeds / lessonCases.length), tester))],
			});
		parts.push({
			cases: testedCases.map((tested) => ({ ...tested, lesson: withoutPictures(tested.lesson) })),
			...picturesOfCases(testedCases.map(({ lesson }) => lesson)),
		});
	}
	const assignment: Assignment = {
		format: "quorate-assignment",
		version: assignmentVersion,
		id,
		title,
		quorate: programVersion(),
		groupSize,
		...(deadline !== null && { deadline }),
		...(areSolversOff && { areSolversOff }),
		parts,
	};
	const solvedParts = lessons.map((assigned, index) =>
		toSolvedPart(assigned, casesByLesson[index]?.map(({ lesson }) => lesson) ?? [], parts[index]?.pictures),
	);
	const answerKey: AssignmentKey = {
		format: "quorate-key",
		version: assignmentVersion,
		assignment,
		parts: solvedParts,
		points,
		...(firstTestSeed !== undefined && { firstTestSeed }),
	};
	return checkKey(withSearchLock(answerKey));
}

/** A key that exceeds a limit must fail now, not after the class has handed in. @throws QuorateError `usage` */
export function checkKey(answerKey: AssignmentKey): AssignmentKey {
	const hasPictures = [...answerKey.parts, ...answerKey.assignment.parts].some(
		({ pictures }) => pictures !== undefined,
	);
	const json = `${JSON.stringify(answerKey)}\n`;
	checkFileSize(Buffer.byteLength(json), { fileName: "The key", bytesMax: assignmentLimits.fileBytes });
	if (hasPictures && Buffer.byteLength(json) > windowKeyBytesMax)
		throw new QuorateError("usage", "With its pictures, this assignment is too large", {
			advice: "Use smaller pictures, or fewer lessons.",
		});
	return readKey(json, "The key");
}
