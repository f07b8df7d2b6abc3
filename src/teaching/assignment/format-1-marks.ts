/**
 * Marking rules for hand-ins (students' submitted files) in the legacy file format 1, so that a newer version of
 * Quorate does not lower their marks. Pure.
 */

import { type RunPoint, type Simulated, valuesAt } from "../lesson/progress/simulation.ts";
import { isExpression } from "../lesson/text/expression-syntax.ts";
import type { QuestionMark } from "./points.ts";
import type { GradableBlock } from "./questions.ts";

/** Parses a number as format 1 did: takes the first number in the text and ignores units. */
export function readFormat1Number(text: string): number | null {
	const digits = /^[^\d+-]*([+-]?\d[\d.,\s]*)/.exec(text.trim())?.[1]?.replaceAll(/\s/g, "");
	if (digits === undefined) return null;
	const normalised = /^[+-]?\d{1,3}(,\d{3})+(\.\d+)?$/.test(digits)
		? digits.replaceAll(",", "")
		: digits.replace(",", ".");
	const value = Number(normalised.replace(/[.,]$/, ""));
	return Number.isFinite(value) ? value : null;
}

export interface Format1Answer {
	readonly question: GradableBlock;
	/** The answer as the student typed it; undefined if the question is unanswered. */
	readonly typed: string | undefined;
	/** The simulation run and time that the answer refers to. */
	readonly point: RunPoint | null;
}

export function* applyFormat1Rules(
	mark: QuestionMark,
	{ question, typed, point }: Format1Answer,
): Simulated<QuestionMark> {
	// No answer gives no points. Otherwise the lesson engine would credit a task whose goal was already met when it
	// started.
	const { untimedAnswer: _, ...unanswered } = mark;
	if (typed === undefined) return { ...unanswered, answer: "", state: "none", points: 0 };
	if (question.kind === "try") return { ...mark, answer: typed };
	if (question.kind !== "number") return mark;
	const { answer, tolerance } = question;
	const expectedText = isExpression(answer) ? (yield* valuesAt(point, [answer])).get(answer)?.text : answer;
	const expected = readFormat1Number(expectedText ?? "");
	const actual = readFormat1Number(typed);
	const isCorrectInFormat1 = expected !== null && actual !== null && Math.abs(actual - expected) <= tolerance + 1e-9;
	return isCorrectInFormat1 ? { ...mark, state: "right", points: mark.pointsMax } : mark;
}
