/**
 * Searches for a way to solve a task from the middle of an attempt. It replays moves and reads only whether the goal is
 * reached, so it is independent of the rules that report dead ends.
 */

import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { createPlanCache } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { parseDelayedCommand } from "../../../src/shared/command/delayed-command.ts";
import type { BlockOf } from "../../../src/teaching/lesson/lesson.ts";
import type { Move } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import type { RunPoint } from "../../../src/teaching/lesson/progress/simulation.ts";
import {
	replayTask,
	scriptToMoves,
	solutionAt,
	type TaskAttempt,
} from "../../../src/teaching/lesson/progress/tasks.ts";
import { turnAfter } from "../../../src/teaching/lesson/progress/turns.ts";
import { conditionParts } from "../../../src/teaching/lesson/text/expression-syntax.ts";
import type { Inputs } from "./task-cases/task-case.ts";
import { taskCases } from "./task-cases.ts";

const simulator = new LessonSimulator(engineContext, createPlanCache());
const peersMax = 4;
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
		const { clock } = replay(attempt, moves);
		const lines = input === "wait" ? [] : input.split(/;\s*/);
		for (const line of lines) moves.push({ kind: "command", block: attempt.key, line, offsetUs: clock.elapsedUs });
		moves.push(...turnAfter(attempt.key, lines, clock));
	}
	return moves;
}

export const solutionOf = ({ block, start }: Pick<OpenAttempt, "block" | "start">): readonly string[] =>
	simulator.run(solutionAt(block, start), []);

/** The lesson's solution, and the same for each peer of its first node, since a fault can move that node's role. */
function scriptsOf({ block, start }: OpenAttempt): readonly (readonly string[])[] {
	const solution = solutionOf({ block, start });
	const [node, group] = /\b([a-z]+-)\d+\b/.exec(solution[0] ?? "") ?? [];
	if (node === undefined || group === undefined) return [solution];
	const names = simulator.planOf(start.setup).nodes.map(({ name }) => name);
	const peers = names.filter((name) => name !== node && name.startsWith(group)).slice(0, peersMax);
	const swapped = (line: string, peer: string): string =>
		line.replace(/\S+/g, (word) => (word === node ? peer : word === peer ? node : word));
	return [solution, ...peers.map((peer) => solution.map((line) => swapped(line, peer)))];
}

/** Appends commands that may have delays, like a lesson's solution. */
function withScript(attempt: OpenAttempt, moves: readonly Move[], lines: readonly string[]): readonly Move[] {
	const { clock } = replay(attempt, moves);
	const script = scriptToMoves(attempt.key, lines, clock).map((move) =>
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
	for (const preparation of repairs.length === 0 ? [[]] : [[...repairs, "wait"], repairs, []]) {
		const prepared = withInputs(attempt, attempt.moves, preparation);
		for (const script of scriptsOf(attempt))
			if (replay(attempt, withScript(attempt, prepared, script)).isReached)
				return [...preparation, ...script].join(", ");
		for (const solution of knownSolutions)
			if (replay(attempt, withInputs(attempt, prepared, [...solution, "wait", "wait"])).isReached)
				return [...preparation, ...solution].join(", ");
	}
	return null;
}
