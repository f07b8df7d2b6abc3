/**
 * Selects the blocks of a lesson (the elements of its steps) that give points, and strips a lesson of its answers for
 * students. Pure.
 */

import { isOptionalStage } from "../lesson/exercise.ts";
import type { BlockOf, Lesson, LessonBlock, LessonStep } from "../lesson/lesson.ts";
import { withoutRightOptions } from "../lesson/questions/choice.ts";
import { isQuestion, kindOf, questionKindNames } from "../lesson/questions/question-kinds.ts";
import { withCriteriaPoints } from "./key-criteria.ts";

/** Besides questions, tasks and programs give points. `try` asks for a parameter value to run the lab with. */
export const markedKinds = [...questionKindNames, "task", "try", "program"] as const;
export type GradableBlock = BlockOf<(typeof markedKinds)[number]>;

/** Whether the block gives points. */
export const isGradable = (block: LessonBlock): block is GradableBlock =>
	(markedKinds as readonly string[]).includes(block.kind);

/** In the order of the lesson. */
export function questionsOf({ steps }: Pick<Lesson, "steps">): readonly GradableBlock[] {
	return steps.flatMap(({ blocks }) => blocks.filter(isGradable));
}

/** A selected node or link is right or wrong in every run of the lab. */
export const needsOnlyLab = (question: GradableBlock): boolean =>
	question.kind === "select" && /^\s*(node|link)\s/.test(question.condition);

export const findQuestion = (lesson: Pick<Lesson, "steps">, id: string): GradableBlock | undefined =>
	questionsOf(lesson).find((block) => block.id === id);

/** Replaces each block with any number of blocks. */
export const mapBlocks = (
	lesson: Lesson,
	map: (block: LessonBlock) => LessonBlock | readonly LessonBlock[],
): Lesson => ({
	...lesson,
	steps: lesson.steps.map((step) => ({ ...step, blocks: step.blocks.flatMap(map) })),
});

export const mapQuestions = (lesson: Lesson, map: (question: GradableBlock) => GradableBlock | readonly []): Lesson =>
	mapBlocks(lesson, (block) => (isGradable(block) ? map(block) : block));

/** `load-balancer/spare` */
export const qualifiedQuestionId = (lesson: string, question: string): string => `${lesson}/${question}`;

/**
 * Reduces a lesson to the given questions. Text and runs up to the last of them stay, and so do `task` and `try`
 * blocks, because later values depend on them.
 */
export function withQuestions(lesson: Lesson, ids: ReadonlySet<string>): Lesson {
	const isRetained = (block: LessonBlock): boolean =>
		!isGradable(block) || block.kind === "task" || block.kind === "try" || ids.has(block.id);
	const steps = lesson.steps.map((step): LessonStep => ({ ...step, blocks: step.blocks.filter(isRetained) }));
	const lastStepIndex = steps.findLastIndex(({ blocks }) =>
		blocks.some((block) => isGradable(block) && ids.has(block.id)),
	);
	const retainedSteps = steps.slice(0, lastStepIndex + 1).filter(({ blocks }) => blocks.length > 0);
	return { ...lesson, steps: retainedSteps.map((step) => ({ ...step, isOptional: false })) };
}

/** Leaves out the step of each optional stage that is not among the chosen ones. */
export function withOptionalStages(lesson: Lesson, chosenIds: readonly string[]): Lesson {
	const isLeftOut = (block: LessonBlock): boolean => isOptionalStage(block) && !chosenIds.includes(block.id);
	return { ...lesson, steps: lesson.steps.filter(({ blocks }) => !blocks.some(isLeftOut)) };
}

/** Makes every step up to the last question with points required, so that the lesson is not done before it. */
export function requireGradedSteps(lesson: Lesson, points: { readonly [question: string]: number }): Lesson {
	const lastIndex = lesson.steps.findLastIndex(({ blocks }) =>
		blocks.some((block) => isGradable(block) && points[qualifiedQuestionId(lesson.id, block.id)] !== 0),
	);
	const steps = lesson.steps.map((step, index) => (index > lastIndex ? step : { ...step, isOptional: false }));
	return { ...lesson, steps };
}

/** The reason for a dead end may tell the solution. Its condition stays, so that the student learns of the dead end. */
function withoutExplanations(task: BlockOf<"wait" | "task">): LessonBlock {
	const { deadEnds } = task;
	return deadEnds === undefined ? task : { ...task, deadEnds: deadEnds.map((deadEnd) => ({ ...deadEnd, text: "" })) };
}

/** Removes the parts that only practice shows. Marking does not use them, and no file format has them. */
function withoutPracticeParts(block: LessonBlock): LessonBlock {
	const omittedFields = [
		"remarks",
		"hasTimeline",
		"sliderMax",
		"isOptional",
		...(block.kind === "wait" ? ["feedback"] : []),
	];
	const fields = Object.entries(block).filter(([field]) => !omittedFields.includes(field));
	const kept = Object.fromEntries(fields) as LessonBlock;
	if (kept.kind !== "walkthrough") return kept;
	return { ...kept, sentences: kept.sentences.map(({ text, events }) => ({ text, events })) };
}

/** The lesson as the key stores it. */
export function forAnswerKey({ lecture: _, experiment: __, history: ___, ...lesson }: Lesson): Lesson {
	const convert = (block: LessonBlock): LessonBlock => withCriteriaPoints(withoutPracticeParts(block));
	const steps = lesson.steps.map((step) => ({ ...step, blocks: step.blocks.map(convert) }));
	return { ...lesson, steps, earlier: null };
}

/**
 * The lesson as students get it, without answers, feedback and solutions. @param salt seeds the shuffle of
 * items, so that their positions reveal nothing
 */
export function withoutAnswers(fullLesson: Lesson, salt: string): Lesson {
	const { recap: _, ...lesson } = forAnswerKey(fullLesson);
	const strip = (block: LessonBlock): LessonBlock => {
		if (isQuestion(block)) return kindOf(block).withoutAnswer(block, salt);
		switch (block.kind) {
			case "predict":
				return withoutRightOptions(block);
			case "wait":
				return withoutExplanations({ ...block, solution: [] });
			case "task":
				return withoutExplanations({ ...block, solution: [], feedback: "" });
			case "try":
				return { ...block, solution: "", feedback: "" };
			case "program":
				return { ...block, feedback: "" };
			default:
				return block;
		}
	};
	const steps = lesson.steps.map((step) => ({ ...step, blocks: step.blocks.map(strip) }));
	return { ...lesson, steps };
}
