/** Hides the author's order of options, in which the right one is often first. Pure. */
import { namedBlocks, optionTexts } from "../lesson/editions/layout.ts";
import { pairTexts } from "../lesson/editions/next-edition.ts";
import type { BlockOf, Lesson } from "../lesson/lesson.ts";
import { refersToOtherOptions, shuffledOptions, stableHash } from "../lesson/shuffle.ts";
import { mapBlocks } from "./questions.ts";

type WithOptions = BlockOf<"choice" | "predict">;

/** An option keeps the place of the one that it rewords or replaces. A new one can come anywhere. */
function keepOrder({ id, options }: WithOptions, formerTexts: readonly string[]): readonly number[] {
	const texts = options.map(({ text }) => text);
	const order = pairTexts(formerTexts, texts).filter((index) => index >= 0);
	for (const index of shuffledOptions(options, id))
		if (!order.includes(index)) order.splice(stableHash(`${id} ${texts[index]}`) % (order.length + 1), 0, index);
	const isLast = options.map(refersToOtherOptions);
	return order.toSorted((a, b) => Number(isLast[a]) - Number(isLast[b]));
}

/** The order follows from the texts alone. @param former the previous edition, whose order is kept */
export function shuffleOptions(lesson: Lesson, former?: Lesson): Lesson {
	return mapBlocks(lesson, (block) => {
		if (block.kind !== "choice" && block.kind !== "predict") return block;
		const before = former && namedBlocks(former).get(block.id);
		const order = before ? keepOrder(block, optionTexts(before)) : shuffledOptions(block.options, block.id);
		return { ...block, options: order.flatMap((index) => block.options[index] ?? []) };
	});
}
