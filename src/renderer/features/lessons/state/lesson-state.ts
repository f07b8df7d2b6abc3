/**
 * The state of the lesson UI, and selectors on it. The rules of a lesson are in shared/lesson/engine.ts. Pure.
 *
 * A lesson consists of steps (pages), and a step of blocks (texts, questions, tasks, run buttons). The open block is
 * the first one that still needs input. A prediction is a question about a simulation run that the student answers
 * before seeing the run.
 */

import type { ResolvedWork } from "../../../../teaching/lesson/editions/resolve-work.ts";
import { type AnswerInput, isSameAnswer } from "../../../../teaching/lesson/progress/action-log.ts";
import { readNewNumber } from "../../../../teaching/lesson/progress/parameter-value.ts";
import {
	type BlockProgress,
	findOpenBlock,
	isRunBlock,
	type LessonCase,
	type LessonProgress,
	type StepProgress,
} from "../../../../teaching/lesson/progress/progress.ts";
import type { Selected } from "../../../../teaching/lesson/progress/selection.ts";
import { isQuestion, kindOf } from "../../../../teaching/lesson/questions/question-kinds.ts";
import type { LessonRun } from "./lesson-run.ts";
import { openBlockIndex, type StepValues } from "./step-view.ts";
import type { Walk } from "./walk.ts";

/** Playback speeds of animations. */
export const paces = ["slow", "normal", "fast"] as const;
export type Pace = (typeof paces)[number];

/** A click that selected nothing, or an element of a kind that the question does not ask for. */
export type MissedClick =
	| { readonly kind: "nothing" }
	| { readonly kind: "wrongKind"; readonly selected: Selected["kind"]; readonly expected: Selected["kind"] };

/**
 * Extends the lesson's fixed inputs (`LessonCase`): the lesson, the student's seed, and whether it is part of an
 * assignment.
 */
export interface LessonState extends LessonCase {
	/** Shown beside its source in the lesson editor, which keeps the focus and the top bar. */
	readonly isPreview?: boolean;
	/** The student's input per block, including drafts. Updated as soon as the action log changes. */
	readonly work: ResolvedWork;
	/**
	 * The engine's evaluation of `work`. Updated only after an animation ends, so that the text does not reveal a result
	 * early.
	 */
	readonly progress: LessonProgress;
	/** The displayed step, which is local to this tab. */
	readonly step: StepProgress;
	/** The summary that follows the last required step is displayed instead of `step`. */
	readonly isOnSummary: boolean;
	/** Simulation results that the displayed step's texts refer to. */
	readonly values: StepValues;
	/** Why the latest actions are not stored yet. */
	readonly saveError: Error | null;
	readonly run: LessonRun | null;
	/** The second run, which a `compare` block displays beside `run`. */
	readonly compared: LessonRun | null;
	/** The walkthrough that is displayed instead of the step. */
	readonly walk: Walk | null;
	/** `saving` has no busy indicator; it becomes `starting`, which has one, if the operation takes longer. */
	readonly activity: "idle" | "saving" | "starting" | "running";
	/** Why the latest click on the drawing was no answer to the open `select` block. */
	readonly missedClick: MissedClick | null;
	readonly shownHintCount: number;
	/** The student may reveal the open task's solution, because all hints have been shown. */
	readonly canShowSolution: boolean;
	readonly pace: Pace;
	/** The lesson is presented on a projector; see `ClassView`. */
	readonly isClassView: boolean;
	/** Ids of the questions that the class has discussed, and that are therefore in their second round of voting. */
	readonly discussed: ReadonlySet<string>;
}

const emptyInput: AnswerInput = { chosen: [], text: "" };

/** Makes the shuffled order of a question's options stable per student and question. */
export const shuffleSalt = ({ lesson, seed }: LessonCase, blockKey: string): string =>
	`${seed} ${lesson.id} ${blockKey}`;

/** The input to display for a question: the submitted answer, the draft or the last attempt. */
export function currentInput(state: LessonState, { key, block, status, answer }: BlockProgress): AnswerInput {
	const blockWork = state.work.blocks.get(key);
	// In a free-text (`write`) question, ticking a self-assessment criterion logs a new attempt, which must be displayed
	// without waiting for the engine.
	const submitted = block.kind === "write" ? (blockWork?.attempts.at(-1) ?? answer) : answer;
	const input = (status === "done" ? submitted : (blockWork?.draft ?? blockWork?.attempts.at(-1))) ?? emptyInput;
	const student = { isAssigned: state.isAssigned, salt: shuffleSalt(state, key) };
	return (isQuestion(block) ? kindOf(block).completeInput?.(block, input, student) : undefined) ?? input;
}

/** Whether the last attempt was wrong or unreadable, and the input has not been edited since. */
export function isRejected(state: LessonState, blockProgress: BlockProgress): boolean {
	const { status, verdict, answer } = blockProgress;
	if (status !== "open" || verdict === null || answer === null) return false;
	return isSameAnswer(answer, currentInput(state, blockProgress));
}

function canSubmit(state: LessonState, blockProgress: BlockProgress): boolean {
	const { block } = blockProgress;
	const input = currentInput(state, blockProgress);
	if (isQuestion(block)) return kindOf(block).canSubmit(block, input);
	return block.kind === "try" ? !("problem" in readNewNumber(block, input.text)) : input.chosen.length > 0;
}

/**
 * `target` is the block to act on. With `incomplete` (no submittable input) and `rejected` (see `isRejected`), nothing
 * can be submitted.
 */
