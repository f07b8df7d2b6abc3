/**
 * The lesson engine: derives a student's progress from a lesson, a seed and an action log. The UI, the command line and
 * grading all use it. Independent of UI, storage and wall clock. Pure.
 *
 * - A block is one element of a lesson step: a text, question, task or run button. Each gets a status and a run point.
 * - A run point (`RunPoint`) is a simulation run's inputs plus a simulation time.
 * - A case (`LessonCase`) is the lesson with the student's seed and mode. An assigned lesson is graded later and has no
 *   answers in it.
 * - Work (`LessonWork`, `BlockWork`) is the student's input, reduced from the action log. Moves are the commands and
 *   time advances in a task.
 * - Restored work was imported from format 1, the legacy progress format, which stored a snapshot of the answers
 *   instead of a log.
 */

import { blockKeys, layoutOf } from "../editions/layout.ts";
import type { ResolvedWork } from "../editions/resolve-work.ts";
import { codeStatus } from "../exercise.ts";
import type { BlockOf, Lesson, LessonBlock, LessonStep, Question } from "../lesson.ts";
import { checkAnswer } from "../questions/check-answer.ts";
import { isAboutRun, isMarkedByTeacher, isQuestion } from "../questions/question-kinds.ts";
import { isRight, type Verdict } from "../questions/verdict.ts";
import { format1Order } from "../shuffle.ts";
import type { AnswerInput, RecoveredRun } from "./action-log.ts";
import { findDeadEnd } from "./dead-end.ts";
import { earlierQuestionKey, earlierStepIndex } from "./earlier-question.ts";
import { type BlockWork, emptyBlockWork, type LessonWork } from "./lesson-work.ts";
import {
	type BlockProgress,
	initialRunPoint,
	isRunBlock,
	isTaskBlock,
	type LessonCase,
	type LessonProgress,
	type StepProgress,
	type Trial,
} from "./progress.ts";
import { type RunPoint, type Simulated, withCommand } from "./simulation.ts";
import { conditionAt, replayTask, runUntil, scriptToMoves, solutionAt, tryInput, tryValue } from "./tasks.ts";

type IndexedStep = LessonStep & { readonly index: number };
type Work = LessonWork & Partial<Pick<ResolvedWork, "missedSteps">>;
type BlockOutcome = Partial<BlockProgress>;
type Answerable = Question | BlockOf<"predict">;

/** The lesson's steps, preceded by the review question from an earlier lesson, if there is one. */
function indexSteps({ earlier, steps }: Lesson): readonly IndexedStep[] {
	const ownSteps = steps.map((step, index) => ({ ...step, index }));
	if (earlier === null) return ownSteps;
	return [
		{
			index: earlierStepIndex,
			heading: earlier.title,
			isOptional: false,
			blocks: [{ ...earlier.question, id: earlierQuestionKey(earlier.question) }],
		},
		...ownSteps,
	];
}

/**
 * Evaluates every step up to the furthest one that the student has reached. Yields simulation queries; see
 * simulation.ts.
 */
export function* deriveProgress(lessonCase: LessonCase, work: Work): Simulated<LessonProgress> {
	const deriver = new ProgressDeriver(lessonCase, work);
	const progress: StepProgress[] = [];
	const steps = indexSteps(lessonCase.lesson);
	const keys = blockKeys(steps);
	for (const [position, step] of steps.entries()) {
		progress.push(yield* deriver.deriveStep(step, keys[position] as readonly string[]));
		if (step.index >= work.reached) break;
	}
	return progress;
}

/** The status of a block that the student has not solved. */
const unsolvedStatus = ({ closedBy }: BlockWork): BlockProgress["status"] =>
	closedBy === "skip" ? "skipped" : closedBy === "reveal" ? "revealed" : "open";

/** Builds the run point of a restored answer from the seed, commands and time recovered for it. */
function* rebuildRunPoint({ setup }: RunPoint, { seed, commands, atUs }: RecoveredRun): Simulated<RunPoint> {
	let point: RunPoint = { setup, seed, commands: [], atUs: 0 };
	for (const command of commands) point = yield* withCommand(point, command.line, command.atUs);
	return { ...point, atUs };
}

