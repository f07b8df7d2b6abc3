/**
 * Replaces each `{value}` placeholder in a lesson with its value from a run, for exports that are read without Quorate.
 * Simulates on the calling thread.
 */

import { walkLesson } from "../../../engine/lesson/lesson-walk.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { BlockOf, Lesson, LessonBlock, LessonStep } from "../../../teaching/lesson/lesson.ts";
import type { PlanCompiler } from "../../../teaching/lesson/parsing/lab-validator.ts";
import type { ParsedLesson } from "../../../teaching/lesson/parsing/parse-lesson.ts";
import type { TeacherNotes } from "../../../teaching/lesson/parsing/teacher-notes.ts";
import type { BlockProgress } from "../../../teaching/lesson/progress/progress.ts";
import { asksForHiddenFault } from "../../../teaching/lesson/progress/selection.ts";
import {
	defaultLessonSeed,
	type RunPoint,
	type Simulated,
	valueFormatter,
	valuesAt,
} from "../../../teaching/lesson/progress/simulation.ts";
import { expectedNumber } from "../../../teaching/lesson/questions/number.ts";
import { findCorrectSelection } from "../../../teaching/lesson/questions/select.ts";
import { isExpression } from "../../../teaching/lesson/text/expression-syntax.ts";
import { createFormulaTest } from "../../../teaching/lesson/text/formula-syntax.ts";
import { fillPlaceholders, findPlaceholders, type ValueFormatter } from "../../../teaching/lesson/text/lesson-text.ts";
import { formatNumberWithUnit } from "../../../teaching/lesson/text/typed-number.ts";
import { engineContext } from "../../run/engine-context.ts";

/** A question that can be answered without a run. `context` is the text that precedes it in its step. */
export type Question = (BlockOf<"choice"> | BlockOf<"number"> | BlockOf<"order"> | BlockOf<"write">) & {
	readonly context: string;
};

export interface FilledLesson {
	readonly lesson: Lesson;
	readonly teacher: TeacherNotes | null;
	readonly seed: number;
	/** Ids of the questions that cannot be answered without the run. */
	readonly runDependentQuestionIds: readonly string[];
	/** The sentences that contain run values, by step. */
	readonly valueSentences: readonly (readonly string[])[];
}

const findingsMax = 5;

type Simulate = <Result>(task: Simulated<Result>) => Result;

const valueFormatterAt =
	(point: RunPoint | null, simulate: Simulate): ValueFormatter =>
	(expression, isArgument) =>
		valueFormatter(simulate(valuesAt(point, [expression])), "")(expression, isArgument);

function fillBlock({ block, before, after }: BlockProgress, lesson: Lesson, simulate: Simulate): LessonBlock {
	const resolved = fillDeep(block, valueFormatterAt(before, simulate), lesson);
	if (block.kind === "try" && resolved.kind === "try")
		return { ...fillDeep(block, valueFormatterAt(after, simulate), lesson), text: resolved.text };
	if (block.kind === "task" && resolved.kind === "task")
		return { ...resolved, feedback: fillDeep(block.feedback, valueFormatterAt(after, simulate), lesson) };
	if (resolved.kind === "number" && isExpression(resolved.answer)) {
		const expected = simulate(expectedNumber(resolved, before));
		return {
			...resolved,
			answer:
				expected === null ? "" : formatNumberWithUnit({ ...expected, unit: resolved.unit === "" ? expected.unit : "" }),
		};
	}
	if (resolved.kind !== "select" || !asksForHiddenFault(resolved)) return resolved;
	// Prepend the faulty node as the first hint, which the teacher page prints as the answer.
	return {
		...resolved,
		hints: [`\`${simulate(findCorrectSelection(resolved, before)).replace(/^node /, "")}\``, ...resolved.hints],
	};
}

