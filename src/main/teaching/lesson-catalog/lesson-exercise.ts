/** Finds a programming exercise, which is a `program` block of a lesson, by the name that a command line gives. */

import { labWithCode } from "../../../engine/program-test/lab-with-code.ts";
import type { LabText } from "../../../engine/run/lab-text.ts";
import { embeddedLab } from "../../../engine/run/lab-text.ts";
import { serviceTables } from "../../../os/registry.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { ProgramLanguage } from "../../../shared/program/language.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { levelShareText } from "../../../teaching/assignment/level-credit.ts";
import {
	inLanguage,
	isDesign,
	labTextOf,
	languageNames,
	languagesOf,
	type ProgramBlock,
	programBlocksOf,
	starterCode,
} from "../../../teaching/lesson/exercise.ts";
import type { Lesson, LessonStep } from "../../../teaching/lesson/lesson.ts";
import { stagesOf } from "../../../teaching/lesson/progress/stages.ts";
import { fillPlaceholders } from "../../../teaching/lesson/text/lesson-text.ts";
import { findCourseLesson } from "../../catalog/course-catalog.ts";
import { lstatIfExists } from "../../files/stat.ts";
import { allLessonIds, listLessons, parseWithLabs, readNamedLessonText } from "./lesson-catalog.ts";

const shippedPrefix = "exercise-";

export interface Exercise extends Pick<ProgramBlock, "file" | "variant" | "parameters" | "levels"> {
	readonly title: string;
	/** The texts of the exercise's step, or of all stages of a project, as Markdown. */
	readonly description: string;
	/** For a project: the selected stage, and the names that select each stage. */
	readonly stage?: { readonly id: string; readonly names: readonly string[] };
	/** With the starter code attached as `file`. For a design, the task. */
	readonly lab: LabText;
	readonly starter: string;
}

/** `inLanguage`, for a language that the user has asked for. @throws QuorateError `usage` */
export function requireLanguage({ title }: Lesson, block: ProgramBlock, language: ProgramLanguage): ProgramBlock {
	const languages = languagesOf(block);
	if (languages.includes(language)) return inLanguage(block, language);
	const allowed = languages.map((each) => languageNames[each]).join();
	throw new QuorateError("usage", `The exercise "${title}" allows only ${allowed}, not ${languageNames[language]}`);
}

/** The shipped exercises and those of the library, with the names that `readExercise` accepts. */
export function listExercises(library: string): readonly { readonly name: string; readonly title: string }[] {
	const exercises = listLessons("en", { library }).lessons.filter(({ isExercise }) => isExercise);
	return exercises.map(({ id, title, isOwn }) => ({
		name: isOwn === true || !id.startsWith(shippedPrefix) ? id : id.slice(shippedPrefix.length),
		title,
	}));
}

const exerciseNames = (library: string): readonly string[] => listExercises(library).map(({ name }) => name);

function resolveLessonName(name: string, library: string): string {
	const ids = allLessonIds({ library });
	// The prefixed name comes first: `broadcast` is also a lesson without a program.
	const id = [`${shippedPrefix}${name}`, name].find((candidate) => ids.includes(candidate));
	if (id !== undefined) return id;
	if (lstatIfExists(name) !== undefined) return name;
	const names = exerciseNames(library);
	throw new QuorateError("lab-not-found", `Exercise not found: "${name}"${suggestionHint(name, names)}`, {
		advice: `The exercises are: ${names.join(", ")}. For one of your own, give the path of its lesson.md.`,
	});
}

/** Markdown paragraphs. */
function describeLevels({ levels, file }: ProgramBlock): readonly string[] {
	if (levels === undefined) return [];
	const items = levels.map((level) => `- **${level.title}** (${levelShareText(level, levels)}): ${level.text}`);
	return [
		`Each level that your ${isDesign({ file }) ? "design" : "program"} passes earns its share of the points. The last one is the full test.`,
		items.join("\n"),
	];
}

