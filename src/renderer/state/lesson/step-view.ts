/**
 * Derives the data that the page shows for one step. A point (`RunPoint`) identifies a run state: lab setup, seed, commands and
 * time. Pure.
 */
import { expressionsInLesson } from "../../../shared/lesson/expressions.ts";
import type { Lesson } from "../../../shared/lesson/lesson.ts";
import { fillPlaceholders } from "../../../shared/lesson/lesson-text.ts";
import { expectedNumber } from "../../../shared/lesson/marking.ts";
import { findOpenBlock, initialRunPoint, isRunBlock, type LessonCase, type StepProgress } from "../../../shared/lesson/progress.ts";
import { type RunPoint, type RunValues, type Simulated, valuesAt } from "../../../shared/lesson/simulation.ts";
import type { TypedNumber } from "../../../shared/lesson/typed-number.ts";

export interface StepValues {
	/** The values before each visible block, and after the last. */
	readonly byBlockIndex: readonly RunValues[];
	/** The result text of each tried value, by block key. */
	readonly trials: ReadonlyMap<string, readonly string[]>;
	/** The right answers of number questions, by block key. */
	readonly expected: ReadonlyMap<string, Pick<TypedNumber, "value" | "unit"> | null>;
}

/** Index of the block that waits for the student; the number of blocks if none does. Later blocks are hidden. */
export function openBlockIndex({ blocks }: StepProgress): number {
	const index = blocks.findIndex(({ status }) => status === "open");
	return index < 0 ? blocks.length : index;
}

/** The run state that a text at this block index refers to. */
export function pointBefore({ before, blocks }: StepProgress, blockIndex: number): RunPoint | null {
	return blocks[blockIndex]?.before ?? blocks[blockIndex - 1]?.after ?? before;
}

/** The run state to draw. A completed step shows the state that its texts describe, from before its final run block. */
export function shownPoint(lessonCase: LessonCase, step: StepProgress): RunPoint | null {
	const last = step.blocks.at(-1);
	const endsWithRun = isRunBlock(last?.block) && step.index < lessonCase.lesson.steps.length - 1;
	const open = findOpenBlock(step);
	const point = open !== undefined ? open.after : pointBefore(step, step.blocks.length - Number(endsWithRun));
	if (point !== null) return point;
	// Before the first run, its cluster is drawn at time 0.
	const upcoming = step.blocks.map(({ block }) => block).find((block) => block.kind === "run" || block.kind === "try");
	return upcoming === undefined ? null : initialRunPoint(lessonCase, upcoming);
}

export function* stepValues(lesson: Lesson, step: StepProgress): Simulated<StepValues> {
	const expressions = expressionsInLesson(lesson);
	const visible = step.blocks.slice(0, openBlockIndex(step) + 1).filter(({ block }) => !isRunBlock(block));
	const byBlockIndex: RunValues[] = [];
	for (let blockIndex = 0; blockIndex <= visible.length; blockIndex++) byBlockIndex.push(yield* valuesAt(pointBefore(step, blockIndex), expressions));
	const trials = new Map<string, readonly string[]>();
	const expected = new Map<string, Pick<TypedNumber, "value" | "unit"> | null>();
	for (const { key, block, before, trials: tried } of visible) {
		if (block.kind === "number" && block.answer !== "") expected.set(key, yield* expectedNumber(block, before));
		if (block.kind !== "try") continue;
		const texts: string[] = [];
		for (const { point } of tried) texts.push(interpolateValues(block.shows, yield* valuesAt(point, expressions), lesson));
		trials.set(key, texts);
	}
	return { byBlockIndex, trials, expected };
}

export const interpolateValues = (markdown: string, values: RunValues | undefined, lesson: Lesson): string =>
	fillPlaceholders(markdown, (expression) => values?.get(expression)?.text || "–", lesson);
