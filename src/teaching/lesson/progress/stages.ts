/**
 * The stages of a project: the `program` blocks of a lesson that have the same file of the same lab. Each has its own
 * code and its own mark, but starts from the student's code of the stage before it. Pure.
 */
import { languageOf, type ProgramLanguage } from "../../../shared/program/language.ts";
import {
	chosenLanguage,
	isDesign,
	labTextOf,
	languageBlocks,
	type ProgramBlock,
	programBlocksOf,
} from "../exercise.ts";
import type { Lesson } from "../lesson.ts";
import type { BlockWork, LessonWork } from "./lesson-work.ts";

type Steps = Pick<Lesson, "steps" | "labs">;

/** In the lesson's order, with `block` among them. @param block in any of its languages */
export function stagesOf(lesson: Steps, block: ProgramBlock): readonly ProgramBlock[] {
	// Each block has its own id for the lab of its second language, and an assignment may keep only that language.
	const isSameProgram = (other: ProgramBlock): boolean =>
		other.file === block.file && labTextOf(lesson, other) === labTextOf(lesson, block);
	const isStage = (other: ProgramBlock): boolean => !isDesign(block) && languageBlocks(other).some(isSameProgram);
	return programBlocksOf(lesson.steps).filter((other) => other.id === block.id || isStage(other));
}

/** This stage and the earlier ones, the latest first. */
function stagesUpTo(lesson: Steps, block: ProgramBlock): readonly ProgramBlock[] {
	const stages = stagesOf(lesson, block);
	return stages.slice(0, stages.findIndex(({ id }) => id === block.id) + 1).reverse();
}

/** Whether the student has written code or chosen a language. */
export const isTouched = (work: BlockWork | undefined): boolean =>
	work !== undefined && (work.language != null || Object.values(work.codeVersions).some(({ length }) => length > 0));

/** The language that the editor shows. An untouched stage continues in that of the stage before it. */
export function editorLanguage(lesson: Steps, block: ProgramBlock, { blocks }: LessonWork): ProgramLanguage {
	const stage = stagesUpTo(lesson, block).find(({ id }) => isTouched(blocks.get(id)));
	return chosenLanguage(block, stage && blocks.get(stage.id));
}

/**
 * The code that a stage inherits; undefined if it has its own, or if no earlier stage has any.
 * @param block in one language
 */
export function inheritedCode(lesson: Steps, block: ProgramBlock, { blocks }: LessonWork): string | undefined {
	const [own, ...earlier] = stagesUpTo(lesson, block).map(({ id }) =>
		blocks.get(id)?.codeVersions[languageOf(block.file)].at(-1),
	);
	return own === undefined ? earlier.find((code) => code !== undefined) : undefined;
}
