/**
 * Derives the display data for one lesson step: which simulation state to draw, and the values to insert into its
 * texts. A step is a list of blocks (texts, questions, tasks, run buttons). A run point (`RunPoint`) identifies a
 * simulation state by lab setup, seed, commands and time. Pure.
 */

import { isDesign, type ProgramBlock } from "../../../../teaching/lesson/exercise.ts";
import type { Lesson, Remark } from "../../../../teaching/lesson/lesson.ts";
import {
	type BlockProgress,
	findOpenBlock,
	initialRunPoint,
	isRunBlock,
	isTaskBlock,
	type LessonCase,
	type LessonProgress,
	type StepProgress,
} from "../../../../teaching/lesson/progress/progress.ts";
import { findRemarks } from "../../../../teaching/lesson/progress/remarks.ts";
import {
	isSameState,
	type RunPoint,
	type RunValues,
	type Simulated,
	valueFormatter,
	valuesAt,
} from "../../../../teaching/lesson/progress/simulation.ts";
import { expectedNumber } from "../../../../teaching/lesson/questions/number.ts";
import { replacesDrawing } from "../../../../teaching/lesson/questions/question-kinds.ts";
import { expressionsInLesson } from "../../../../teaching/lesson/text/expressions.ts";
import { fillPlaceholders } from "../../../../teaching/lesson/text/lesson-text.ts";
import type { TypedNumber } from "../../../../teaching/lesson/text/typed-number.ts";
import { findAnnouncedRun } from "./announced-run.ts";
import { queryTrialPlot, type TrialPlot } from "./trial-plot.ts";

export interface StepValues {
	/** The values of the lesson's expressions before each visible block, and after the last. */
	readonly byBlockIndex: readonly RunValues[];
	/**
	 * For `try` blocks, in which the student tests parameter values: the result text for each tested value, by block key.
	 */
	readonly trials: ReadonlyMap<string, readonly string[]>;
	/** Of the last visible `try` block, if it has one. */
	readonly plot: TrialPlot | null;
	/** The correct answers to number questions, by block key. */
	readonly expected: ReadonlyMap<string, Pick<TypedNumber, "value" | "unit"> | null>;
	/** The remarks that apply to the latest attempt at the open block. */
	readonly remarks: readonly Remark[];
}

/**
 * Index of the first block that still needs the student's input, or the number of blocks if none does.
 */
export function openBlockIndex({ blocks }: StepProgress): number {
	const index = blocks.findIndex(({ status }) => status === "open");
	return index < 0 ? blocks.length : index;
}

/**
 * Blocks after the open one are hidden, except for answered questions: an edition may add a question before them. After
 * a restarted task, they would reveal its solution.
 */
export function isBlockVisible(step: StepProgress, index: number): boolean {
	const { status, answer } = step.blocks[index] as BlockProgress;
	const isAnswered = status === "done" && answer !== null;
	return index <= openBlockIndex(step) || (isAnswered && !isTaskBlock(findOpenBlock(step)?.block));
}

/** The step's `program` block, once the questions before it are answered. */
export function visibleProgram(step: StepProgress): ProgramBlock | undefined {
	return step.blocks
		.slice(0, openBlockIndex(step) + 1)
		.map(({ block }) => block)
		.find((block) => block.kind === "program");
}

/** The step's question that takes the drawing's place, once the questions before it are answered. */
export const visibleStageQuestion = (step: StepProgress): BlockProgress | undefined =>
	step.blocks.find(({ block }, index) => replacesDrawing(block) && isBlockVisible(step, index));

export function showsDesign(step: StepProgress): boolean {
	const block = visibleProgram(step);
	return block !== undefined && isDesign(block);
}

/**
 * The run point just before a block, which its text refers to. For the index past the last block, the point after that
 * block.
 */
function runPointBefore({ before, blocks }: StepProgress, blockIndex: number): RunPoint | null {
	return blocks[blockIndex]?.before ?? blocks[blockIndex - 1]?.after ?? before;
}

/**
 * The run point to draw. A completed step that ends by advancing the run is drawn as it was before that, which is the
 * state that its texts describe. The lesson's last step is drawn after it. A step that only announces a new run shows
 * the start of that run.
 */
