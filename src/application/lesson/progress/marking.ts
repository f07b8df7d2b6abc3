/**
 * Checks a student's answer to a lesson question. Both instant feedback and assignment grading use it. Answers may
 * depend on the simulation state at a run point (a run's inputs and a simulation time), so the check yields simulation
 * queries. Pure.
 */

import type { Question } from "../lesson.ts";
import { kindOf } from "../questions/question-kinds.ts";
import type { NumberProblem } from "../text/typed-number.ts";
import type { AnswerInput } from "./action-log.ts";
import type { RunPoint, Simulated } from "./simulation.ts";

/**
 * The result of checking an answer. A `NumberProblem` means that the input could not be evaluated, so it is neither
 * right nor wrong.
 */
export type Verdict = { readonly isRight: boolean } | NumberProblem;

export const isRight = (verdict: Verdict | null): boolean =>
	verdict !== null && "isRight" in verdict && verdict.isRight;

/**
 * @param point the run and simulation time that the question refers to
 * @returns null if only the teacher can judge the answer
 */
export function* checkAnswer(
	question: Question,
	input: AnswerInput,
	point: RunPoint | null,
): Simulated<Verdict | null> {
	const kind = kindOf(question);
	if (kind.run !== undefined) return yield* kind.run.check(question, input, point);
	return kind.isRight === undefined ? null : { isRight: kind.isRight(question, input) };
}
