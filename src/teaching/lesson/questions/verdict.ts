/** The outcome of checking an answer or a task. Pure. */
import type { NumberProblem } from "../text/typed-number.ts";

/**
 * The result of checking an answer. A `NumberProblem` means that the input could not be evaluated, so it is neither
 * right nor wrong.
 */
export type Verdict = { readonly isRight: boolean } | NumberProblem;

export const isRight = (verdict: Verdict | null): boolean =>
	verdict !== null && "isRight" in verdict && verdict.isRight;

export const noAnswerProblem: NumberProblem = { problem: "This run has no answer to the question." };
