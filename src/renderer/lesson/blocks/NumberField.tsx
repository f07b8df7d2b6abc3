/** A field for a number. It shows how the input is understood, or asks for a correction. */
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
	const state = useLessonState((all) => all);
	const [field, note] = [useId(), useId()];
	const { text } = inputOf(state, progress);
	const { status, verdict } = progress;
	const read = isRejected(state, progress) && verdict !== null && "problem" in verdict ? verdict : readTypedNumber(text, block.unit);
	const hasText = text.trim() !== "";
	return (
		<>
			<label htmlFor={field}>
				<LessonText text={block.text} block={index} isLine />
			</label>
			<span className="question-number">
				<input
					id={field}
					className="input number"
					autoComplete="off"
					spellCheck={false}
					maxLength={60}
					value={text}
					readOnly={status !== "open"}
					aria-describedby={note}
					aria-invalid={hasText && "problem" in read}
					onChange={({ currentTarget }) => void lesson.edit(progress, { text: currentTarget.value })}
					onKeyDown={({ key, repeat }) => key === "Enter" && !repeat && status === "open" && void lesson.act()}
				/>
				{nounAfter(text, block.unit, state.lesson)}
			</span>
			<p id={note} className="number-reading" aria-live="polite">
				{hasText &&
					("problem" in read
						? read.problem
						: strings.lesson.question.readAs(numberText({ ...read, unit: nounAfter(String(read.value), read.unit, state.lesson) })))}
			</p>
		</>
	);
}
