/** Describes and compares the right answers of two versions of a question, and copies one to the other. Pure. */

import { optionTexts } from "../../lesson/editions/layout.ts";
import { areSpeltAlike, pairTexts } from "../../lesson/editions/next-edition.ts";
import type { Question } from "../../lesson/lesson.ts";
import { isQuestion, keyAnswerOf } from "../../lesson/questions/question-kinds.ts";
import type { GradableBlock } from "../questions.ts";

/** Empty for a question whose answer cannot change. */
export function describeAnswer(block: GradableBlock): string {
	return isQuestion(block) ? (keyAnswerOf(block)?.describe(block) ?? "") : "";
}

/** Whether `other` is a question of the same kind. */
const isLike = (question: Question, other: GradableBlock): other is Question => other.kind === question.kind;

/** For each option of `block`, its position in `other`, whatever its spelling there; -1 if it is gone. */
export function matchOptions(block: GradableBlock, other: GradableBlock): readonly number[] {
	const [texts, otherTexts] = [optionTexts(block), optionTexts(other)];
	return pairTexts(texts, otherTexts).map((position, index) =>
		position >= 0 && areSpeltAlike({ before: texts[index] ?? "", after: otherTexts[position] ?? "" }) ? position : -1,
	);
}

/** @param positions the position in `after` of each option of `before` */
export function hasSameAnswer(
	before: GradableBlock,
	after: GradableBlock,
	positions = matchOptions(before, after),
): boolean {
	const isSame =
		isQuestion(before) && isLike(before, after) ? keyAnswerOf(before)?.isSame?.(before, after, positions) : undefined;
	if (isSame !== undefined) return isSame;
	return before.kind === after.kind && describeAnswer(before) === describeAnswer(after);
}

/**
 * Gives `block` the right answer of `source`. An option that `source` lacks stays as it is, and so does an order with
 * such an item.
 * @param positions the position in `source` of each option of `block`
 */
export function withAnswerOf(
	block: GradableBlock,
	source: GradableBlock,
	positions = matchOptions(block, source),
): GradableBlock {
	if (!isQuestion(block) || !isLike(block, source)) return block;
	return keyAnswerOf(block)?.copy(block, source, positions) ?? block;
}

interface AnswerSources {
	/** As the lesson file had the question when the key was last made from it. */
	readonly written: GradableBlock;
	readonly inKey: GradableBlock;
}

/** A three-way merge: whatever the lesson has left unchanged stays as the teacher corrected it in the key. */
export function keepCorrectedAnswer(edited: GradableBlock, { written, inKey }: AnswerSources): GradableBlock {
	if (isQuestion(edited) && isLike(edited, written) && isLike(edited, inKey)) {
		const byField = keyAnswerOf(edited)?.merge?.(edited, written, inKey);
		if (byField !== undefined) return byField;
	}
	const isUnchanged = hasSameAnswer(written, edited, pairTexts(optionTexts(written), optionTexts(edited)));
	if (!isUnchanged || hasSameAnswer(written, inKey)) return edited;
	const merged = withAnswerOf(edited, inKey, pairTexts(optionTexts(edited), optionTexts(inKey)));
	return merged.kind === "choice" && !merged.options.some(({ isRight }) => isRight) ? edited : merged;
}
