/** A number input that shows the parsed value, or the parse error. */
import { type ReactElement, useId } from "react";
import { readNewNumber } from "../../../../teaching/lesson/progress/parameter-value.ts";
import { inflectNoun } from "../../../../teaching/lesson/text/noun-after-number.ts";
import { formatNumberWithUnit, readTypedNumber } from "../../../../teaching/lesson/text/typed-number.ts";
import { strings } from "../../../strings.ts";
import { useLesson, useLessonState } from "../context.ts";
import { LessonText } from "../LessonText.tsx";
import { currentInput, isRejected } from "../state/lesson-state.ts";
import type { BlockProps } from "./block-props.ts";

export function NumberField({ block, progress, index }: BlockProps<"number" | "try">): ReactElement {
	const lesson = useLesson();
	const state = useLessonState((lessonState) => lessonState);
	const inputId = useId();
	const descriptionId = useId();
	const { text } = currentInput(state, progress);
	const { status, verdict } = progress;
	const typed = status === "open" ? readNewNumber(block, text) : readTypedNumber(text, block.unit);
	const parsed = isRejected(state, progress) && verdict !== null && "problem" in verdict ? verdict : typed;
	const hasText = text.trim() !== "";
	return (
		<>
			<label htmlFor={inputId}>
				<LessonText text={block.text} blockIndex={index} isInline />
			</label>
			<span className="question-number">
				<input
					id={inputId}
					className="input number"
					autoComplete="off"
					spellCheck={false}
					maxLength={60}
					value={text}
					readOnly={status !== "open"}
					aria-describedby={descriptionId}
					aria-invalid={hasText && "problem" in parsed}
					onChange={({ currentTarget }) => void lesson.edit(progress, { text: currentTarget.value })}
					onKeyDown={({ key, repeat }) =>
						key === "Enter" && !repeat && status === "open" && void lesson.performMainAction()
					}
				/>
				{inflectNoun(text, block.unit, state.lesson)}
			</span>
			<p id={descriptionId} className="number-reading" aria-live="polite">
				{hasText &&
					("problem" in parsed
						? parsed.problem
						: strings.lesson.question.readAs(
								formatNumberWithUnit({ ...parsed, unit: inflectNoun(String(parsed.value), parsed.unit, state.lesson) }),
							))}
			</p>
		</>
	);
}
