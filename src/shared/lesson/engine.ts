/**
 * The lesson engine: derives a student's progress from a lesson, a seed and an action log. Each block gets a status and a run point
 * (`RunPoint`: a run's inputs and a simulation time). The page, `quorate lessons`, `assignment work` and marking all use the engine.
 * Independent of UI, storage and wall clock.
 *
 * "Format 1" is the legacy progress format, which stored a snapshot of the answers instead of an action log. Pure.
 */
import type { AnswerInput, RecoveredRun } from "./action-log.ts";
import type { BlockOf, Lesson, LessonBlock, LessonStep } from "./lesson.ts";
import { type BlockWork, emptyBlockWork, type LessonWork } from "./lesson-work.ts";
import { checkAnswer, isRight, type Verdict } from "./marking.ts";
import { type BlockProgress, initialRunPoint, type LessonCase, type LessonProgress, type StepProgress, type Trial } from "./progress.ts";
import { format1Order } from "./shuffle.ts";
import { type RunPoint, type Simulated, withCommand } from "./simulation.ts";
import { replayTask, runUntil, scriptMoves, tryInput, tryValue } from "./tasks.ts";

type IndexedStep = LessonStep & { readonly index: number };
type BlockOutcome = Partial<BlockProgress>;
type Question = BlockOf<"predict" | "choice" | "number" | "order" | "write" | "select">;

/** The lesson's steps, preceded by the review question from an earlier lesson, if there is one. */
function indexSteps({ earlier, steps }: Lesson): readonly IndexedStep[] {
	const ownSteps = steps.map((step, index) => ({ ...step, index }));
	if (earlier === null) return ownSteps;
	return [{ index: -1, heading: earlier.title, isOptional: false, blocks: [{ ...earlier.question, id: `earlier-${earlier.question.id}` }] }, ...ownSteps];
}

export function* deriveProgress(lessonCase: LessonCase, work: LessonWork): Simulated<LessonProgress> {
	const deriver = new ProgressDeriver(lessonCase, work);
	const progress: StepProgress[] = [];
	for (const step of indexSteps(lessonCase.lesson)) {
		progress.push(yield* deriver.deriveStep(step));
		if (step.index >= work.reached) break;
	}
	return progress;
}

const statusFromClosure = ({ closedBy }: BlockWork): BlockProgress["status"] => (closedBy === "skip" ? "skipped" : closedBy === "reveal" ? "revealed" : "open");

function* rebuildRunPoint({ setup }: RunPoint, { seed, commands, atUs }: RecoveredRun): Simulated<RunPoint> {
	let point: RunPoint = { setup, seed, commands: [], atUs: 0 };
	for (const command of commands) point = yield* withCommand(point, command.line, command.atUs);
	return { ...point, atUs };
}

/** Visits the blocks in order, passing the run point from each block to the next. */
class ProgressDeriver {
	readonly #case: LessonCase;
	readonly #work: LessonWork;
	readonly #countByKind = new Map<string, number>();
	#stepIndex = 0;
	#runPoint: RunPoint | null = null;
	/** Log position of the student's last change to the current run. */
	#runRevision = 0;
	/** The current run depends on commands that format 1 stored only in session files. */
	#hasUnloggedCommands = false;

	constructor(lessonCase: LessonCase, work: LessonWork) {
		this.#case = lessonCase;
		this.#work = work;
	}