export function displayedRunPoint(lessonCase: LessonCase, step: StepProgress): RunPoint | null {
	// The workbench has runs of its own, and a history needs none.
	if (visibleProgram(step) !== undefined || visibleStageQuestion(step) !== undefined) return null;
	const announced = findAnnouncedRun(lessonCase.lesson, step.index);
	if (announced !== undefined) return initialRunPoint(lessonCase, announced.run);
	const lastBlock = step.blocks.at(-1);
	const endsWithRun = isRunBlock(lastBlock?.block) && step.index < lessonCase.lesson.steps.length - 1;
	const openBlock = findOpenBlock(step);
	if (step.typing !== undefined) return step.typing.after;
	const point =
		openBlock !== undefined ? openBlock.after : runPointBefore(step, step.blocks.length - Number(endsWithRun));
	if (point !== null) return point;
	// No run has started yet, so draw the step's upcoming run at time 0.
	const upcomingRunBlock = step.blocks
		.map(({ block }) => block)
		.find((block) => block.kind === "run" || block.kind === "try");
	return upcomingRunBlock === undefined ? null : initialRunPoint(lessonCase, upcomingRunBlock);
}

/**
 * The `compare` block whose second run is drawn beside the main run: that of the previous step, or of the lesson's last
 * step. A comparison ends when a task opens or the main run changes.
 */
export function visibleComparison(
	state: LessonCase & { readonly progress: LessonProgress; readonly step: StepProgress },
): BlockProgress | undefined {
	const { lesson, progress, step } = state;
	const displayed = displayedRunPoint(state, step);
	if (displayed === null || isTaskBlock(findOpenBlock(step)?.block)) return undefined;
	return progress
		.filter(({ index }) => index === step.index - 1 || (index === step.index && index === lesson.steps.length - 1))
		.flatMap(({ blocks }) => blocks)
		.findLast(({ compared, before }) => compared !== null && before !== null && isSameState(before, displayed));
}

/** Texts that follow the open block, such as the reason for a dead end, refer to the attempt as it stands. */
function pointOfValues(step: StepProgress, blockIndex: number): RunPoint | null {
	const previous = step.blocks[blockIndex - 1];
	return previous?.status === "open" ? previous.after : runPointBefore(step, blockIndex);
}

/** Queries the simulator for every value that the step's visible blocks display. */
export function* queryStepValues(lesson: Lesson, step: StepProgress): Simulated<StepValues> {
	const expressions = expressionsInLesson(lesson);
	const lastVisibleIndex = step.blocks.findLastIndex((_, index) => isBlockVisible(step, index));
	const visibleBlocks = step.blocks.slice(0, lastVisibleIndex + 1).filter(({ block }) => !isRunBlock(block));
	const byBlockIndex: RunValues[] = [];
	for (let blockIndex = 0; blockIndex <= visibleBlocks.length; blockIndex++)
		byBlockIndex.push(yield* valuesAt(pointOfValues(step, blockIndex), expressions));
	const trialTexts = new Map<string, readonly string[]>();
	const expected = new Map<string, Pick<TypedNumber, "value" | "unit"> | null>();
	for (const { key, block, before, trials } of visibleBlocks) {
		if (block.kind === "number" && block.answer !== "") expected.set(key, yield* expectedNumber(block, before));
		if (block.kind !== "try") continue;
		const texts: string[] = [];
		// `shows` is the author's template for a trial's result, such as `{errors} errors`.
		for (const { point } of trials)
			texts.push(fillPlaceholders(block.shows, valueFormatter(yield* valuesAt(point, expressions), "–"), lesson));
		trialTexts.set(key, texts);
	}
	const lastTry = visibleBlocks.findLast(({ block }) => block.kind === "try");
	const plot = lastTry === undefined ? null : yield* queryTrialPlot(lastTry);
	const openBlock = findOpenBlock(step);
	const remarks = openBlock === undefined ? [] : yield* findRemarks(openBlock);
	return { byBlockIndex, trials: trialTexts, plot, expected, remarks };
}

/** Replaces each `{expression}` placeholder with its value. */
export const interpolateValues = (markdown: string, values: RunValues | undefined, lesson: Lesson): string =>
	fillPlaceholders(markdown, valueFormatter(values), lesson);
