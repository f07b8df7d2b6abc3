/** Counts the words that a student has to read in a lesson. Pure. */

import type { Lesson, LessonBlock } from "../lesson.ts";
import { requiredOptionTexts } from "../questions/choice.ts";
import { isQuestion, kindOf } from "../questions/question-kinds.ts";

/** Excludes the optional steps. */
export function countRequiredWords({ steps, earlier }: Pick<Lesson, "steps" | "earlier">): number {
	return countWords([
		...(earlier === null ? [] : requiredTexts(earlier.question)),
		...steps.flatMap(({ isOptional, heading, blocks }) =>
			isOptional ? [] : [heading, ...blocks.flatMap(requiredTexts)],
		),
	]);
}

/**
 * The texts of one block (an element of a lesson step) that are shown to a student who needs no hint and answers
 * correctly. Excludes expressions, ids and commands.
 */
function requiredTexts(block: LessonBlock): readonly string[] {
	if (isQuestion(block)) return kindOf(block).requiredTexts(block);
	switch (block.kind) {
		case "predict":
			return requiredOptionTexts(block);
		case "walkthrough":
			// Its sentences have a page of their own.
			return [block.title];
		case "result":
			return [block.happened];
		case "task":
		case "program":
			return [block.text, block.feedback];
		case "show":
			return [block.heading];
		case "compare":
			return [block.button, block.heading];
		case "try":
			return [block.text, block.button, block.feedback];
		case "run":
		case "continue":
			return [block.button];
		case "text":
		case "note":
			return [block.text];
		case "wait":
			return [block.text, block.feedback ?? ""];
	}
}

/** A placeholder counts as one word. */
function countWords(texts: readonly string[]): number {
	return texts.reduce(
		(sum, text) => sum + (text.replace(/\{[^{}]*\}/g, "1").match(/[\p{L}\p{N}]\S*/gu)?.length ?? 0),
		0,
	);
}
