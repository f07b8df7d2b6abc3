/** A question that the student answers by selecting a node, a link or an event in the drawing. Pure. */

import type { BlockOf } from "../lesson.ts";
import { asksForHiddenFault } from "../progress/selection.ts";
import type { RunPoint, Simulated } from "../progress/simulation.ts";
import type { QuestionKind } from "./question-kind.ts";
import { noAnswerProblem } from "./verdict.ts";

/**
 * Finds the first node, link or event that correctly answers a `select` question, as text such as `node web-3`. Empty
 * if there is none.
 */
export function* findCorrectSelection({ condition }: BlockOf<"select">, point: RunPoint | null): Simulated<string> {
	return point === null ? "" : (yield { kind: "selection", point, condition, selected: null }).text;
}

/** A condition such as `hiddenFault` does not tell a student what to select. */
function* describeSelection(block: BlockOf<"select">, point: RunPoint | null): Simulated<string> {
	const { condition } = block;
	if (/^\s*(node|link)\s/.test(condition)) return condition;
	const selection = yield* findCorrectSelection(block, point);
	if (selection === "") return condition;
	return asksForHiddenFault(block) ? selection : `${selection}, or any other ${condition}`;
}

export const selectKind: QuestionKind<BlockOf<"select">> = {
	label: "Find",

	read(reader) {
		const parts = reader.readQuestion();
		const attributes = reader.readAttributes("select");
		if (attributes === undefined) return undefined;
		const { id, condition } = attributes;
		reader.requireRun();
		reader.validator.validateSelection(condition, reader.attributeReporter("condition"));
		const hints = parts.items.map(({ text }) => text);
		return { kind: "select", id, text: parts.text, condition, hints, feedback: parts.quote };
	},
	texts: ({ text, hints, feedback }) => ({ before: [text, ...hints], after: [feedback] }),
	requiredTexts: ({ text, feedback }) => [text, feedback],
	withoutAnswer: (block) => ({ ...block, condition: asksForHiddenFault(block) ? block.condition : "", feedback: "" }),

	canSubmit: (_, { text }) => text.trim() !== "",
	run: {
		*check({ condition }, { text }, point) {
			if (point === null) return noAnswerProblem;
			return { isRight: (yield { kind: "selection", point, condition, selected: text }).ok };
		},
		describeSolution: describeSelection,
	},

	answerForm: "plain",
	solutionForm: "plain",
	describeSolution: ({ condition }) => condition,
	key: {
		describe: ({ condition }) => condition,
		format: ({ condition }) => condition,
		correct: (block, condition) => ({ ...block, condition }),
		copy: (block, { condition }) => ({ ...block, condition }),
	},
};
