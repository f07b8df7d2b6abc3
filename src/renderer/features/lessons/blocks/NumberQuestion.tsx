/** A question with a numeric answer. The expected answer may be computed from the run. */

import type { ReactElement } from "react";
import { isRight } from "../../../../teaching/lesson/questions/verdict.ts";
import { inflectNoun } from "../../../../teaching/lesson/text/noun-after-number.ts";
import { formatNumberWithUnit, readTypedNumber } from "../../../../teaching/lesson/text/typed-number.ts";
import { strings } from "../../../strings.ts";
import { useLessonState } from "../context.ts";
import { LessonText } from "../LessonText.tsx";
import { isRejected } from "../state/lesson-state.ts";
import { remarkText } from "../task-feedback.ts";
import type { BlockProps } from "./block-props.ts";
import { Feedback } from "./Feedback.tsx";
import { NumberField } from "./NumberField.tsx";
import { SavedAnswer } from "./SavedAnswer.tsx";

const labels = strings.lesson.question;

export function NumberQuestion(props: BlockProps<"number">): ReactElement {
	return (
		<div className="question">
			<NumberField {...props} />
			<SavedAnswer progress={props.progress} />
			<NumberFeedback {...props} />
		</div>
	);
}

function NumberFeedback({ block, progress, index }: BlockProps<"number">): ReactElement | null {
	const state = useLessonState((lessonState) => lessonState);
	const { key, status, verdict, answer } = progress;
	const expected = state.values.expected.get(key);
	if (state.isAssigned || expected == null) return null;
	if (status === "open") {
		const parsed = readTypedNumber(answer?.text ?? "", expected.unit);
		if (!isRejected(state, progress) || verdict === null || "problem" in verdict || "problem" in parsed) return null;
		const direction = parsed.value > expected.value ? labels.tooHigh : labels.tooLow;
		return (
			<Feedback tone="wrong" title={labels.tryAgain}>
				<LessonText text={remarkText(state) ?? direction} blockIndex={index} />
			</Feedback>
		);
	}
	const unit = inflectNoun(String(expected.value), expected.unit, state.lesson);
	const solution = labels.number(formatNumberWithUnit({ ...expected, unit }, { groupsDigits: true }));
	return (
		<Feedback
			tone={isRight(verdict) ? "right" : "neutral"}
			title={isRight(verdict) ? `${labels.right}. ${solution}` : solution}
		>
			<LessonText text={block.feedback} blockIndex={index} />
		</Feedback>
	);
}