/** Visits the blocks in order, passing the run point from each block to the next. */
class ProgressDeriver {
	readonly #lessonCase: LessonCase;
	readonly #work: Work;
	#stepIndex = 0;
	#runPoint: RunPoint | null = null;
	/** The end of the second run, if the previous step ended with a comparison. */
	#comparedPoint: RunPoint | null = null;
	/**
	 * Position in the action log of the student's last change to the current run. Earlier answers about the run may be
	 * outdated.
	 */
	#runRevision = 0;
	/** The current run depends on commands that format 1 stored only in session files. */
	#hasUnloggedCommands = false;
	/** The latest task on the current run, if its turns last until a typed line has its answer. */
	#terminalTask: BlockProgress | undefined;

	constructor(lessonCase: LessonCase, work: Work) {
		this.#lessonCase = lessonCase;
		this.#work = work;
	}

	/** Whether the student has already moved beyond the step being derived. */
	get #isPastStep(): boolean {
		return this.#stepIndex < this.#work.reached;
	}

	/** The step lies behind the student, who has not done it. Later steps still need its runs. */
	get #isMissedStep(): boolean {
		return this.#work.missedSteps?.includes(this.#stepIndex) === true;
	}

	*deriveStep(step: IndexedStep, keys: readonly string[]): Simulated<StepProgress> {
		this.#stepIndex = step.index;
		const pointBeforeStep = this.#runPoint;
		const blocks: BlockProgress[] = [];
		for (const [index, block] of step.blocks.entries()) {
			const key = keys[index] as string;
			const blockWork = this.#work.blocks.get(key) ?? emptyBlockWork;
			const before = this.#runPoint;
			const isUnreached =
				!this.#isPastStep && blockWork === emptyBlockWork && blocks.some(({ status }) => status === "open");
			const outcome = isUnreached ? {} : yield* this.#deriveBlock(block, key, blockWork);
			blocks.push({
				key,
				block,
				status: "open",
				before,
				after: this.#runPoint,
				answer: null,
				verdict: null,
				trials: [],
				clock: null,
				deadEnd: null,
				compared: null,
				walked: null,
				warning: null,
				...outcome,
			});
		}
		this.#comparedPoint = blocks.at(-1)?.compared ?? null;
		const typing = yield* this.#deriveTyping(blocks);
		return { ...step, before: pointBeforeStep, blocks, ...(typing && { typing }) };
	}

	/** See `StepProgress.typing`. */
	*#deriveTyping(blocks: readonly BlockProgress[]): Simulated<BlockProgress | undefined> {
		const changingRun = blocks.filter(({ block }) => isRunBlock(block) || isTaskBlock(block));
		const task = changingRun.at(-1) ?? this.#terminalTask;
		this.#terminalTask = task?.clock?.lineTurnUs === undefined ? undefined : task;
		const before = this.#runPoint;
		if (this.#terminalTask === undefined || before === null) return undefined;
		const { block } = this.#terminalTask;
		if ((block.kind !== "wait" && block.kind !== "task") || changingRun.some(({ status }) => status === "open"))
			return undefined;
		// The digest of the heading stays the same when an edition adds steps or tasks.
		const key = `typed:${layoutOf(this.#lessonCase.lesson).steps[this.#stepIndex]?.heading}`;
		const { moves, revision } = this.#work.blocks.get(key) ?? emptyBlockWork;
		const { point, clock } = yield* replayTask({ ...block, condition: null }, before, moves);
		this.#runPoint = point;
		this.#runRevision = Math.max(this.#runRevision, revision);
		return { ...this.#terminalTask, key, status: "done", before, after: point, verdict: null, clock };
	}

	*#deriveBlock(block: LessonBlock, blockKey: string, blockWork: BlockWork): Simulated<BlockOutcome> {
		if (isQuestion(block) || block.kind === "predict")
			return blockWork.restored === null
				? yield* this.#deriveQuestion(block, blockWork)
				: yield* this.#deriveRestoredQuestion(block, blockWork);
		switch (block.kind) {
			case "text":
			case "note":
			case "show":
			case "result":
				return { status: "done" };
			case "run":
			case "continue":
			case "compare": {
				if (!this.#isPastStep && blockWork.closedBy === null) return {};
				const before = this.#runPoint;
				const outcome = yield* this.#deriveRunBlock(block);
				return this.#isMissedStep && blockWork.closedBy === null
					? { ...outcome, status: "open", after: before }
					: outcome;
			}
			case "walkthrough":
				return {
					status: (this.#isPastStep && !this.#isMissedStep) || blockWork.closedBy !== null ? "done" : "open",
					walked: block.isOfComparedRun ? this.#comparedPoint : this.#runPoint,
				};
			case "wait":
			case "task":
				return yield* this.#deriveTask(block, blockKey, blockWork);
			case "try":
				return yield* this.#deriveTry(block, blockWork);
			case "program":
				return this.#deriveProgram(block, blockWork);
		}
	}

	#startRun(point: RunPoint, revision: number): void {
		this.#runPoint = point;
		this.#runRevision = revision;
		this.#hasUnloggedCommands = false;
	}

	*#deriveRunBlock(block: BlockOf<"run" | "continue" | "compare">): Simulated<BlockOutcome> {
		if (block.kind === "compare") {
			const start = initialRunPoint(
				{ ...this.#lessonCase, seed: this.#runPoint?.seed ?? this.#lessonCase.seed },
				block,
			);
			return { status: "done", compared: yield* runUntil(start, block) };
		}
		if (block.kind === "run") this.#startRun(yield* runUntil(initialRunPoint(this.#lessonCase, block), block), 0);
		else if (this.#runPoint !== null) {
			let point = this.#runPoint;
			for (const commandLine of block.commands) point = yield* withCommand(point, commandLine);
			this.#runPoint = yield* runUntil(point, block);
		}
		return { status: "done" };
	}

	/** Replays the student's moves in a task, and continues the lesson from the resulting run point. */
	*#deriveTask(written: BlockOf<"wait" | "task">, blockKey: string, blockWork: BlockWork): Simulated<BlockOutcome> {
		const start = this.#runPoint;
		if (start === null) return { status: "skipped" };
		const block = { ...written, condition: yield* conditionAt(written, start) };
		const isRestoredStep = this.#stepIndex < this.#work.restoredSteps && !this.#isMissedStep;
		const isRestored =
			blockWork.moves.length === 0 &&
			(blockWork.restored !== null || (blockWork === emptyBlockWork && block.kind === "wait" && isRestoredStep));
		if (isRestored && this.#lessonCase.isAssigned) {
			this.#hasUnloggedCommands = true;
			if (blockWork.restored === null) return { status: "done" };
			if (blockWork.restored.run !== null) {
				this.#runPoint = yield* rebuildRunPoint(start, blockWork.restored.run);
				return { status: "done", verdict: { isRight: (yield* replayTask(block, this.#runPoint, [])).isReached } };
			}
		}
		const { point, isReached, clock, turnEnds } = yield* replayTask(block, start, blockWork.moves);
		this.#runPoint = point;
		if (!isRestored) this.#runRevision = Math.max(this.#runRevision, blockWork.revision);
		if (isReached) return { status: "done", verdict: { isRight: true }, clock };
		if (isRestored && this.#lessonCase.isAssigned)
			return { status: unsolvedStatus(blockWork), clock, warning: "runMissing" };
		const status = isRestored && blockWork.closedBy === null ? "done" : unsolvedStatus(blockWork);
		const deadEnd = status === "open" ? yield* findDeadEnd(block, { turnEnds, clock }) : null;
		// Later texts describe the solved task, so the run continues from the solution. Assigned lessons contain no
		// solutions.
		if (block.solution.length > 0 && (status !== "open" || this.#isPastStep)) {
			const moves = scriptToMoves(blockKey, yield* solutionAt(block, start), clock);
			this.#runPoint = (yield* replayTask(block, start, moves)).point;
		}
		return {
			status,
			clock,
			deadEnd,
			after: status === "open" ? point : this.#runPoint,
			verdict: blockWork.moves.length > 0 ? { isRight: false } : null,
		};
	}

	/** Runs each parameter value that the student tested in a `try` block (a trial), up to the first that solves it. */
	*#deriveTry(block: BlockOf<"try">, blockWork: BlockWork): Simulated<BlockOutcome> {
		const lessonCase = { ...this.#lessonCase, seed: blockWork.restored?.run?.seed ?? this.#lessonCase.seed };
		let trials: readonly Trial[] = [];
		let answer: AnswerInput | null = null;
		let verdict: Verdict | null = null;
		const addTrial = (trial: Trial): void => {
			trials = [...trials.filter(({ value }) => value !== trial.value), trial];
		};
		for (answer of blockWork.attempts) {
			const trial = yield* tryInput(lessonCase, block, answer);
			if (!("problem" in trial)) addTrial(trial);
			verdict = "problem" in trial ? trial : { isRight: trial.outcome === "solved" };
			if (isRight(verdict)) break;
		}
		const status = isRight(verdict) || blockWork.restored !== null ? "done" : unsolvedStatus(blockWork);
		const lastTrialPoint = trials.at(-1)?.point ?? null;
		const before = this.#runPoint;
		let nextPoint = lastTrialPoint;
		if (!isRight(verdict) && (status !== "open" || this.#isPastStep)) {
			const solutionTrial = block.solution === "" ? null : yield* tryValue(lessonCase, block, Number(block.solution));
			if (solutionTrial !== null && !("problem" in solutionTrial)) {
				nextPoint = solutionTrial.point;
				if (status !== "open") addTrial(solutionTrial);
			} else nextPoint ??= yield* runUntil(initialRunPoint(lessonCase, block), block);
		}
		if (nextPoint !== null) this.#startRun(nextPoint, blockWork.revision);
		return { status, answer, verdict, trials, after: status === "open" ? (lastTrialPoint ?? before) : nextPoint };
	}

	/**
	 * In practice the code must pass the student's test. In an assignment, any change of the starter code is an answer.
	 */
	#deriveProgram(block: BlockOf<"program">, blockWork: BlockWork): BlockOutcome {
		const { lesson, isAssigned } = this.#lessonCase;
		const status = codeStatus(lesson, block, blockWork);
		return {
			status: (isAssigned ? status !== "unchanged" : status === "passing") ? "done" : unsolvedStatus(blockWork),
		};
	}

	*#deriveQuestion(block: Answerable, blockWork: BlockWork): Simulated<BlockOutcome> {
		// A prediction cannot be changed once its result was seen.
		const answer = blockWork.attempts.at(block.kind === "predict" ? 0 : -1) ?? null;
		if (answer === null) return { status: unsolvedStatus(blockWork) };
		if (block.kind === "predict" || isMarkedByTeacher(block)) return { status: "done", answer };
		if (this.#lessonCase.isAssigned) {
			const isOutdated = isAboutRun(block) && blockWork.revision < this.#runRevision;
			return { status: "done", answer, warning: isOutdated ? "runChanged" : null };
		}
		let verdict: Verdict | null = null;
		for (const attempt of blockWork.attempts) {
			verdict = yield* checkAnswer(block, attempt, this.#runPoint);
			if (isRight(verdict)) return { status: "done", answer: attempt, verdict };
		}
		return { status: unsolvedStatus(blockWork), answer, verdict };
	}

	/** Format 1 let a wrong answer complete a question, and checked each answer at the simulation time stored with it. */
	*#deriveRestoredQuestion(block: Answerable, { attempts, restored, revision }: BlockWork): Simulated<BlockOutcome> {
		const storedAnswer = attempts[0] as AnswerInput;
		const answer =
			block.kind === "order" && storedAnswer.chosen.length === 0
				? { ...storedAnswer, chosen: format1Order(block.items.length) }
				: storedAnswer;
		if (!this.#lessonCase.isAssigned) {
			const hasVerdict = block.kind !== "predict" && block.kind !== "select";
			return { status: "done", answer, verdict: hasVerdict ? yield* checkAnswer(block, answer, this.#runPoint) : null };
		}
		if (this.#runPoint !== null && restored?.run != null) {
			const before = yield* rebuildRunPoint(this.#runPoint, restored.run);
			if (this.#hasUnloggedCommands) this.#runPoint = before;
			return { status: "done", answer, before };
		}
		return {
			status: "done",
			answer,
			warning: isAboutRun(block) && (this.#hasUnloggedCommands || this.#runRevision > revision) ? "runMissing" : null,
		};
	}
}
