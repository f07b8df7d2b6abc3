/**
 * Collects the value expressions (such as `errors of visit`) that a lesson uses in its text placeholders, goals and
 * answers. The simulator must know them before a run starts, in order to measure them. Pure.
 */

import { type Lesson, type LessonBlock, pauseConditionOf, remarksOf } from "../lesson.ts";
import { allOptionTexts } from "../questions/choice.ts";
import { isQuestion, kindOf } from "../questions/question-kinds.ts";
import { questionTexts } from "../walkthrough/walkthrough.ts";
import { conditionParts, expressionsInTexts, isExpression } from "./expression-syntax.ts";

/**
 * The Markdown texts of a block (one element of a lesson step), grouped by when their placeholders are evaluated:
 * before the student acts on the block, or after (as for a task's feedback).
 */
export function blockTexts(block: LessonBlock): {
	readonly before: readonly string[];
	readonly after: readonly string[];
} {
	if (isQuestion(block)) return { after: [], ...kindOf(block).texts(block) };
	switch (block.kind) {
		case "run":
		case "continue":
		case "compare":
			return { before: [], after: [] };
		case "text":
		case "note":
			return { before: [block.text], after: [] };
		case "show":
			return { before: [block.heading], after: [] };
		case "walkthrough":
			return { before: block.sentences.flatMap(({ text, question }) => [text, ...questionTexts(question)]), after: [] };
		case "result":
			return { before: [block.happened], after: [] };
		case "predict":
			return { before: allOptionTexts(block), after: [] };
		case "wait":
		case "task":
			return { before: [block.text, ...block.hints], after: [block.feedback ?? ""] };
		case "program":
			return {
				before: [
					block.text,
					...block.hints,
					...(block.alternative?.hints ?? []),
					...(block.levels ?? []).map(({ text }) => text),
				],
				after: [block.feedback],
			};
		case "try":
			return { before: [block.text], after: [block.shows, ...block.hints, block.feedback] };
	}
}

const responsesOf = (block: LessonBlock) => [
	...("deadEnds" in block ? (block.deadEnds ?? []) : []),
	...remarksOf(block),
];

/** The parts of the block's conditions, and its answer. */
function decidingExpressions(block: LessonBlock): readonly string[] {
	const hasGoal = block.kind === "wait" || block.kind === "task" || block.kind === "try";
	const pauseCondition = pauseConditionOf(block);
	return [
		...(hasGoal ? conditionParts(block.condition) : []),
		...(pauseCondition === null ? [] : conditionParts(pauseCondition)),
		...responsesOf(block).flatMap(({ condition }) => (condition === undefined ? [] : conditionParts(condition))),
		...(block.kind === "number" && isExpression(block.answer) ? [block.answer] : []),
	];
}

function expressionsInBlock(block: LessonBlock): readonly string[] {
	const { before, after } = blockTexts(block);
	return [
		...expressionsInTexts([...before, ...after, ...responsesOf(block).map(({ text }) => text)]),
		...(block.kind === "wait" || block.kind === "task" ? expressionsInTexts([block.condition, ...block.solution]) : []),
		...decidingExpressions(block),
	];
}

const statePeriodPattern = /^\s*(?:not\s+)?(?:nodes|latest)\s.*\s(?:after|before|between)\s/;

/**
 * Outside a text, `nodes` and `latest` give the current value whatever their period says. Stored assignments are marked
 * that way, so no new assignment or course may have such a period.
 * @returns the reason; undefined if the lesson has none
 */
export function describeIgnoredPeriod({ title, steps }: Pick<Lesson, "title" | "steps">): string | undefined {
	const expression = steps
		.flatMap(({ blocks }) => blocks)
		.flatMap((block) =>
			block.kind === "show" ? block.series.map((each) => each.expression) : decidingExpressions(block),
		)
		.find((each) => statePeriodPattern.test(each));
	return (
		expression &&
		`“${title}” has “${expression}” in an answer, a condition or a chart. There it gives the current value, so remove its period.`
	);
}

export function expressionsInLesson({ steps }: Pick<Lesson, "steps">): readonly string[] {
	return [
		...new Set(
			steps.flatMap(({ heading, blocks }) => [...expressionsInTexts([heading]), ...blocks.flatMap(expressionsInBlock)]),
		),
	];
}
