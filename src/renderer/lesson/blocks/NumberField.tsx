/** A number input that shows the parsed value, or the parse error. */
import { type ReactElement, useId } from "react";
import { nounAfter } from "../../../shared/lesson/noun-after-number.ts";
import { numberText, readTypedNumber } from "../../../shared/lesson/typed-number.ts";
import { inputOf, isRejected } from "../../state/lesson/lesson-state.ts";
import { strings } from "../../strings.ts";
import { useLesson, useLessonState } from "../context.ts";
import { LessonText } from "../LessonText.tsx";
import type { BlockProps } from "./block-props.ts";

export function NumberField({ block, progress, index }: BlockProps<"number" | "try">): ReactElement {
	const lesson = useLesson();
	const state = useLessonState((lessonState) => lessonState);
	const [inputId, descriptionId] = [useId(), useId()];
	const { text } = inputOf(state, progress);
	const { status, verdict } = progress;
	const parsed = isRejected(state, progress) && verdict !== null && "problem" in verdict ? verdict : readTypedNumber(text, block.unit);
	const hasText = text.trim() !== "";
	return (
		<>
			<label htmlFor={inputId}>
				<LessonText text={block.text} block={index} isLine />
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
					onKeyDown={({ key, repeat }) => key === "Enter" && !repeat && status === "open" && void lesson.act()}
				/>
				{nounAfter(text, block.unit, state.lesson)}
			</span>
			<p id={descriptionId} className="number-reading" aria-live="polite">
				{hasText &&
					("problem" in parsed
						? parsed.problem
						: strings.lesson.question.readAs(numberText({ ...parsed, unit: nounAfter(String(parsed.value), parsed.unit, state.lesson) })))}
			</p>
		</>
	);
}
