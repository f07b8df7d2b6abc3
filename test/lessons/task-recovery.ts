/**
 * Searches for a way to solve a task from the middle of an attempt. It replays moves and reads only whether the goal is
 * reached, so it is independent of the rules that report dead ends.
 */
import { createPlanCache } from "../../src/main/run/lesson-catalog.ts";
import { LessonSimulator } from "../../src/main/run/lesson-simulator.ts";
import { parseDelayedCommand } from "../../src/shared/lesson/delay.ts";
import { conditionParts } from "../../src/shared/lesson/expressions.ts";
import type { BlockOf } from "../../src/shared/lesson/lesson.ts";
import type { Move } from "../../src/shared/lesson/lesson-work.ts";
import type { RunPoint } from "../../src/shared/lesson/simulation.ts";
import { replayTask, scriptToMoves, type TaskAttempt } from "../../src/shared/lesson/tasks.ts";
import type { Inputs } from "./task-cases/task-case.ts";
import { taskCases } from "./task-cases.ts";

const simulator = new LessonSimulator(createPlanCache());
const repairVerbs = new Map([
	["crash", "restart"],
	["pause", "resume"],
]);

export interface OpenAttempt {
	readonly lesson: string;
	readonly key: string;
	/** Including its solution. */
	readonly block: BlockOf<"wait" | "task">;
	readonly start: RunPoint;
	readonly moves: readonly Move[];
}

const replay = ({ block, start }: OpenAttempt, moves: readonly Move[]): TaskAttempt =>
	simulator.run(replayTask(block, start, moves), conditionParts(block.condition));

/** Appends inputs in the notation of the task cases. */
function withInputs(attempt: OpenAttempt, earlierMoves: readonly Move[], inputs: Inputs): readonly Move[] {
	const moves = [...earlierMoves];
	for (const input of inputs) {
		const { elapsedUs, turnUs, waitUs } = replay(attempt, moves).clock;
		const lines = input === "wait" ? [] : input.split(/;\s*/);
		for (const line of lines) moves.push({ kind: "command", block: attempt.key, line, offsetUs: elapsedUs });
		moves.push({ kind: "advance", block: attempt.key, durationUs: lines.length === 0 ? waitUs : turnUs });
	}
	return moves;
}

/** Appends the lesson's own solution, with its delays. */
function withSolution(attempt: OpenAttempt, moves: readonly Move[]): readonly Move[] {
	const { clock } = replay(attempt, moves);
	const script = scriptToMoves(attempt.key, attempt.block.solution, clock).map((move) =>
		move.kind === "command" ? { ...move, offsetUs: move.offsetUs + clock.elapsedUs } : move,
	);
	return [...moves, ...script];
}

/** The input that undoes the attempt's crashes and pauses. */
function repairInputs({ moves }: OpenAttempt): Inputs {
	const repairs = moves.flatMap((move) => {
		const [verb = "", ...nodes] = move.kind === "command" ? parseDelayedCommand(move.line).command.split(" ") : [];
		return repairVerbs.has(verb) ? [`${repairVerbs.get(verb)} ${nodes.join(" ")}`] : [];
	});
	return repairs.length === 0 ? [] : [repairs.join("; ")];
}

/**
 * Tries every known solution of the task: directly, and after undoing the attempt's faults.
 * @returns a description of the first that reaches the goal, or null
 */
export function findRecovery(attempt: OpenAttempt): string | null {
	const repairs = repairInputs(attempt);
	const knownSolutions = taskCases[attempt.lesson]?.[attempt.key]?.solutions ?? [];
	for (const preparation of repairs.length === 0 ? [[]] : [[...repairs, "wait"], []]) {
		const prepared = withInputs(attempt, attempt.moves, preparation);
		if (replay(attempt, withSolution(attempt, prepared)).isReached)
			return [...preparation, ...attempt.block.solution].join(", ");
		for (const solution of knownSolutions)
			if (replay(attempt, withInputs(attempt, prepared, [...solution, "wait", "wait"])).isReached)
				return [...preparation, ...solution].join(", ");
	}
	return null;
}
