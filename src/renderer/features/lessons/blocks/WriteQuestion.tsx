/** A free-text question. It is not marked automatically; the student compares it with a model answer. */
import { type ReactElement, useId } from "react";
import { lessonLimits } from "../../../../teaching/lesson/lesson.ts";
import { strings } from "../../../strings.ts";
import { useLesson, useLessonState } from "../context.ts";
import { LessonText } from "../LessonText.tsx";
import { currentInput } from "../state/lesson-state.ts";
import type { BlockProps } from "./block-props.ts";
import { SavedAnswer } from "./SavedAnswer.tsx";

const labels = strings.lesson.question;

export function WriteQuestion({ block, progress, index }: BlockProps<"write">): ReactElement {
	const { text, start, model, criteria } = block;
	const lesson = useLesson();
	const state = useLessonState((lessonState) => lessonState);
	const answer = currentInput(state, progress);
	const isClosed = progress.status !== "open";
	const inputId = useId();
	const toggleCriterion = (criterion: number): void => {
		const { chosen } = answer;
		void lesson.submit(progress, {
			text: answer.text,
			chosen: chosen.includes(criterion) ? chosen.filter((ticked) => ticked !== criterion) : [...chosen, criterion],
		});
	};
	return (
		<div className="question">
			<label htmlFor={inputId}>
				<LessonText text={text} blockIndex={index} isInline />
			</label>
			<textarea
				id={inputId}
				className="input"
				dir="auto"
				rows={3}
				maxLength={lessonLimits.textChars}
				placeholder={start}
				value={answer.text}
				readOnly={isClosed}
				onChange={({ currentTarget }) => void lesson.edit(progress, { text: currentTarget.value })}
			/>
			<SavedAnswer progress={progress} />
			{isClosed && !state.isAssigned && (
				<>
					<section className="model" aria-label={labels.model}>
						<strong>{labels.model}</strong>
						<LessonText text={model} blockIndex={index} />
					</section>
					{criteria.length > 0 && (
						<fieldset className="criteria">
							<legend>{labels.criteria(criteria.length)}</legend>
							{criteria.map((criterion, criterionIndex) => (
								<label key={criterion}>
									<input
										type="checkbox"
										checked={answer.chosen.includes(criterionIndex)}
										onChange={() => toggleCriterion(criterionIndex)}
									/>
									<LessonText text={criterion} blockIndex={index} isInline />
								</label>
							))}
						</fieldset>
					)}
				</>
			)}
		</div>
	);
}
