/** The open question of a walkthrough, and the response to its answer. */
import { type ReactElement, useEffect, useId, useRef } from "react";
import { optionLabel } from "../../../../teaching/lesson/option-references.ts";
import { findReferences } from "../../../../teaching/lesson/pictures/pictures.ts";
import { shownOrder } from "../../../../teaching/lesson/shuffle.ts";
import { Feedback } from "../blocks/Feedback.tsx";
import { useLesson } from "../context.ts";
import { focusMainButton } from "../input-focus.ts";
import { LessonText } from "../LessonText.tsx";
import { singleClick } from "../single-click.ts";
import { shuffleSalt } from "../state/lesson-state.ts";
import { type Walk, walkPosition } from "../state/walk.ts";
import { walkthroughStrings as labels } from "../strings/walkthrough.ts";
import "./walk-question.css";

export function WalkQuestion({ walk }: { readonly walk: Walk }): ReactElement | null {
	const lesson = useLesson();
	const position = walk.index + 1;
	const question = walk.questions[position];
	const groupRef = useRef<HTMLFieldSetElement>(null);
	// On the group, one more Enter neither skips the question nor chooses an option.
	useEffect(() => {
		if (question != null) groupRef.current?.focus({ preventScroll: true });
	}, [question]);
	if (question == null) return null;
	const answer = (option: number): void => {
		lesson.walkthrough.answer(option);
		focusMainButton();
	};
	const salt = shuffleSalt(lesson.state, `${walk.key} ${position}`);
	// Only practice has these questions.
	const { order, labelStyle } = shownOrder(question, { salt, isAssigned: false });
	const textOf = (option: number): string =>
		`${labelStyle === null ? "" : `**${optionLabel(labelStyle, option)}.** `}${question.options[option]?.text ?? ""}`;
	return (
		<fieldset ref={groupRef} className="choices walk-question" tabIndex={-1}>
			<legend>
				<LessonText text={question.text} blockIndex={0} isInline />
			</legend>
			{order.map((option) => (
				<WalkOption key={option} text={textOf(option)} onChoose={() => answer(option)} />
			))}
		</fieldset>
	);
}

function WalkOption({ text, onChoose }: { readonly text: string; readonly onChoose: () => void }): ReactElement {
	const labelId = useId();
	const label = <LessonText text={text} blockIndex={0} isInline />;
	if (findReferences(text).length === 0)
		return (
			<button type="button" className="choice" onClick={singleClick(onChoose)}>
				{label}
			</button>
		);
	// A picture is a button too, and buttons cannot be nested.
	return (
		<div className="choice has-picture">
			<button type="button" aria-labelledby={labelId} onClick={singleClick(onChoose)} />
			<span id={labelId}>{label}</span>
		</div>
	);
}

/**
 * The question before the sentence at `position`, with the response to the student's answer, or else the right one. Only
 * the current sentence has it: without the response, the sentence would read as the answer to a question about another case.
 */
export function WalkResponse({
	walk,
	position,
}: {
	readonly walk: Walk;
	readonly position: number;
}): ReactElement | null {
	const question = walk.questions[position];
	if (question == null || position !== walkPosition(walk)) return null;
	const chosen = question.options[walk.answers.get(position) ?? -1];
	const rightText = question.options.find(({ isRight }) => isRight)?.text ?? "";
	return (
		<div className="walk-response">
			<LessonText text={question.text} blockIndex={0} />
			{chosen === undefined && (
				<Feedback tone="neutral" title={labels.skipped}>
					<LessonText text={labels.rightAnswer(rightText)} blockIndex={0} />
				</Feedback>
			)}
			{chosen !== undefined && (
				<Feedback tone={chosen.isRight ? "right" : "wrong"} title={chosen.isRight ? labels.right : labels.wrong}>
					<LessonText text={labels.chosenAnswer(chosen.text)} blockIndex={0} />
					{chosen.feedback !== "" && <LessonText text={chosen.feedback} blockIndex={0} />}
					{!chosen.isRight && <LessonText text={labels.rightAnswer(rightText)} blockIndex={0} />}
				</Feedback>
			)}
		</div>
	);
}