/** @throws QuorateError `lab-invalid` if the lesson's runs contradict its claims */
export function fillLesson(parsed: ParsedLesson, planOf: PlanCompiler): FilledLesson {
	const { lesson } = parsed;
	const steps: LessonStep[] = [];
	const valueSentences: (readonly string[])[] = [];
	const findings = walkLesson(engineContext, parsed, {
		seed: defaultLessonSeed,
		planOf,
		onStep: ({ heading, isOptional, before, blocks }, simulate) => {
			steps.push({
				heading: fillDeep(heading, valueFormatterAt(before, simulate), lesson),
				isOptional,
				blocks: blocks.map((block) => fillBlock(block, lesson, simulate)),
			});
			valueSentences.push(
				blocks.flatMap((progress) =>
					fillDeep(sentencesWithValues(progress.block), valueFormatterAt(progress.before, simulate), lesson),
				),
			);
		},
	});
	const { id, title } = parsed.lesson;
	if (findings.length > 0) {
		const lines = findings.slice(0, findingsMax).map(({ line, message }) => `  line ${line}: ${message}`);
		throw new QuorateError(
			"lab-invalid",
			`The lesson “${title}” says something else than its run:\n${lines.join("\n")}`,
			{
				advice: `To see everything: quorate lessons ${id}`,
			},
		);
	}
	const runDependentQuestionIds = parsed.lesson.steps.flatMap(({ blocks }) =>
		blocks.flatMap((block) => ("id" in block && asksForHiddenFault(block) ? [block.id] : [])),
	);
	return {
		lesson: { ...parsed.lesson, steps },
		teacher: parsed.teacher,
		seed: defaultLessonSeed,
		runDependentQuestionIds,
		valueSentences,
	};
}

/**
 * Fills the placeholders of all strings, recursively. Safe for commands and expressions, which never contain braces.
 */
function fillDeep<Part>(part: Part, formatValue: ValueFormatter, lesson: Lesson): Part {
	if (typeof part === "string") return fillPlaceholders(part, formatValue, lesson) as Part;
	if (Array.isArray(part)) return part.map((inner) => fillDeep(inner, formatValue, lesson)) as Part;
	if (typeof part !== "object" || part === null) return part;
	const entries = Object.entries(part).map(([key, inner]) => [key, fillDeep(inner, formatValue, lesson)]);
	return Object.fromEntries(entries) as Part;
}

function sentencesWithValues(block: LessonBlock): readonly string[] {
	const text =
		block.kind === "text" || block.kind === "note"
			? block.text
			: block.kind === "result"
				? block.happened
				: block.kind === "show"
					? block.heading
					: "";
	const isInFormula = createFormulaTest(text);
	const separated = text.replace(/(?<=[.!?])\s+|\n{2,}/g, (_, offset: number) => (isInFormula(offset) ? "\n" : "\n\n"));
	return separated.split("\n\n").filter((sentence) => findPlaceholders(sentence).length > 0);
}

/**
 * The exportable questions. Predictions become single-choice questions; optional steps and questions that need a run
 * are omitted. So are histories, because Moodle and QTI accept only one order as right.
 */
export function exportableQuestions({ lesson, runDependentQuestionIds }: FilledLesson): readonly Question[] {
	const questions = lesson.steps.flatMap((step) =>
		step.isOptional ? [] : step.blocks.flatMap((block, index) => toQuestions(block, precedingText(step, index))),
	);
	return questions.filter(({ id }) => !runDependentQuestionIds.includes(id));
}

function precedingText({ blocks }: LessonStep, blockIndex: number): string {
	return blocks
		.slice(0, blockIndex)
		.flatMap((block) => (block.kind === "text" ? [block.text] : []))
		.join("\n\n");
}

function toQuestions(block: LessonBlock, context: string): readonly Question[] {
	switch (block.kind) {
		case "predict":
			return [{ ...block, kind: "choice", severalRight: false, context }];
		case "choice":
		case "number":
		case "order":
		case "write":
			return [{ ...block, context }];
		default:
			return [];
	}
}

/** Strips thousands separators and units: `1,234` gives 1234, and `81%` gives 81, as students type it. */
export function plainNumber(answer: string): string {
	return String(Number.parseFloat(answer.replaceAll(",", "")));
}
