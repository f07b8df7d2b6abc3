/** The marking rules specific to format 1 hand-ins, so that an update takes no points away. Pure. */
import { isExpression } from "../lesson/expressions.ts";
import { type RunPoint, type Simulated, valuesAt } from "../lesson/simulation.ts";
import type { QuestionMark } from "./points.ts";
import type { MarkedBlock } from "./questions.ts";

/** Format 1 took the first number in a text, and ignored units. */
export function readFormat1Number(text: string): number | null {
	const digits = /^[^\d+-]*([+-]?\d[\d.,\s]*)/.exec(text.trim())?.[1]?.replaceAll(/\s/g, "");
	if (digits === undefined) return null;
	const normalised = /^[+-]?\d{1,3}(,\d{3})+(\.\d+)?$/.test(digits) ? digits.replaceAll(",", "") : digits.replace(",", ".");
	const value = Number(normalised.replace(/[.,]$/, ""));
	return Number.isFinite(value) ? value : null;
}

export interface Format1Answer {
	readonly question: MarkedBlock;
	/** Undefined if the hand-in has no answer to the question. */
	readonly typed: string | undefined;
	readonly point: RunPoint | null;
}

export function* withFormat1Rules(mark: QuestionMark, { question, typed, point }: Format1Answer): Simulated<QuestionMark> {
	// The engine would count a task whose goal was reached before it began.
	if (typed === undefined) return { ...mark, answer: "", state: "none", points: 0 };
	if (question.kind === "try") return { ...mark, answer: typed };
	if (question.kind !== "number") return mark;
	const { answer, tolerance } = question;
	const printed = isExpression(answer) ? (yield* valuesAt(point, [answer])).get(answer)?.text : answer;
	const [expected, given] = [readFormat1Number(printed ?? ""), readFormat1Number(typed)];
	const wasRight = expected !== null && given !== null && Math.abs(given - expected) <= tolerance + 1e-9;
	return wasRight ? { ...mark, state: "right", points: mark.pointsMax } : mark;
}