	get #isPastStep(): boolean {
		return this.#stepIndex < this.#work.reached;
	}

	*deriveStep(step: IndexedStep): Simulated<StepProgress> {
		this.#stepIndex = step.index;
		const pointBeforeStep = this.#runPoint;
		const blocks: BlockProgress[] = [];
		for (const block of step.blocks) {
			const key = this.#assignKey(block);
			const work = this.#work.blocks.get(key) ?? emptyBlockWork;
			const before = this.#runPoint;
			const isUnreached = !this.#isPastStep && work === emptyBlockWork && blocks.some(({ status }) => status === "open");
			const outcome = isUnreached ? {} : yield* this.#deriveBlock(block, key, work);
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
				compared: null,
				warning: null,
				...outcome,
			});
		}
		return { ...step, before: pointBeforeStep, blocks };
	}

	/** The block's key in the action log: its id, or its kind and ordinal. Keys survive edits to the lesson's texts. */
	#assignKey(block: LessonBlock): string {
		if ("id" in block) return block.id;
		const ordinal = (this.#countByKind.get(block.kind) ?? 0) + 1;
		this.#countByKind.set(block.kind, ordinal);
		return `${block.kind}:${ordinal}`;
	}

	*#deriveBlock(block: LessonBlock, key: string, work: BlockWork): Simulated<BlockOutcome> {
		switch (block.kind) {
			case "text":
			case "note":
			case "show":
			case "result":
				return { status: "done" };
			case "run":
			case "continue":
			case "compare":
				return this.#isPastStep || work.closedBy !== null ? yield* this.#deriveRunBlock(block) : {};
			case "wait":
			case "task":
				return yield* this.#deriveTask(block, key, work);
			case "try":
				return yield* this.#deriveTry(block, work);
			case "predict":
			case "choice":
			case "number":
			case "order":
			case "write":
			case "select":
				return work.restored === null ? yield* this.#deriveQuestion(block, work) : yield* this.#deriveRestoredQuestion(block, work);
		}
	}

	#startRun(point: RunPoint, revision: number): void {
		this.#runPoint = point;
		this.#runRevision = revision;
		this.#hasUnloggedCommands = false;
	}

	*#deriveRunBlock(block: BlockOf<"run" | "continue" | "compare">): Simulated<BlockOutcome> {
		if (block.kind === "compare") {
			const start = initialRunPoint({ ...this.#case, seed: this.#runPoint?.seed ?? this.#case.seed }, block);
			return { status: "done", compared: yield* runUntil(start, block) };
		}
		if (block.kind === "run") this.#startRun(yield* runUntil(initialRunPoint(this.#case, block), block), 0);
		else if (this.#runPoint !== null) {
			let point = this.#runPoint;
			for (const line of block.commands) point = yield* withCommand(point, line);
			this.#runPoint = yield* runUntil(point, block);
		}
		return { status: "done" };
	}

	*#deriveTask(block: BlockOf<"wait" | "task">, key: string, work: BlockWork): Simulated<BlockOutcome> {
		const start = this.#runPoint;
		if (start === null) return { status: "skipped" };
		const isRestored =
			work.moves.length === 0 && (work.restored !== null || (work === emptyBlockWork && block.kind === "wait" && this.#stepIndex < this.#work.restoredSteps));
		if (isRestored && this.#case.isAssigned) {
			this.#hasUnloggedCommands = true;
			if (work.restored === null) return { status: "done" };
			if (work.restored.run !== null) {
				this.#runPoint = yield* rebuildRunPoint(start, work.restored.run);
				return { status: "done", verdict: { isRight: (yield* replayTask(block, this.#runPoint, [])).isReached } };
			}
		}
		const { point, isReached, clock } = yield* replayTask(block, start, work.moves);
		this.#runPoint = point;
		if (!isRestored) this.#runRevision = Math.max(this.#runRevision, work.revision);
		if (isReached) return { status: "done", verdict: { isRight: true }, clock };
		if (isRestored && this.#case.isAssigned) return { status: statusFromClosure(work), clock, warning: "runMissing" };
		const status = isRestored && work.closedBy === null ? "done" : statusFromClosure(work);
		// Later texts describe the solved task, so the run continues from the solution. Assigned lessons contain no solutions.
		if (block.solution.length > 0 && (status !== "open" || this.#isPastStep))
			this.#runPoint = (yield* replayTask(block, start, scriptMoves(key, block.solution, clock))).point;
		return { status, clock, after: status === "open" ? point : this.#runPoint, verdict: work.moves.length > 0 ? { isRight: false } : null };
	}

	*#deriveTry(block: BlockOf<"try">, work: BlockWork): Simulated<BlockOutcome> {
		const lessonCase = { ...this.#case, seed: work.restored?.run?.seed ?? this.#case.seed };
		let trials: readonly Trial[] = [];
		let [answer, verdict]: [AnswerInput | null, Verdict | null] = [null, null];
		const addTrial = (trial: Trial): void => {
			trials = [...trials.filter(({ value }) => value !== trial.value), trial];
		};
		for (answer of work.attempts) {
			const trial = yield* tryInput(lessonCase, block, answer);
			if (!("problem" in trial)) addTrial(trial);
			verdict = "problem" in trial ? trial : { isRight: trial.outcome === "solved" };
			if (isRight(verdict)) break;
		}
		const status = isRight(verdict) || work.restored !== null ? "done" : statusFromClosure(work);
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
		if (nextPoint !== null) this.#startRun(nextPoint, work.revision);
		return { status, answer, verdict, trials, after: status === "open" ? (lastTrialPoint ?? before) : nextPoint };
	}

	*#deriveQuestion(block: Question, work: BlockWork): Simulated<BlockOutcome> {
		// A prediction cannot be changed once its result was seen.
		const answer = work.attempts.at(block.kind === "predict" ? 0 : -1) ?? null;
		if (answer === null) return { status: statusFromClosure(work) };
		if (block.kind === "predict" || block.kind === "write") return { status: "done", answer };
		if (this.#case.isAssigned) {
			const isOutdated = (block.kind === "number" || block.kind === "select") && work.revision < this.#runRevision;
			return { status: "done", answer, warning: isOutdated ? "runChanged" : null };
		}
		let verdict: Verdict | null = null;
		for (const attempt of work.attempts) {
			verdict = yield* checkAnswer(block, attempt, this.#runPoint);
			if (isRight(verdict)) return { status: "done", answer: attempt, verdict };
		}
		return { status: statusFromClosure(work), answer, verdict };
	}

	/** Format 1 accepted wrong answers, and judged each answer at the time stored with it. */
	*#deriveRestoredQuestion(block: Question, { attempts, restored, revision }: BlockWork): Simulated<BlockOutcome> {
		const stored = attempts[0] as AnswerInput;
		const answer = block.kind === "order" && stored.chosen.length === 0 ? { ...stored, chosen: format1Order(block.items.length) } : stored;
		if (!this.#case.isAssigned) {
			const hasVerdict = block.kind !== "predict" && block.kind !== "write" && block.kind !== "select";
			return { status: "done", answer, verdict: hasVerdict ? yield* checkAnswer(block, answer, this.#runPoint) : null };
		}
		if (this.#runPoint !== null && restored?.run != null) {
			const before = yield* rebuildRunPoint(this.#runPoint, restored.run);
			if (this.#hasUnloggedCommands) this.#runPoint = before;
			return { status: "done", answer, before };
		}
		const needsRun = block.kind === "number" || block.kind === "select";
		return { status: "done", answer, warning: needsRun && (this.#hasUnloggedCommands || this.#runRevision > revision) ? "runMissing" : null };
	}
}
