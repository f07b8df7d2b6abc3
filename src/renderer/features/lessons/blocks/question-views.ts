/** The components of each kind of question, and what the lesson's main button says meanwhile. */
import type { ComponentType } from "react";
import type { BlockOf, Question } from "../../../../teaching/lesson/lesson.ts";
import { strings } from "../../../strings.ts";
import { HistoryQuestion } from "../history/HistoryQuestion.tsx";
import { HistoryStage } from "../history/HistoryStage.tsx";
import type { BlockProps } from "./block-props.ts";
import { Goal } from "./Goal.tsx";
import { NumberQuestion } from "./NumberQuestion.tsx";
import { Options } from "./Options.tsx";
import { OrderQuestion } from "./OrderQuestion.tsx";
import { WriteQuestion } from "./WriteQuestion.tsx";

interface QuestionView<Block> {
	readonly Component: ComponentType<{ readonly block: Block } & Omit<BlockProps<never>, "block">>;
	/** For a kind that replaces the drawing. */
	readonly Stage?: ComponentType<{ readonly block: Block } & Pick<BlockProps<never>, "progress">>;
	/** While the answer cannot be submitted. */
	incompleteLabel(block: Block): string;
	/** In practice; an assignment gives no feedback, and has one label for all kinds. */
	readonly submitLabel: string;
}

const { go } = strings.lesson;

const questionViews: { readonly [Kind in Question["kind"]]: QuestionView<BlockOf<Kind>> } = {
	choice: {
		Component: Options,
		incompleteLabel: ({ severalRight }) => (severalRight ? go.chooseSeveral : go.choose),
		submitLabel: go.check,
	},
	number: { Component: NumberQuestion, incompleteLabel: () => go.number, submitLabel: go.check },
	order: { Component: OrderQuestion, incompleteLabel: () => go.choose, submitLabel: go.checkOrder },
	history: { Component: HistoryQuestion, Stage: HistoryStage, incompleteLabel: () => go.place, submitLabel: go.check },
	write: { Component: WriteQuestion, incompleteLabel: () => go.write, submitLabel: go.compareText },
	select: { Component: Goal, incompleteLabel: () => go.select, submitLabel: go.give },
};

/** The caller must pass the view only this question. */
export const viewOf = ({ kind }: Question): QuestionView<Question> => questionViews[kind] as QuestionView<Question>;
