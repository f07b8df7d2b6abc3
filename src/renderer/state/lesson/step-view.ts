/** Everything that the page shows of one step, derived by the engine. Pure. */
import { expressionsInLesson } from "../../../shared/lesson/expressions.ts";
import type { Lesson } from "../../../shared/lesson/lesson.ts";
import { fillValues } from "../../../shared/lesson/lesson-text.ts";
import { expectedNumber } from "../../../shared/lesson/marking.ts";
import { isRunBlock, type LessonCase, openBlockOf, type StepProgress, startOf } from "../../../shared/lesson/progress.ts";
import { type RunPoint, type RunValues, type Simulated, valuesAt } from "../../../shared/lesson/simulation.ts";
import type { TypedNumber } from "../../../shared/lesson/typed-number.ts";

export interface StepValues {
	/** The values before each visible block, and after the last. */
	readonly byPosition: readonly RunValues[];
	/** What each tried value showed, by block key. */
	readonly trials: ReadonlyMap<string, readonly string[]>;
	/** The right answers of number questions, by block key. */
	readonly expected: ReadonlyMap<string, Pick<TypedNumber, "value" | "unit"> | null>;
}

/** Position of the block that waits for the student; the number of blocks if none does. Later blocks are hidden. */
export function openPosition({ blocks }: StepProgress): number {
	const index = blocks.findIndex(({ status }) => status === "open");
	return index < 0 ? blocks.length : index;
}

/** The run that a text at this position refers to. */
export function pointBefore({ before, blocks }: StepProgress, position: number): RunPoint | null {
	return blocks[position]?.before ?? blocks[position - 1]?.after ?? before;
}

/** The run to draw. A completed step shows what its texts describe: the run before its button continued it. */
export function shownPoint(lessonCase: LessonCase, step: StepProgress): RunPoint | null {
	const last = step.blocks.at(-1);
	const isContinued = isRunBlock(last?.block) && step.index < lessonCase.lesson.steps.length - 1;
	const open = openBlockOf(step);
	const point = open !== undefined ? open.after : pointBefore(step, step.blocks.length - Number(isContinued));
	if (point !== null) return point;
	// Before the first run, its cluster is drawn at time 0.
	const upcoming = step.blocks.map(({ block }) => block).find((block) => block.kind === "run" || block.kind === "try");
	return upcoming === undefined ? null : startOf(lessonCase, upcoming);
}

export function* stepValues(lesson: Lesson, step: StepProgress): Simulated<StepValues> {
	const expressions = expressionsInLesson(lesson);
	const visible = step.blocks.slice(0, openPosition(step) + 1).filter(({ block }) => !isRunBlock(block));
	const byPosition: RunValues[] = [];
	for (let position = 0; position <= visible.length; position++) byPosition.push(yield* valuesAt(pointBefore(step, position), expressions));
	const trials = new Map<string, readonly string[]>();
	const expected = new Map<string, Pick<TypedNumber, "value" | "unit"> | null>();
	for (const { key, block, before, trials: tried } of visible) {
		if (block.kind === "number" && block.answer !== "") expected.set(key, yield* expectedNumber(block, before));
		if (block.kind !== "try") continue;
		const texts: string[] = [];
		for (const { point } of tried) texts.push(withValues(block.shows, yield* valuesAt(point, expressions), lesson));
		trials.set(key, texts);
	}
	return { byPosition, trials, expected };
}

export const withValues = (markdown: string, values: RunValues | undefined, lesson: Lesson): string =>
	fillValues(markdown, (expression) => values?.get(expression)?.text || "–", lesson);
