/** Attempts one task of a built-in lesson through the engine, with the same actions as the page's buttons. */
import { createPlanCache, readLesson } from "../../src/main/run/lesson-catalog.ts";
import { LessonSimulator } from "../../src/main/run/lesson-simulator.ts";
import { checkedExpressions, checkStep } from "../../src/main/run/lesson-walk.ts";
import type { LessonAction } from "../../src/shared/lesson/action-log.ts";
import { deriveProgress } from "../../src/shared/lesson/engine.ts";
import { foldLog } from "../../src/shared/lesson/lesson-work.ts";
import type { ParsedLesson } from "../../src/shared/lesson/parse-lesson.ts";
import { type BlockProgress, type StepProgress, stepAt } from "../../src/shared/lesson/progress.ts";
import { defaultLessonSeed } from "../../src/shared/lesson/simulation.ts";
import { buildCommandActions } from "../../src/shared/lesson/student-actions.ts";

const simulator = new LessonSimulator(createPlanCache());
const lessons = new Map<string, ParsedLesson>();

function parsedLesson(id: string): ParsedLesson {
	const parsed = lessons.get(id) ?? readLesson(id);
	lessons.set(id, parsed);
	return parsed;
}

/** The wait, task, try and select blocks of a lesson. A key is the block's id, or `wait:1`, `wait:2`, ... */
export function listTasks(lesson: string): readonly { readonly key: string; readonly step: number }[] {
	let waitCount = 0;
	return parsedLesson(lesson).lesson.steps.flatMap(({ blocks }, step) =>
		blocks.flatMap((block) => {
			if (block.kind === "wait") return [{ key: `wait:${++waitCount}`, step }];
			return block.kind === "task" || block.kind === "try" || block.kind === "select" ? [{ key: block.id, step }] : [];
		}),
	);
}

export interface TaskAttempt {
	readonly lesson: string;
	readonly task: string;
	/**
	 * One entry per click: a command, several joined by `;` for a button that gives them together, or `wait` for "Let time pass".
	 * For a try, the typed values; with `step`, the limit alone solves it, because the engine tests the neighbours itself.
	 * For a select, selections such as `node web-3` or `event 812`.
	 */
	readonly inputs: readonly string[];
	readonly seed?: number;
}

export interface TaskResult {
	readonly isSolved: boolean;
	readonly progress: BlockProgress;
	/** If solved: claims and values that are wrong afterwards, up to the next new run. */
	readonly findings: readonly string[];
}

/** All other tasks of the lesson are solved by "Show me". */
export function attemptTask({ lesson: id, task, inputs, seed = defaultLessonSeed }: TaskAttempt): TaskResult {
	const parsed = parsedLesson(id);
	const { lesson } = parsed;
	const watch = checkedExpressions(parsed);
	const taskStep = listTasks(id).find(({ key }) => key === task)?.step;
	if (taskStep === undefined) throw new Error(`${id} has no task ${task}`);
	const log: LessonAction[] = [{ kind: "next", to: taskStep }];
	const deriveStep = (index: number): StepProgress => stepAt(simulator.run(deriveProgress({ lesson, seed, isAssigned: false }, foldLog(log)), watch), index);
	const reveal = (blocks: readonly BlockProgress[]): void => void log.push(...blocks.map(({ key }) => ({ kind: "reveal" as const, block: key })));
	const position = deriveStep(taskStep).blocks.findIndex(({ key }) => key === task);
	const taskProgress = (): BlockProgress => deriveStep(taskStep).blocks[position] as BlockProgress;
	reveal(deriveStep(taskStep).blocks.slice(0, position));
	for (const input of inputs) {
		const progress = taskProgress();
		if (progress.clock === null || progress.before === null) {
			log.push({ kind: "answer", block: task, chosen: [], text: input });
			continue;
		}
		const lines = input === "wait" ? [] : input.split(/;\s*/);
		for (const line of lines) {
			const { ok, text } = simulator.answer({ query: { kind: "validate", setup: progress.before.setup, line }, watch });
			if (!ok) throw new Error(text);
		}
		log.push(...buildCommandActions(progress, lines));
	}
	const progress = taskProgress();
	const isSolved = progress.status === "done";
	const findings: string[] = [];
	for (let index = taskStep; isSolved && index < lesson.steps.length; index++) {
		log.push({ kind: "next", to: index });
		reveal(deriveStep(index).blocks);
		findings.push(...simulator.run(checkStep(parsed, deriveStep(index)), watch).map(({ line, message }) => `${id}:${line}: ${message}`));
		if (lesson.steps[index]?.blocks.at(-1)?.kind === "run") break;
	}
	return { isSolved, progress, findings };
}
