/**
 * Checks a student's answer to a lesson question. Both instant feedback and assignment grading use it. Answers may
 * depend on the simulation state at a run point (a run's inputs and a simulation time), so the check yields simulation
 * queries. Pure.
 */

import type { Question } from "../lesson.ts";
import type { AnswerInput } from "../progress/action-log.ts";
import type { RunPoint, Simulated } from "../progress/simulation.ts";
import { kindOf } from "./question-kinds.ts";
import type { Verdict } from "./verdict.ts";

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
