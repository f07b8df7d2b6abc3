/** Describes and compares the right answers of two versions of a question, and copies one to the other. Pure. */
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { optionTexts } from "../../lesson/editions/layout.ts";
import { areSpeltAlike, pairTexts } from "../../lesson/editions/next-edition.ts";
import type { BlockOf } from "../../lesson/lesson.ts";
import { plainLine } from "../../lesson/lesson-text.ts";
import type { GradableBlock } from "../questions.ts";

export const quote = (markdown: string): string => `“${plainLine(markdown, 100)}”`;

/** Empty for a question whose answer cannot change. */
export function describeAnswer(block: GradableBlock): string {
	switch (block.kind) {
		case "choice": {
			const right = block.options.flatMap(({ text, isRight }) => (isRight ? quote(text) : []));
			return right.toSorted().join(block.severalRight ? " and " : " or ") || "none of the options";
		}
		case "order":
			return block.items.map(quote).join(", ");
		case "number":
			return block.tolerance === 0 ? block.answer : `${block.answer} ± ${block.tolerance}`;
		case "select":
			return block.condition;
		case "write":
			return quote(block.model);
		default:
			return "";
	}
}

/** For each option of `block`, its position in `other`, whatever its spelling there; -1 if it is gone. */
export function matchOptions(block: GradableBlock, other: GradableBlock): readonly number[] {
	const [texts, otherTexts] = [optionTexts(block), optionTexts(other)];
	return pairTexts(texts, otherTexts).map((position, index) =>
		position >= 0 && areSpeltAlike({ before: texts[index] ?? "", after: otherTexts[position] ?? "" }) ? position : -1,
	);
}

const rightPositions = ({ options }: BlockOf<"choice">): readonly number[] =>
	options.flatMap(({ isRight }, index) => (isRight ? index : []));

/** @param positions the position in `after` of each option of `before` */
export function hasSameAnswer(
	before: GradableBlock,
	after: GradableBlock,
	positions = matchOptions(before, after),
): boolean {
	if (before.kind === "choice" && after.kind === "choice") {
		const moved = rightPositions(before).map((index) => positions[index] ?? -1);
		return moved.toSorted((a, b) => a - b).join() === rightPositions(after).join();
	}
	if (before.kind === "order" && after.kind === "order")
		return positions.length === after.items.length && positions.every((position, index) => position === index);
	if (before.kind === "write" && after.kind === "write")
		return canonicalJson([before.model, before.criteria]) === canonicalJson([after.model, after.criteria]);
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
	if (block.kind === "choice" && source.kind === "choice") {
		const options = block.options.map((option, index) => ({
			...option,
			isRight: (source.options[positions[index] ?? -1] ?? option).isRight,
		}));
		return { ...block, options };
	}
	if (block.kind === "order" && source.kind === "order" && !positions.includes(-1)) {
		const ranked = block.items.map((item, index) => ({ item, position: positions[index] ?? 0 }));
		return { ...block, items: ranked.toSorted((a, b) => a.position - b.position).map(({ item }) => item) };
	}
	if (block.kind === "number" && source.kind === "number")
		return { ...block, answer: source.answer, tolerance: source.tolerance };
	if (block.kind === "select" && source.kind === "select") return { ...block, condition: source.condition };
	if (block.kind === "write" && source.kind === "write") return { ...source, text: block.text, start: block.start };
	return block;
}

interface AnswerSources {
	/** As the lesson file had the question when the key was last made from it. */
	readonly written: GradableBlock;
	readonly inKey: GradableBlock;
}

/** A three-way merge: whatever the lesson has left unchanged stays as the teacher corrected it in the key. */
export function keepCorrectedAnswer(edited: GradableBlock, { written, inKey }: AnswerSources): GradableBlock {
	const merge = <Value>(now: Value, before: Value, corrected: Value): Value => (now === before ? corrected : now);
	if (edited.kind === "number" && written.kind === "number" && inKey.kind === "number")
		return {
			...edited,
			answer: merge(edited.answer, written.answer, inKey.answer),
			tolerance: merge(edited.tolerance, written.tolerance, inKey.tolerance),
		};
	if (edited.kind === "write" && written.kind === "write" && inKey.kind === "write")
		return { ...edited, model: merge(edited.model, written.model, inKey.model) };
	const isUnchanged = hasSameAnswer(written, edited, pairTexts(optionTexts(written), optionTexts(edited)));
	if (!isUnchanged || hasSameAnswer(written, inKey)) return edited;
	const merged = withAnswerOf(edited, inKey, pairTexts(optionTexts(edited), optionTexts(inKey)));
	return merged.kind === "choice" && rightPositions(merged).length === 0 ? edited : merged;
}
