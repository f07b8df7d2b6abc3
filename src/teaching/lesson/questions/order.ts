/** A question whose items the student puts in their one right order. Pure. */
import type { BlockOf } from "../lesson.ts";
import { shuffledItems } from "../shuffle.ts";
import { parseIndexList, quote, rejectCorrection } from "./key-text.ts";
import type { QuestionKind } from "./question-kind.ts";

const numberedList = (items: readonly string[]): string =>
	items.map((item, position) => `${position + 1}. ${item}`).join("\n");

export const orderKind: QuestionKind<BlockOf<"order">> = {
	label: "Order",

	read(reader) {
		const parts = reader.readQuestion();
		const attributes = reader.readAttributes("order");
		if (parts.items.length < 2) reader.report("expected a list in the right order, with at least two entries");
		if (attributes === undefined) return undefined;
		const items = parts.items.map(({ text }) => text);
		return { kind: "order", id: attributes.id, text: parts.text, items, feedback: parts.quote };
	},
	texts: ({ text, items, feedback }) => ({ before: [text, ...items, feedback] }),
	requiredTexts: ({ text, items, feedback }) => [text, ...items, feedback],
	options: ({ items }) => items,
	arrangesOptions: true,
	withoutAnswer: (block, salt) => ({
		...block,
		items: shuffledItems(block.items, salt).map((index) => block.items[index] ?? ""),
		feedback: "",
	}),

	completeInput({ items }, input, { isAssigned, salt }) {
		if (input.chosen.length === items.length) return input;
		// An assignment file has its items shuffled already, and a second shuffle could restore the correct order.
		return { text: "", chosen: isAssigned ? [...items.keys()] : shuffledItems(items, salt) };
	},
	canSubmit: (_, { chosen }) => chosen.length > 0,
	isRight: ({ items }, { chosen }) => items.every((item, position) => items[chosen[position] ?? -1] === item),
	/** Each item that directly follows its right predecessor earns a share. */
	credit({ items }, { chosen }, asked) {
		const given = chosen.map((item) => asked?.items[item]);
		if (items.every((item, index) => given[index] === item)) return 1;
		const inPlace = items.slice(1).filter((item, index) => given.indexOf(item) === given.indexOf(items[index]) + 1);
		return inPlace.length / items.length;
	},

	answerForm: "markdown",
	solutionForm: "markdown",
	describeAnswer: ({ items }, { chosen }) => numberedList(chosen.map((item) => items[item] ?? "")),
	describeSolution: ({ items }) => numberedList(items),
	key: {
		describe: ({ items }) => items.map(quote).join(", "),
		format: ({ items }) => items.map((_, index) => index + 1).join(", "),
		correct(block, typed) {
			const count = block.items.length;
			const items = parseIndexList(typed, count).map((index) => block.items[index] ?? "");
			return items.length === count
				? { ...block, items }
				: rejectCorrection(`Name all ${count} items in their right order`);
		},
		isSame: (_, after, positions) =>
			positions.length === after.items.length && positions.every((position, index) => position === index),
		copy(block, _, positions) {
			if (positions.includes(-1)) return block;
			const ranked = block.items.map((item, index) => ({ item, position: positions[index] ?? 0 }));
			return { ...block, items: ranked.toSorted((a, b) => a.position - b.position).map(({ item }) => item) };
		},
	},
};
