/**
 * Test driver that attempts one task of a lesson. It feeds the lesson engine the same actions that the page's
 * buttons produce.
 */

import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { checkedExpressions, checkStep } from "../../../src/engine/lesson/lesson-walk.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { createPlanCache } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import type { ParsedLesson } from "../../../src/teaching/lesson/parsing/parse-lesson.ts";
import type { LessonAction } from "../../../src/teaching/lesson/progress/action-log.ts";
import { deriveProgress } from "../../../src/teaching/lesson/progress/engine.ts";
import { foldLog } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import { type BlockProgress, type StepProgress, stepAt } from "../../../src/teaching/lesson/progress/progress.ts";
import { defaultLessonSeed } from "../../../src/teaching/lesson/progress/simulation.ts";
import { buildCommandActions } from "../../../src/teaching/lesson/progress/student-actions.ts";
import { readCachedLesson } from "../../support/teaching/cached-lessons.ts";

const simulator = new LessonSimulator(engineContext, createPlanCache());

const resolveLesson = (lesson: string | ParsedLesson): ParsedLesson =>
	typeof lesson === "string" ? readCachedLesson(lesson) : lesson;

/**
 * Lists a lesson's tasks, which are its blocks of kind `wait`, `task`, `try` or `select`. `key` is the block's id;
 * `wait` blocks have no id and are numbered `wait:1`, `wait:2` and so on. `step` is the index of the step that contains
 * the block.
 */
export function listTasks(lesson: string | ParsedLesson): readonly { readonly key: string; readonly step: number }[] {
	let waitCount = 0;
	return resolveLesson(lesson).lesson.steps.flatMap(({ blocks }, step) =>
		blocks.flatMap((block) => {
			if (block.kind === "wait") return [{ key: `wait:${++waitCount}`, step }];
			return block.kind === "task" || block.kind === "try" || block.kind === "select" ? [{ key: block.id, step }] : [];
		}),
	);
}

export interface TaskAttempt {
	/** The id of a built-in lesson, or a test's own lesson. */
	readonly lesson: string | ParsedLesson;
	readonly task: string;
	/**
	 * The student's inputs, in order. The notation depends on the kind of block:
	 * - `wait` or `task`: a command, or the word `wait` for the "Let time pass" button. Commands separated by `;` are
	 *   submitted at the same time, as by a button that issues several commands.
	 * - `try`: a value that the student types. If the block asks for a threshold (it has a `step` attribute), typing the
	 *   threshold is enough, because the lesson engine simulates the adjacent values to confirm it.
	 * - `select`: the selected element, such as `node web-3` or `event 812`.
	 */
	readonly inputs: readonly string[];
	readonly seed?: number;
}

export interface TaskResult {
	readonly isSolved: boolean;
	readonly progress: BlockProgress;
	/** Whether a dead end was reported before one of the inputs. */
	readonly wasStuck: boolean;
	/**
	 * Messages for the lesson's claims and displayed values that are wrong after this solution. Steps are checked until
	 * one starts a new run. Empty if the task is unsolved.
	 */
	readonly findings: readonly string[];
}

/**
 * Applies the inputs to a task. All other tasks of the lesson are completed by revealing their solutions, as the "Show
 * me" button does.
 */
export function attemptTask({ lesson: source, task, inputs, seed = defaultLessonSeed }: TaskAttempt): TaskResult {
	const parsed = resolveLesson(source);
	const { lesson } = parsed;
	const { id } = lesson;
	const watch = checkedExpressions(parsed);
	const taskStep = listTasks(parsed).find(({ key }) => key === task)?.step;
	if (taskStep === undefined) throw new Error(`${id} has no task ${task}`);
	const log: LessonAction[] = [{ kind: "next", to: taskStep }];
	const deriveStep = (index: number): StepProgress =>
		stepAt(simulator.run(deriveProgress({ lesson, seed, isAssigned: false }, foldLog(log)), watch), index);
	const revealSolutions = (blocks: readonly BlockProgress[]): void =>
		void log.push(...blocks.map(({ key }) => ({ kind: "reveal" as const, block: key })));
	const blockIndex = deriveStep(taskStep).blocks.findIndex(({ key }) => key === task);
	const deriveTaskProgress = (): BlockProgress => deriveStep(taskStep).blocks[blockIndex] as BlockProgress;
	revealSolutions(deriveStep(taskStep).blocks.slice(0, blockIndex));
	let wasStuck = false;
	for (const input of inputs) {
		const progress = deriveTaskProgress();
		wasStuck ||= progress.deadEnd !== null;
		/**
		 * Blocks that take commands have `clock` (the attempt's simulation time) and `before` (the state of the run at the
		 * start of the block). For other blocks, the input is submitted as an answer.
		 */
		if (progress.clock === null || progress.before === null) {
			log.push({ kind: "answer", block: task, chosen: [], text: input });
			continue;
		}
		const commandLines = input === "wait" ? [] : input.split(/;\s*/);
		for (const line of commandLines) {
			const { ok, text } = simulator.answer({ query: { kind: "validate", setup: progress.before.setup, line }, watch });
			if (!ok) throw new Error(text);
		}
		log.push(...buildCommandActions(progress, commandLines));
	}
	const progress = deriveTaskProgress();
	const isSolved = progress.status === "done";
	const findings: string[] = [];
	for (let index = taskStep; isSolved && index < lesson.steps.length; index++) {
		log.push({ kind: "next", to: index });
		revealSolutions(deriveStep(index).blocks);
		findings.push(
			...simulator
				.run(checkStep(parsed, deriveStep(index)), watch)
				.map(({ line, message }) => `${id}:${line}: ${message}`),
		);
		if (lesson.steps[index]?.blocks.at(-1)?.kind === "run") break;
	}
	return { isSolved, progress, wasStuck, findings };
}