const textsOf = (blocks: LessonStep["blocks"]): readonly string[] =>
	blocks.flatMap((block) => ("text" in block ? [block.text] : []));

/** The texts of the block's step, up to the block itself. */
function describeBlock({ steps }: Lesson, block: ProgramBlock): readonly string[] {
	const blocks = steps.find((step) => step.blocks.includes(block))?.blocks ?? [];
	return [...textsOf(blocks.slice(0, blocks.indexOf(block) + 1)), ...describeLevels(block)];
}

/** The steps of the stages, and those that only have text. */
function describeStages(lesson: Lesson, stages: readonly ProgramBlock[]): readonly string[] {
	return lesson.steps.flatMap(({ heading, blocks }) => {
		const stage = stages.find((candidate) => blocks.includes(candidate));
		if (stage !== undefined) return [`## ${heading}`, ...describeBlock(lesson, stage)];
		return blocks.every(({ kind }) => kind === "text") ? [`## ${heading}`, ...textsOf(blocks)] : [];
	});
}

/** Without an id: the only program, or the last required stage of the only project. @throws QuorateError `usage` */
function selectBlock(
	lesson: Lesson,
	{ lessonName, blockId }: { readonly lessonName: string; readonly blockId: string | undefined },
): ProgramBlock {
	const blocks = programBlocksOf(lesson.steps);
	const defaultBlock = blocks.findLast(({ isOptional }) => isOptional !== true) ?? blocks.at(-1);
	const block = blockId === undefined ? defaultBlock : blocks.find(({ id }) => id === blockId);
	if (block !== undefined && (blockId !== undefined || stagesOf(lesson, block).length === blocks.length)) return block;
	const names = blocks.map(({ id }) => `${lessonName}#${id}`);
	throw new QuorateError("usage", `Name one program of "${lesson.title}": ${names.join(", ")}`);
}

/**
 * @param name `broadcast` for the lesson `exercise-broadcast`, a lesson's id, or a lesson file. `NAME#BLOCK` selects
 * one of several programs, or another stage of a project.
 * @param language by default, the exercise's first
 * @throws QuorateError `lab-not-found`, `lab-invalid`, `usage`
 */
export function readExercise(name: string, library: string, language?: ProgramLanguage): Exercise {
	const [, lessonName = name, blockId] = /^(.+)#([a-z][a-z0-9-]*)$/.exec(name) ?? [];
	const lesson =
		findCourseLesson(library, { id: lessonName, language: "en" }) ??
		parseWithLabs(readNamedLessonText(resolveLessonName(lessonName, library), library)).lesson;
	const blocks = programBlocksOf(lesson.steps);
	if (blocks.length === 0)
		throw new QuorateError("usage", `The lesson "${lesson.title}" has no program to write`, {
			advice: `The exercises are: ${exerciseNames(library).join(", ")}.`,
		});
	const block = selectBlock(lesson, { lessonName, blockId });
	const stages = stagesOf(lesson, block);
	if (isDesign(block) && language !== undefined)
		throw new QuorateError(
			"usage",
			`"${lesson.title}" is a design task, so its answer is a lab file and not a program`,
		);
	const program = language === undefined ? block : requireLanguage(lesson, block, language);
	const { file, variant, parameters, levels } = program;
	const starter = starterCode(lesson, program);
	const texts = stages.length > 1 ? describeStages(lesson, stages) : describeBlock(lesson, block);
	return {
		title: lesson.title,
		description: fillPlaceholders(texts.join("\n\n"), () => "…"),
		...(stages.length > 1 && {
			stage: { id: block.id, names: stages.map(({ id }) => `${lessonName}#${id}`) },
		}),
		lab: isDesign(block)
			? embeddedLab(block.lab, labTextOf(lesson, block))
			: labWithCode(serviceTables, lesson, program, starter),
		file,
		variant,
		parameters,
		levels,
		starter,
	};
}