export type MainAction =
	/** Executes a run block. If `prediction` is set, that question is submitted first. */
	| { readonly kind: "run"; readonly target: BlockProgress; readonly prediction: BlockProgress | null }
	| { readonly kind: "submit" | "incomplete" | "rejected"; readonly target: BlockProgress }
	/** The open task cannot succeed any more. It is skipped if a restart would change nothing. */
	| { readonly kind: "restart" | "skip"; readonly target: BlockProgress }
	/** Starts the open walkthrough. */
	| { readonly kind: "walk"; readonly target: BlockProgress }
	| { readonly kind: "next" };

/** Whether the student has advanced the run in one of the step's tasks. */
const hasMoves = ({ blocks }: StepProgress): boolean => blocks.some(({ clock }) => (clock?.elapsedUs ?? 0) > 0);

/** Determines the step's primary action from its open block. If no block is open, it goes to the next step. */
export function chooseMainAction(state: LessonState): MainAction {
	const [target, nextBlock] = state.step.blocks.slice(openBlockIndex(state.step));
	if (target === undefined) return { kind: "next" };
	const { block } = target;
	if (isRunBlock(block)) return { kind: "run", target, prediction: null };
	if (block.kind === "walkthrough") return { kind: "walk", target };
	if (target.deadEnd !== null) return { kind: hasMoves(state.step) ? "restart" : "skip", target };
	if (!canSubmit(state, target) || (block.kind === "select" && !state.isAssigned))
		return { kind: "incomplete", target };
	if (isRejected(state, target)) return { kind: "rejected", target };
	return block.kind === "predict" && nextBlock !== undefined && isRunBlock(nextBlock.block)
		? { kind: "run", target: nextBlock, prediction: target }
		: { kind: "submit", target };
}

/**
 * Whether the furthest step reached has an unanswered prediction, whose result free exploration of the run would give
 * away.
 */
export const isPredictionOpen = ({ progress }: LessonState): boolean =>
	findOpenBlock(progress.at(-1) as StepProgress)?.block.kind === "predict";

/** Playback controls are disabled while the displayed step asks for a prediction. */
export const isPlaybackLocked = ({ step }: LessonState): boolean => findOpenBlock(step)?.block.kind === "predict";

/** The second run of a comparison while it plays for the first time. The time bar then belongs to that run. */
export const playingComparison = ({ activity, compared }: LessonState): LessonRun | null =>
	activity === "running" ? compared : null;

/** Whether the open block is a task that has not used up its limit of simulation time or commands. */
export const canIssueCommands = ({ step }: LessonState): boolean => findOpenBlock(step)?.clock?.isExhausted === false;

/** Whether the open block may need a link to be selected. An assignment withholds conditions and solutions. */
export function isAboutLinks({ step, isAssigned }: Pick<LessonState, "step" | "isAssigned">): boolean {
	const block = findOpenBlock(step)?.block;
	if (block?.kind === "select") return isAssigned || /\blink\s/.test(block.condition);
	if (block?.kind !== "task" && block?.kind !== "wait") return false;
	return block.solution.length === 0 || block.solution.some((line) => /\b(cut|heal|partition)\b/.test(line));
}

/** Whether the step asks for a number that the student can still enter or, in an assignment, change. */
export const asksForNumber = ({ step, isAssigned }: Pick<LessonState, "step" | "isAssigned">): boolean =>
	step.blocks.some(({ block, status }) => block.kind === "number" && (isAssigned || status === "open"));

/** A check's result could answer a question: in an assignment, in this step, or in the step that a run leads to. */
export const canShowVerdicts = ({ isAssigned, step, activity }: LessonState): boolean =>
	!isAssigned &&
	activity !== "running" &&
	!step.blocks.some(({ block, status }) => status === "open" && "id" in block && block.kind !== "task");

/** Whether the lesson is complete and its last step is displayed with no open block. */
export const isAtEnd = ({ lesson, work, step }: LessonState): boolean =>
	work.isDone && step.index === lesson.steps.length - 1 && findOpenBlock(step) === undefined;

/** At the end of an extra part that was opened directly, the first step to do before the lesson can be finished. */
export function findSkippedStep({ lesson, work, step, isAssigned }: LessonState): number | undefined {
	const isAtLastStep = step.index === lesson.steps.length - 1;
	return work.hasSkippedAhead && isAtLastStep && !isAssigned ? work.missedSteps[0] : undefined;
}

export interface PendingStep {
	readonly step: StepProgress;
	readonly reason: "outdated" | "missed" | "open";
}

/** The steps that need the student again, although they have answered their question or gone past them. */
export function listPendingSteps({ progress, work }: Pick<LessonState, "progress" | "work">): readonly PendingStep[] {
	return progress.flatMap((step): PendingStep | [] => {
		if (step.index < 0) return [];
		// A program is open again whenever it is edited.
		const open = step.blocks.filter(
			({ key, block, status }) => status === "open" && (block.kind !== "program" || !work.blocks.has(key)),
		);
		if (open.some(({ key }) => work.outdated.has(key))) return { step, reason: "outdated" };
		if (work.missedSteps.includes(step.index)) return { step, reason: "missed" };
		return step.index < work.passedStepCount && open.some(({ block }) => "id" in block) ? { step, reason: "open" } : [];
	});
}

/** A run is playing to a known end. The turns of a task are short, and cannot be skipped. */
export const canSkipRun = ({ activity, step }: LessonState): boolean =>
	activity === "running" && findOpenBlock(step)?.clock == null;

/**
 * Whether the student has been further, and may leave this step open. A run button logs the move to the next step
 * before its run starts, which does not count.
 */
export function canPostpone(state: LessonState): boolean {
	const { activity, step, work } = state;
	const isLeaving = activity !== "idle" && work.step !== step.index;
	return step.index < work.reached && !isLeaving && !canSkipRun(state);
}
