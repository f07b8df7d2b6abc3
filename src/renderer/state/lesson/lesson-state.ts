/** The state of the lesson page, and selectors on it. The rules of a lesson are in the engine. Pure. */
import type { AnswerInput } from "../../../shared/lesson/action-log.ts";
import type { LessonWork } from "../../../shared/lesson/lesson-work.ts";
import { type BlockProgress, findOpenBlock, isRunBlock, type LessonCase, type LessonProgress, type StepProgress } from "../../../shared/lesson/progress.ts";
import { shuffledItems } from "../../../shared/lesson/shuffle.ts";
import { readTypedNumber } from "../../../shared/lesson/typed-number.ts";
import type { LessonRun } from "./lesson-run.ts";
import { openBlockIndex, type StepValues } from "./step-view.ts";

export const paces = ["slow", "normal", "fast"] as const;
export type Pace = (typeof paces)[number];

export interface LessonState extends LessonCase {
	/** Updated as soon as the log changes; includes drafts. */
	readonly work: LessonWork;
	/** Updated only after the animation ends, so that the text does not reveal a result early. */
	readonly progress: LessonProgress;
	/** The displayed step, which is local to this tab. */
	readonly step: StepProgress;
	readonly isOnSummary: boolean;
	readonly values: StepValues;
	/** Why the latest actions are not stored yet. */
	readonly saveError: Error | null;
	readonly run: LessonRun | null;
	readonly compared: LessonRun | null;
	/** `saving` has no busy indicator; it becomes `starting`, which has one, if the operation takes longer. */
	readonly activity: "idle" | "saving" | "starting" | "running";
	readonly shownHintCount: number;
	/** "Show me" is offered. */
	readonly canShowSolution: boolean;
	readonly pace: Pace;
	/** The page that the projector shows. Null outside of the class view. */
	readonly classPage: "text" | "drawing" | null;
	/** Ids of the questions that are in their second vote. */
	readonly discussed: ReadonlySet<string>;
}

const noInput: AnswerInput = { chosen: [], text: "" };

export const shuffleSalt = ({ lesson, seed }: LessonCase, key: string): string => `${seed} ${lesson.id} ${key}`;

/** The input to display for a question: the submitted answer, the draft or the last attempt. */
export function currentInput(state: LessonState, { key, block, status, answer }: BlockProgress): AnswerInput {
	const work = state.work.blocks.get(key);
	// Ticking a criterion of a `write` block is a new attempt, and must show without waiting for the engine.
	const submitted = block.kind === "write" ? (work?.attempts.at(-1) ?? answer) : answer;
	const input = (status === "done" ? submitted : (work?.draft ?? work?.attempts.at(-1))) ?? noInput;
	if (block.kind !== "order" || input.chosen.length === block.items.length) return input;
	// An assignment file has its items shuffled already, and a second shuffle could restore the correct order.
	return { text: "", chosen: state.isAssigned ? [...block.items.keys()] : shuffledItems(block.items, shuffleSalt(state, key)) };
}

/** The input was rejected, and has not been edited since. */
export function isRejected(state: LessonState, progress: BlockProgress): boolean {
	const { status, verdict, answer } = progress;
	const { text, chosen } = currentInput(state, progress);
	return status === "open" && verdict !== null && answer?.text === text && answer.chosen.join() === chosen.join();
}

function canSubmit(state: LessonState, progress: BlockProgress): boolean {
	const { block } = progress;
	const { text, chosen } = currentInput(state, progress);
	if (block.kind === "number" || block.kind === "try") return !("problem" in readTypedNumber(text, block.unit));
	return block.kind === "write" || block.kind === "select" ? text.trim() !== "" : chosen.length > 0;
}

export type MainAction =
	/** A prediction is submitted by starting the run that answers it. */
	| { readonly kind: "run"; readonly target: BlockProgress; readonly prediction: BlockProgress | null }
	| { readonly kind: "submit" | "incomplete" | "rejected"; readonly target: BlockProgress }
	| { readonly kind: "next" };

/** What the step's main button does. */
export function mainAction(state: LessonState): MainAction {
	const [target, following] = state.step.blocks.slice(openBlockIndex(state.step));
	if (target === undefined) return { kind: "next" };
	const { block } = target;
	if (isRunBlock(block)) return { kind: "run", target, prediction: null };
	if (!canSubmit(state, target) || (block.kind === "select" && !state.isAssigned)) return { kind: "incomplete", target };
	if (isRejected(state, target)) return { kind: "rejected", target };
	return block.kind === "predict" && following !== undefined && isRunBlock(following.block)
		? { kind: "run", target: following, prediction: target }
		: { kind: "submit", target };
}

/** Whether the furthest step has an unanswered prediction, whose result the full workspace would reveal. */
export const isPredictionOpen = ({ progress }: LessonState): boolean => findOpenBlock(progress.at(-1) as StepProgress)?.block.kind === "predict";

/** Playback controls are disabled while the displayed step asks for a prediction. */
export const isPlaybackLocked = ({ step }: LessonState): boolean => findOpenBlock(step)?.block.kind === "predict";

/** Whether the open task accepts commands. */
export const canIssueCommands = ({ step }: LessonState): boolean => findOpenBlock(step)?.clock?.isExhausted === false;

/** Whether the lesson is complete and its last step is displayed with no open block. */
export const isAtEnd = ({ lesson, work, step }: LessonState): boolean =>
	work.isDone && step.index === lesson.steps.length - 1 && findOpenBlock(step) === undefined;
