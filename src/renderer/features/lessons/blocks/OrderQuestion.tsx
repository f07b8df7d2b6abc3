/** An ordering question; items are moved with up and down buttons. */

import { ArrowDown, ArrowUp } from "lucide-react";
import type { ReactElement } from "react";
import { isRight } from "../../../../teaching/lesson/questions/verdict.ts";
import { stripMarkdown } from "../../../../teaching/lesson/text/lesson-text.ts";
import { strings } from "../../../strings.ts";
import { useLesson, useLessonState } from "../context.ts";
import { LessonText } from "../LessonText.tsx";
import { currentInput, isRejected } from "../state/lesson-state.ts";
import type { BlockProps } from "./block-props.ts";
import { Feedback } from "./Feedback.tsx";
import { SavedAnswer } from "./SavedAnswer.tsx";

const labels = strings.lesson.question;

export function OrderQuestion({ block, progress, index }: BlockProps<"order">): ReactElement {
	const { text, items, feedback } = block;
	const lesson = useLesson();
	const state = useLessonState((lessonState) => lessonState);
	const order = currentInput(state, progress).chosen;
	const isClosed = progress.status !== "open";
	const isSolved = isRight(progress.verdict);
	const swap = (slot: number, other: number): void => {
		const next = [...order];
		[next[slot], next[other]] = [next[other] as number, next[slot] as number];
		void lesson.edit(progress, { chosen: next });
	};
	return (
		<fieldset className="question">
			<legend>
				<LessonText text={text} blockIndex={index} isInline />
			</legend>
			<ol className="order">
				{order.map((item, slot) => (
					<li key={item} className="order-item">
						<span className="number">{slot + 1}</span>
						<LessonText text={items[item] ?? ""} blockIndex={index} isInline />
						{!isClosed && (
							<span className="order-buttons">
								<button
									type="button"
									className="button quiet icon"
									aria-label={labels.up(stripMarkdown(items[item] ?? ""))}
									aria-disabled={slot === 0}
									onClick={() => slot > 0 && swap(slot, slot - 1)}
								>
									<ArrowUp aria-hidden="true" />
								</button>
								<button
									type="button"
									className="button quiet icon"
									aria-label={labels.down(stripMarkdown(items[item] ?? ""))}
									aria-disabled={slot === items.length - 1}
									onClick={() => slot < items.length - 1 && swap(slot, slot + 1)}
								>
									<ArrowDown aria-hidden="true" />
								</button>
							</span>
						)}
					</li>
				))}
			</ol>
			<SavedAnswer progress={progress} />
			{isRejected(state, progress) && (
				<Feedback tone="wrong" title={labels.tryAgain}>
					{labels.inPosition(order.filter((item, position) => item === position).length, items.length)}
				</Feedback>
			)}
			{isClosed && !state.isAssigned && (
				<Feedback tone={isSolved ? "right" : "neutral"} title={isSolved ? labels.right : labels.order}>
					{!isSolved && (
						<ol className="order-right">
							{items.map((item) => (
								<li key={item}>
									<LessonText text={item} blockIndex={index} isInline />
								</li>
							))}
						</ol>
					)}
					<LessonText text={feedback} blockIndex={index} />
				</Feedback>
			)}
		</fieldset>
	);
}
