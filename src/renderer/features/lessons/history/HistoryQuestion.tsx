/** The text and feedback of a `history` question. The student answers it on the stage; see HistoryStage.tsx. */

import { type ReactElement, useMemo } from "react";
import { allowedOrders, orderedOperations } from "../../../../teaching/lesson/consistency/orders.ts";
import { describeOrderRule, writePlacement } from "../../../../teaching/lesson/consistency/placement.ts";
import { isRight } from "../../../../teaching/lesson/questions/verdict.ts";
import { strings } from "../../../strings.ts";
import type { BlockProps } from "../blocks/block-props.ts";
import { Feedback } from "../blocks/Feedback.tsx";
import { SavedAnswer } from "../blocks/SavedAnswer.tsx";
import { useLesson, useLessonState } from "../context.ts";
import { LessonText } from "../LessonText.tsx";
import { isRejected } from "../state/lesson-state.ts";
import { describeMistake, readQuestionState } from "./question-state.ts";
import { historyQuestionStrings as labels } from "./strings.ts";

export function HistoryQuestion({ block, progress, index }: BlockProps<"history">): ReactElement {
	const lesson = useLesson();
	const state = useLessonState((lessonState) => lessonState);
	const { placement, mistake } = readQuestionState(state, progress, block);
	const { moments, deniesOrder } = placement;
	const isOpen = progress.status === "open";
	const isSolved = isRight(progress.verdict);
	const orderCount = useMemo(() => [...allowedOrders(block)].length, [block]);
	const toggleDenial = (): void => void lesson.edit(progress, writePlacement({ moments, deniesOrder: !deniesOrder }));
	return (
		<fieldset className="question">
			<legend>
				<LessonText text={block.text} blockIndex={index} isInline />
			</legend>
			{isOpen && <p className="soft">{labels.placed(moments.size, orderedOperations(block).length)}</p>}
			{(isOpen || (state.isAssigned && deniesOrder)) && (
				<div className="choice-row">
					<label className="choice">
						<input type="checkbox" checked={deniesOrder} disabled={!isOpen} onChange={toggleDenial} />
						{labels.noOrder}
					</label>
				</div>
			)}
			<SavedAnswer progress={progress} />
			{isRejected(state, progress) && (
				<Feedback tone="wrong" title={strings.lesson.question.tryAgain}>
					{mistake === undefined ? deniesOrder && labels.orderExists : describeMistake(block, mistake)}
				</Feedback>
			)}
			{!isOpen && !state.isAssigned && (
				<Feedback
					tone={isSolved ? "right" : "neutral"}
					title={isSolved ? strings.lesson.question.right : deniesOrder ? labels.noOrder : labels.solution}
				>
					<p>{deniesOrder ? labels.searched(orderCount, describeOrderRule(block)) : labels.explained}</p>
					<LessonText text={block.feedback} blockIndex={index} />
				</Feedback>
			)}
		</fieldset>
	);
}
