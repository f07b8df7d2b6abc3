/** A multiple-choice question, with one or several right options. Pure. */
import { type BlockOf, lessonLimits } from "../lesson.ts";
import { parseIndexList, quote } from "./key-text.ts";
import type { QuestionKind } from "./question-kind.ts";

type Choice = BlockOf<"choice">;
/** A prediction has the same texts. */
type WithOptions = Pick<Choice, "text" | "options">;

export const allOptionTexts = ({ text, options }: WithOptions): readonly string[] => [
	text,
	...options.flatMap((option) => [option.text, option.feedback]),
];

export const requiredOptionTexts = ({ text, options }: WithOptions): readonly string[] => [
	text,
	...options.flatMap((option) => (option.isRight ? [option.text, option.feedback] : [option.text])),
];

export const withoutRightOptions = <Block extends WithOptions>(block: Block): Block => ({
	...block,
	options: block.options.map(({ text }) => ({ text, isRight: false, feedback: "" })),
});

const rightPositions = ({ options }: Choice): readonly number[] =>
	options.flatMap(({ isRight }, index) => (isRight ? index : []));

export const choiceKind: QuestionKind<Choice> = {
	label: "Choose",

	read(reader, addClaim) {
		const { at } = reader.directive;
		const parts = reader.readQuestion();
		const attributes = reader.readAttributes("choice");
		const options = reader.readOptions(parts, { rightMax: lessonLimits.options });
		if (attributes === undefined) return undefined;
		if (attributes.check !== undefined) {
			reader.textReader.validateCondition(attributes.check, reader.attributeReporter("check"));
			addClaim(attributes.check, at);
		}
		const severalRight = options.filter(({ isRight }) => isRight).length > 1;
		// A choice has no feedback of its own, but its right options are always shown after the answer.
		const lastRight = options.findLast(({ isRight }) => isRight);
		const explained = options.map((option) =>
			option === lastRight ? { ...option, feedback: `${option.feedback}\n\n${parts.quote}`.trim() } : option,
		);
		const order = attributes.order === "fixed" && { hasFixedOrder: true as const };
		return { kind: "choice", id: attributes.id, text: parts.text, severalRight, options: explained, ...order };
	},
	texts: (block) => ({ before: allOptionTexts(block) }),
	requiredTexts: requiredOptionTexts,
	options: ({ options }) => options.map(({ text }) => text),
	withoutAnswer: withoutRightOptions,

	canSubmit: (_, { chosen }) => chosen.length > 0,
	isRight: ({ options }, { chosen }) => options.every((option, index) => option.isRight === chosen.includes(index)),
	credit(block, input) {
		const chosen = new Set(input.chosen);
		const rightCount = rightPositions(block).filter((position) => chosen.has(position)).length;
		// A corrected answer key can accept several options of a single-choice question.
		if (!block.severalRight) return chosen.size === 1 ? rightCount : 0;
		const wrongCount = chosen.size - rightCount;
		return Math.max(0, rightCount - wrongCount) / Math.max(1, rightPositions(block).length);
	},

	answerForm: "markdown",
	solutionForm: "markdown",
	describeAnswer: ({ options }, { chosen }) => chosen.map((option) => options[option]?.text ?? "").join("\n\n"),
	describeSolution: ({ options }) => options.flatMap(({ text, isRight }) => (isRight ? [text] : [])).join("\n\n"),
	key: {
		describe({ options, severalRight }) {
			const right = options.flatMap(({ text, isRight }) => (isRight ? quote(text) : []));
			return right.toSorted().join(severalRight ? " and " : " or ") || "none of the options";
		},
		format: ({ options }, order) =>
			order.flatMap((position, index) => (options[position]?.isRight ? index + 1 : [])).join(", "),
		correct(block, typed, order) {
			const right = parseIndexList(typed, block.options.length).map((index) => order[index]);
			return {
				...block,
				options: block.options.map((option, index) => ({ ...option, isRight: right.includes(index) })),
			};
		},
		isSame(before, after, positions) {
			const moved = rightPositions(before).map((index) => positions[index] ?? -1);
			return moved.toSorted((a, b) => a - b).join() === rightPositions(after).join();
		},
		copy(block, source, positions) {
			const options = block.options.map((option, index) => ({
				...option,
				isRight: (source.options[positions[index] ?? -1] ?? option).isRight,
			}));
			return { ...block, options };
		},
	},
};
