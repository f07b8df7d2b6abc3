/**
 * Types and accessors for a student's progress, which the lesson engine derives from a lesson, a seed and an action
 * log. Pure.
 *
 * A lesson consists of steps (pages), and a step of blocks (texts, questions, tasks, run buttons). In a task, the
 * student issues commands to a simulation run until a goal is reached. A run point (`RunPoint`) is a run's inputs plus
 * a simulation time.
 */

import type { BlockOf, Lesson, LessonBlock, LessonStep } from "../lesson.ts";
import type { Verdict } from "../questions/verdict.ts";
import type { AnswerInput } from "./action-log.ts";
import type { RunPoint } from "./simulation.ts";

/** A lesson as one student gets it: the engine's fixed inputs. */
export interface LessonCase {
	readonly lesson: Lesson;
	/** The seed for runs that do not specify one. */
	readonly seed: number;
	/**
	 * Part of a graded assignment, as opposed to practice. An assigned lesson contains no answers or solutions, and gives
	 * no feedback.
	 */
	readonly isAssigned: boolean;
}

/** One parameter value that the student tested in a `try` block, and the end of the run with that value. */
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
	/** If set, a typed line is followed by the time until its answer instead, up to this limit. */
	readonly lineTurnUs: number | undefined;
	/** Simulation time that passes after the answer to a line that ends with `&`. */
	readonly backgroundTurnUs: number | undefined;
	/** Simulation time that passes when the student waits without issuing a command. */
	readonly waitUs: number;
	/** Simulation time that a scripted list of commands, such as the solution, may take to reach the goal. */
	readonly scriptUs: number;
	/** The attempt has reached its limit of time or commands. */
	readonly isExhausted: boolean;
}

/** Why the goal of a task cannot be reached any more in this attempt. */
export type DeadEnd =
	/** The condition of one of the task's `deadEnds` has been true. */
	| { readonly kind: "declared"; readonly text: string }
	/** A part of the goal, such as `crashes == 0`, is false and stays false whatever happens later. */
	| { readonly kind: "failedPart"; readonly part: string }
	/** The attempt has used up its limit of time or commands. */
	| { readonly kind: "exhausted" };

export interface BlockProgress {
	/** Identifies the block in the action log. */
	readonly key: string;
	readonly block: LessonBlock;
	/** `open`: still needs the student's input. `revealed`: the student gave up and was shown the solution. */
	readonly status: "open" | "done" | "skipped" | "revealed";
	/**
	 * The run points before and after the block; for an open task, `after` is the attempt's current state. Null if there
	 * is no run.
	 */
	readonly before: RunPoint | null;
	readonly after: RunPoint | null;
	/** The accepted answer; while the block is open, the last attempt. */
	readonly answer: AnswerInput | null;
	/** The result of checking `answer` or a task. Null if the lesson cannot check it. */
	readonly verdict: Verdict | null;
	readonly trials: readonly Trial[];
	readonly clock: TaskClock | null;
	/** Set while a task is open and cannot succeed any more. It informs the student, and never affects a verdict. */
	readonly deadEnd: DeadEnd | null;
	/** The end of the second run, which a `compare` block displays beside the main one. */
	readonly compared: RunPoint | null;
	/** The end of the run that a `walkthrough` block looks back at. */
	readonly walked: RunPoint | null;
	/**
	 * Why an answer may not be gradable as given.
	 * - `runChanged`: the student changed the run after answering this question about it.
	 * - `runMissing`: the answer was imported from the legacy progress format, and its run could not be recovered.
	 */
	readonly warning: "runChanged" | "runMissing" | null;
}

export interface StepProgress extends Omit<LessonStep, "blocks"> {
	/** Index into the steps of the lesson file; -1 for the question from an earlier lesson. */
	readonly index: number;
	/** The run point at the start of the step. */
	readonly before: RunPoint | null;
	readonly blocks: readonly BlockProgress[];
	/**
	 * The lines that the student types when no task of the step is left. They have the turns of the latest task, which is
	 * their `block`, and no goal. The step's texts refer to the run before them, and the next step continues after them.
	 */
	readonly typing?: BlockProgress;
}

/** The steps that the student has reached. */
export type LessonProgress = readonly StepProgress[];

/** Whether the block starts or advances a run as scripted by the lesson. */
export const isRunBlock = (block: LessonBlock | undefined): block is BlockOf<"run" | "continue" | "compare"> =>
	block?.kind === "run" || block?.kind === "continue" || block?.kind === "compare";

/**
 * Whether the block is an interactive exercise on a run. These have hints, and are reset when their step is restarted.
 */
export const isTaskBlock = (block: LessonBlock | undefined): block is BlockOf<"wait" | "task" | "try" | "select"> =>
	block?.kind === "wait" || block?.kind === "task" || block?.kind === "try" || block?.kind === "select";

/** The step's first block that still needs the student's input. */
export const findOpenBlock = ({ blocks }: StepProgress): BlockProgress | undefined =>
	blocks.find(({ status }) => status === "open");

/**
 * The reached step with this index, or else the nearest one: a log begins at -1, and a finished one of format 1 can end
 * past the last step.
 */
export const stepAt = (progress: LessonProgress, index: number): StepProgress =>
	(progress.find((step) => step.index >= index) ?? progress.at(-1)) as StepProgress;

/** The run point at time 0 of the run that a block starts. */
export function initialRunPoint({ lesson, seed }: LessonCase, block: BlockOf<"run" | "try" | "compare">): RunPoint {
	const { lab, variant, parameters, commands } = block;
	const labText = lesson.labs !== undefined && Object.hasOwn(lesson.labs, lab) ? lesson.labs[lab] : undefined;
	return {
		setup: { lab, variant, parameters, commands, ...(labText === undefined ? {} : { labText }) },
		seed: block.seed ?? seed,
		commands: [],
		atUs: 0,
	};
}
