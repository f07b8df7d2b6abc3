/**
 * Builds the actions to append to a student's action log when they issue commands, restart a step or go to the next
 * step. Pure.
 *
 * A lesson consists of steps (pages), and a step of blocks (texts, questions, tasks). In a task, the student issues
 * commands to a paused simulation until a goal is reached.
 */

import { codeStatus, programBlocksOf } from "../exercise.ts";
import type { ActionLog } from "./action-log.ts";
import type { LessonWork } from "./lesson-work.ts";
import {
	type BlockProgress,
	findOpenBlock,
	isTaskBlock,
	type LessonCase,
	type LessonProgress,
	type StepProgress,
} from "./progress.ts";
import { turnAfter } from "./turns.ts";

/**
 * Actions that issue the commands at the task's current simulation time, then advance that time by one turn. With no
 * commands, they only advance it. Empty if the block has no task clock, or its limit of time or commands is used up.
 */
export function buildCommandActions(
	{ key: blockKey, clock }: BlockProgress,
	commandLines: readonly string[],
): ActionLog {
	if (clock === null || clock.isExhausted) return [];
	const commandActions = commandLines.map((commandLine) => ({
		kind: "command" as const,
		block: blockKey,
		line: commandLine,
		offsetUs: clock.elapsedUs,
	}));
	return [...commandActions, ...turnAfter(blockKey, commandLines, clock)];
}

/** Actions that reset the tasks of a step and the lines typed after them, but not the answers to its questions. */
export function buildRestartActions({ blocks, typing }: StepProgress): ActionLog {
	const tasks = blocks.flatMap(({ key, block }) => (isTaskBlock(block) ? [key] : []));
	// The key of the typed lines has no stamp, and an action needs one for all its keys or for none.
	return [tasks, ...(typing === undefined ? [] : [[typing.key]])].map((keys) => ({ kind: "restart", blocks: keys }));
}

/**
 * Actions that leave a step: normally `next`, or `finish` after the lesson's last step.
 *
 * After the last required step, when optional steps follow, the result is `finish` as well. A practice lesson stops
 * there; an assigned (graded) lesson also advances to the first optional step.
 */
export function buildNextStepActions(
	{ lesson, isAssigned }: LessonCase,
	{ index, isOptional }: StepProgress,
): ActionLog {
	const nextStep = lesson.steps[index + 1];
	const goToNextStep = { kind: "next", to: index + 1 } as const;
	if (nextStep === undefined) return [{ kind: "finish" }];
	if (isOptional || !nextStep.isOptional) return [goToNextStep];
	return isAssigned ? [{ kind: "finish" }, goToNextStep] : [{ kind: "finish" }];
}

/**
 * Actions that finish an exercise as soon as its programs pass the student's test, if the last required step has a
 * program and nothing else is open there. The student stays at their step. Otherwise empty.
 */
export function buildPassedExerciseActions(
	{ lesson }: LessonCase,
	work: LessonWork,
	progress: LessonProgress,
): ActionLog {
	const lastIndex = lesson.steps.findLastIndex(({ isOptional }) => !isOptional);
	const lastStep = progress.find(({ index }) => index === lastIndex);
	if (work.isDone || lastStep === undefined || findOpenBlock(lastStep) !== undefined) return [];
	if (!lastStep.blocks.some(({ block }) => block.kind === "program")) return [];
	const isPassed = programBlocksOf(lesson.steps.slice(0, lastIndex + 1)).every(
		(block) => codeStatus(lesson, block, work.blocks.get(block.id)) === "passing",
	);
	// `finish` alone would open the summary after a reload.
	return isPassed ? [{ kind: "finish" }, { kind: "back", to: work.step }] : [];
}
