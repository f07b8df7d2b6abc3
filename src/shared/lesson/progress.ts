/** The progress that the lesson engine derives from a lesson, a seed and an action log. Types and accessors only. Pure. */
import type { AnswerInput } from "./action-log.ts";
import type { BlockOf, Lesson, LessonBlock, LessonStep } from "./lesson.ts";
import type { Verdict } from "./marking.ts";
import type { RunPoint } from "./simulation.ts";

export interface LessonCase {
	readonly lesson: Lesson;
	/** The seed for runs that do not specify one. */
	readonly seed: number;
	/** An assigned lesson has no answers or solutions in it, and gives no feedback. */
	readonly isAssigned: boolean;
}

/** One value that the student tested in a `try` block, and the end of its run. */
export interface Trial {
	readonly value: number;
	readonly point: RunPoint;
	/** `notLimit`: the condition is true, but the task asks for the largest or smallest such value. */
	readonly outcome: "failed" | "notLimit" | "solved";
}

/** The simulation time of a task attempt, and the increments by which it advances. */
export interface TaskClock {
	readonly elapsedUs: number;
	/** Simulation time that passes after each command. */
	readonly turnUs: number;
	/** Simulation time that passes when the student presses "Let time pass". */
	readonly waitUs: number;
	/** How long a list of commands may take to reach the goal. */
	readonly scriptUs: number;
	/** The attempt has reached its limit of time or commands. */
	readonly isExhausted: boolean;
}

export interface BlockProgress {
	/** Identifies the block in the action log. */
	readonly key: string;
	readonly block: LessonBlock;
	readonly status: "open" | "done" | "skipped" | "revealed";
	/**
	 * The run points (run and simulation time) before and after the block; for an open task, `after` is the attempt's current state.
	 * Null if there is no run.
	 */
	readonly before: RunPoint | null;
	readonly after: RunPoint | null;
	/** The answer that counts; while the block is open, the last attempt. */
	readonly answer: AnswerInput | null;
	/** The result of checking `answer` or a task. Null if the lesson cannot check it. */
	readonly verdict: Verdict | null;
	readonly trials: readonly Trial[];
	readonly clock: TaskClock | null;
	/** The second run of a `compare` block. */
	readonly compared: RunPoint | null;
	/** `runChanged`: a task was redone after this answer about its run. `runMissing`: format 1 work whose session file is gone. */
	readonly warning: "runChanged" | "runMissing" | null;
}

export interface StepProgress extends Omit<LessonStep, "blocks"> {
	/** Index into the steps of the lesson file; -1 for the question from an earlier lesson. */
	readonly index: number;
	readonly before: RunPoint | null;
	readonly blocks: readonly BlockProgress[];
}

/** The steps that the student has reached. */
export type LessonProgress = readonly StepProgress[];

export const isRunBlock = (block: LessonBlock | undefined): block is BlockOf<"run" | "continue" | "compare"> =>
	block?.kind === "run" || block?.kind === "continue" || block?.kind === "compare";

/** Blocks that "Restart this step" resets. */
export const isTaskBlock = (block: LessonBlock | undefined): block is BlockOf<"wait" | "task" | "try" | "select"> =>
	block?.kind === "wait" || block?.kind === "task" || block?.kind === "try" || block?.kind === "select";

/** The first block that waits for the student. */
export const findOpenBlock = ({ blocks }: StepProgress): BlockProgress | undefined => blocks.find(({ status }) => status === "open");

/** The nearest step that was reached: a log may come from a longer or shorter edition of the lesson. */
export const stepAt = (progress: LessonProgress, index: number): StepProgress =>
	(progress.find((step) => step.index >= index) ?? progress.at(-1)) as StepProgress;

/** The run point at time 0 of the run that a block starts. */
export function initialRunPoint({ lesson, seed }: LessonCase, block: BlockOf<"run" | "try" | "compare">): RunPoint {
	const { lab, variant, parameters, commands } = block;
	const labText = lesson.labs !== undefined && Object.hasOwn(lesson.labs, lab) ? lesson.labs[lab] : undefined;
	return { setup: { lab, variant, parameters, commands, ...(labText === undefined ? {} : { labText }) }, seed: block.seed ?? seed, commands: [], atUs: 0 };
}
