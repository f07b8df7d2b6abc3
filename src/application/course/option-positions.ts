/**
 * Keeps each option of a question at the position that it had in the last edition, because saved answers are positions.
 * Students see options in an order that depends only on their texts, so the stored order is free. Pure.
 */
import type { BlockOf, Lesson, LessonBlock } from "../lesson/lesson.ts";

type Options = BlockOf<"choice">["options"];
type OptionsLookup = (lesson: Lesson) => Options | undefined;

/** For each position, the index of the option to store there. Reworded and new options fill the gaps. */
function arrange(options: Options, former: Options): readonly number[] {
	const unplaced = new Set(options.keys());
	const take = (matches: (option: Options[number]) => boolean): number | undefined => {
		const found = options.findIndex((option, index) => unplaced.has(index) && matches(option));
		return unplaced.delete(found) ? found : undefined;
	};
	return options
		.map((_, position) => take(({ text }) => text === former[position]?.text))
		.map((index, position) => index ?? take(({ isRight }) => isRight === former[position]?.isRight))
		.flatMap((index) => index ?? take(() => true) ?? []);
}

const optionsOf = (block: LessonBlock | undefined): Options | undefined =>
	block !== undefined && "options" in block ? block.options : undefined;

const findOptions = ({ steps }: Lesson, id: string): Options | undefined =>
	optionsOf(steps.flatMap(({ blocks }) => blocks).find((block) => "id" in block && block.id === id));

/** The translations of a lesson share their saved answers, so the first one in both editions decides for all. */
export function keepOptionPositions(translations: readonly Lesson[], released: readonly Lesson[]): readonly Lesson[] {
	const formerOf = ({ id, language }: Lesson): Lesson | undefined =>
		released.find((lesson) => lesson.id === id && lesson.language === language);
	const current = translations.find(formerOf);
	const former = current && formerOf(current);
	if (current === undefined || former === undefined) return translations;

	const align = <Block extends LessonBlock>(block: Block, lookUp: OptionsLookup): Block => {
		const options = optionsOf(block);
		const order = arrange(lookUp(current) ?? [], lookUp(former) ?? []);
		return options?.length === order.length ? { ...block, options: order.map((index) => options[index]) } : block;
	};
	const alignInStep = (block: LessonBlock): LessonBlock =>
		"options" in block ? align(block, (lesson) => findOptions(lesson, block.id)) : block;
	return translations.map((lesson) => ({
		...lesson,
		earlier: lesson.earlier && {
			...lesson.earlier,
			question: align(lesson.earlier.question, ({ earlier }) => optionsOf(earlier?.question)),
		},
		steps: lesson.steps.map((step) => ({ ...step, blocks: step.blocks.map(alignInStep) })),
	}));
}
