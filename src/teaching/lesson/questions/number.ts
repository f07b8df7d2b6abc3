/** A question whose answer is a number: a constant, or the value of an expression in the student's run. Pure. */

import type { BlockOf } from "../lesson.ts";
import type { AnswerInput } from "../progress/action-log.ts";
import { asksForHiddenFault } from "../progress/selection.ts";
import { type RunPoint, type Simulated, valuesAt } from "../progress/simulation.ts";
import { isExpression } from "../text/expression-syntax.ts";
import { ambiguityProblem, formatNumberWithUnit, readPrintedNumber, readTypedNumber } from "../text/typed-number.ts";
import { mergeField, normaliseDecimalComma } from "./key-text.ts";
import type { QuestionKind } from "./question-kind.ts";
import { noAnswerProblem, type Verdict } from "./verdict.ts";

/**
 * The correct answer to a number question, rounded as the UI displays it, because students answer with the displayed
 * value.
 */
export function* expectedNumber(
	{ answer, unit }: BlockOf<"number">,
	point: RunPoint | null,
): Simulated<ReturnType<typeof readPrintedNumber>> {
	if (!isExpression(answer)) return readPrintedNumber(answer, unit);
	const value = (yield* valuesAt(point, [answer])).get(answer);
	return readPrintedNumber(value?.currentText ?? value?.text ?? "", unit);
}

function* checkNumber(question: BlockOf<"number">, { text }: AnswerInput, point: RunPoint | null): Simulated<Verdict> {
	const expected = yield* expectedNumber(question, point);
	if (expected === null) return noAnswerProblem;
	const parsed = readTypedNumber(text, expected.unit);
	if ("problem" in parsed) return parsed;
	const isWithinTolerance = (value: number): boolean => Math.abs(value - expected.value) <= question.tolerance + 1e-9;
	if (
		isWithinTolerance(parsed.value) ||
		(expected.unit === "" && parsed.unit === "%" && isWithinTolerance(parsed.value / 100))
	)
		return { isRight: true };
	return parsed.alternative !== null && isWithinTolerance(parsed.alternative)
		? ambiguityProblem(parsed.value, parsed.alternative)
		: { isRight: false };
}

const describeKey = ({ answer, tolerance }: BlockOf<"number">): string =>
	tolerance === 0 ? answer : `${answer} ± ${tolerance}`;

export const numberKind: QuestionKind<BlockOf<"number">> = {
	label: "Number",

	read(reader) {
		const { text, quote } = reader.readQuestion();
		const attributes = reader.readAttributes("number");
		if (attributes === undefined) return undefined;
		const { id, tolerance = 0, unit = "" } = attributes;
		const answer = reader.textReader.expandNamedValue(attributes.answer);
		if (isExpression(answer)) reader.textReader.validateValue(attributes.answer, reader.offsetOf("answer"));
		return { kind: "number", id, text, answer, tolerance, unit, feedback: quote };
	},
	texts: ({ text, feedback }) => ({ before: [text, feedback] }),
	requiredTexts: ({ text, feedback }) => [text, feedback],
	canRepeat: ({ answer }) => /^[\d.+-]+$/.test(answer),
	withoutAnswer: (block) => ({
		...block,
		answer: asksForHiddenFault(block) ? block.answer : "",
		tolerance: 0,
		feedback: "",
	}),

	canSubmit: ({ unit }, { text }) => !("problem" in readTypedNumber(text, unit)),
	run: {
		check: checkNumber,
		*describeSolution(block, point) {
			const expected = yield* expectedNumber(block, point);
			return expected === null ? "…" : formatNumberWithUnit(expected);
		},
	},

	answerForm: "typed",
	solutionForm: "plain",
	describeSolution: describeKey,
	key: {
		describe: describeKey,
		format: ({ answer }) => answer,
		correct: (block, typed) => ({ ...block, answer: normaliseDecimalComma(typed) }),
		copy: (block, { answer, tolerance }) => ({ ...block, answer, tolerance }),
		merge: (...versions) => ({
			...versions[0],
			answer: mergeField("answer", versions),
			tolerance: mergeField("tolerance", versions),
		}),
	},
};
