/**
 * Puts the options into the order of an assignment's files. Unless the order has a meaning, this hides the author's, in
 * which the right option is often first. Pure.
 */
import { namedBlocks, optionTexts } from "../lesson/editions/layout.ts";
import { pairTexts } from "../lesson/editions/next-edition.ts";
import type { BlockOf, Lesson, LessonBlock } from "../lesson/lesson.ts";
import { refersToOtherOptions } from "../lesson/option-references.ts";
import { keepsAuthorsOrder, shuffledOptions, sortedNumbers, stableHash } from "../lesson/shuffle.ts";
import { mapBlocks } from "./questions.ts";

export type WithOptions = BlockOf<"choice" | "predict">;

export const hasOptions = (block: LessonBlock | undefined): block is WithOptions =>
	block?.kind === "choice" || block?.kind === "predict";

/** An option keeps the place of the one that it rewords or replaces. A new one can come anywhere. */
function keepOrder({ id, options }: WithOptions, formerTexts: readonly string[]): readonly number[] {
	const texts = options.map(({ text }) => text);
	const order = pairTexts(formerTexts, texts).filter((index) => index >= 0);
	for (const index of shuffledOptions(options, id))
		if (!order.includes(index)) order.splice(stableHash(`${id} ${texts[index]}`) % (order.length + 1), 0, index);
	const isLast = options.map(refersToOtherOptions);
	return order.toSorted((a, b) => Number(isLast[a]) - Number(isLast[b]));
}

const inOrder = (block: WithOptions, order: readonly number[]): WithOptions => ({
	...block,
	options: order.flatMap((index) => block.options[index] ?? []),
});

const sortedTexts = (block: LessonBlock): string => JSON.stringify(optionTexts(block).toSorted());

interface FormerEdition {
	readonly former?: Lesson;
	/** False for an assignment from before 0.7.0, whose file has the author's order. */
	readonly isShuffled?: boolean;
}

/**
 * The order follows from the texts alone. A question of the former edition keeps its order, even one that an earlier
 * release should not have shuffled, until the author changes an option or asks for a fixed order.
 */
export function arrangeOptions(lesson: Lesson, { former, isShuffled = true }: FormerEdition = {}): Lesson {
	return mapBlocks(lesson, (block) => {
		if (!hasOptions(block) || block.hasFixedOrder) return block;
		const before = former && namedBlocks(former).get(block.id);
		const staysAsItIs = hasOptions(before) && !before.hasFixedOrder && sortedTexts(before) === sortedTexts(block);
		if (!staysAsItIs && keepsAuthorsOrder(block)) return { ...block, hasFixedOrder: true };
		const sorted = staysAsItIs ? undefined : sortedNumbers(block.options);
		if (sorted !== undefined) return inOrder(block, sorted);
		if (!isShuffled) return block;
		const keepsPlaces = hasOptions(before) && !before.hasFixedOrder;
		return inOrder(
			block,
			keepsPlaces ? keepOrder(block, optionTexts(before)) : shuffledOptions(block.options, block.id),
		);
	});
}
