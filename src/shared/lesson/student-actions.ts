/** The actions that a student's buttons append to the log. Pure. */
import type { ActionLog } from "./action-log.ts";
import { type BlockProgress, isTaskBlock, type LessonCase, type StepProgress } from "./progress.ts";

/**
 * Issues commands at the task's current time, then advances simulation time by one turn (`turnUs`). With no commands, this is "Let
 * time pass".
 */
export function turnActions({ key: block, clock }: BlockProgress, lines: readonly string[]): ActionLog {
	if (clock === null || clock.isExhausted) return [];
	const commands = lines.map((line) => ({ kind: "command" as const, block, line, offsetUs: clock.elapsedUs }));
	return [...commands, { kind: "advance", block, durationUs: lines.length === 0 ? clock.waitUs : clock.turnUs }];
}

/** Resets the tasks of a step, but not the answers to its questions. */
export function restartActions({ blocks }: StepProgress): ActionLog {
	return [{ kind: "restart", blocks: blocks.flatMap(({ key, block }) => (isTaskBlock(block) ? [key] : [])) }];
}

/** Moves to the next step. The required part of a practice lesson ends on the summary page, which an assigned lesson does not have. */
export function nextActions({ lesson, isAssigned }: LessonCase, { index, isOptional }: StepProgress): ActionLog {
	const nextStep = lesson.steps[index + 1];
	const next = { kind: "next", to: index + 1 } as const;
	if (nextStep === undefined) return [{ kind: "finish" }];
	if (isOptional || !nextStep.isOptional) return [next];
	return isAssigned ? [{ kind: "finish" }, next] : [{ kind: "finish" }];
}
