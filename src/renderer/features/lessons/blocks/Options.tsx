/** A multiple-choice question or prediction. The class view adds hand counts for two votes. */

import { CircleCheck, CircleX, MessagesSquare, Minus, Plus } from "lucide-react";
import { type ReactElement, useId } from "react";
import type { BlockOf } from "../../../../teaching/lesson/lesson.ts";
import { optionLabel } from "../../../../teaching/lesson/option-references.ts";
import { shownOrder } from "../../../../teaching/lesson/shuffle.ts";
import { stripMarkdown } from "../../../../teaching/lesson/text/lesson-text.ts";
import { strings } from "../../../strings.ts";
import { useLesson, useLessonState } from "../context.ts";
import { LessonText } from "../LessonText.tsx";
import { currentInput, isRejected, shuffleSalt } from "../state/lesson-state.ts";
import type { BlockProps } from "./block-props.ts";
import { Feedback } from "./Feedback.tsx";
import { SavedAnswer } from "./SavedAnswer.tsx";

const labels = strings.lesson.question;

export function Options({ block: question, progress, index }: BlockProps<"predict" | "choice">): ReactElement {
	const lesson = useLesson();
	const state = useLessonState((lessonState) => lessonState);
	const { isAssigned } = state;
	const answer = currentInput(state, progress);
	const { isClassView } = state;
	// A prediction is final as soon as its run plays.
	const isClosed =
		progress.status !== "open" ||
		(question.kind === "predict" && state.work.blocks.get(progress.key)?.attempts[0] !== undefined);
	const mistakes = question.options.filter(({ isRight }, option) => !isRight && answer.chosen.includes(option));
	const groupName = useId();
	const isMultiSelect = question.kind === "choice" && question.severalRight;
	const isShort = question.options.length === 2 && question.options.every(({ text }) => text.length < 12);
	const { order, labelStyle } = shownOrder(question, { salt: shuffleSalt(state, progress.key), isAssigned });
	const choose = (option: number): void => {
		const { chosen } = answer;
		const next = !isMultiSelect
			? [option]
			: chosen.includes(option)
				? chosen.filter((other) => other !== option)
				: [...chosen, option];
		void lesson.edit(progress, { chosen: next });
	};
	return (
		<fieldset className={isShort && !isClosed && !isClassView ? "choices is-short" : "choices"}>
			<legend>
				<LessonText text={question.text} blockIndex={index} isInline />
				{isMultiSelect && <small>{labels.several}</small>}
			</legend>
			{order.map((option) => {
				const { text, isRight, feedback } = question.options[option] as (typeof question.options)[number];
				const isChosen = answer.chosen.includes(option);
				const label = labelStyle !== null && <b>{optionLabel(labelStyle, option)}.</b>;
				if (isClosed) {
					// The result of a prediction is shown by the run, not by the question.
					const isMarked = question.kind === "choice" && !isAssigned && (isChosen || isRight);
					// The other options make room for the text that follows. A class sees the votes for each.
					const isNeeded = isMarked || isChosen || isClassView || labelStyle !== null;
					if (!isNeeded && answer.chosen.length > 0) return null;
					return (
						<div
							key={option}
							className={`choice is-given ${isChosen ? "is-chosen" : ""} ${isMarked ? (isRight ? "is-right" : "is-wrong") : ""}`}
						>
							{isMarked &&
								(isRight ? (
									<CircleCheck className="choice-sign" aria-hidden="true" />
								) : (
									<CircleX className="choice-sign" aria-hidden="true" />
								))}
							{label}
							<div className="choice-body">
								<LessonText text={text} blockIndex={index} isInline />
								{(isMarked || isChosen) && (
									<small className="choice-word">
										{isMarked
											? isRight
												? isChosen
													? labels.right
													: labels.rightAnswer
												: labels.wrong
											: labels.chosen}
									</small>
								)}
								{isMarked && feedback !== "" && <LessonText text={feedback} blockIndex={index} />}
							</div>
							{isClassView && <VoteResults question={question} option={option} />}
						</div>
					);
				}
				return (
					<div key={option} className="choice-row">
						<label className="choice">
							<input
								type={isMultiSelect ? "checkbox" : "radio"}
								name={groupName}
								checked={isChosen}
								onChange={() => choose(option)}
							/>
							{label}
							<LessonText text={text} blockIndex={index} isInline />
						</label>
						{isClassView && <HandCounts question={question} option={option} />}
					</div>
				);
			})}
			{isClassView && !isClosed && <Discussion question={question} />}
			{question.kind === "choice" && <SavedAnswer progress={progress} />}
			{isRejected(state, progress) && (
				<Feedback tone="wrong" title={labels.tryAgain}>
					{mistakes.length === 0
						? labels.incomplete
						: mistakes.map(({ text, feedback }) => <LessonText key={text} text={feedback} blockIndex={index} />)}
				</Feedback>
			)}
		</fieldset>
	);
}

interface VoteProps {
	readonly question: BlockOf<"predict" | "choice">;
	readonly option: number;
}

/** Inputs for an option's hand count: the teacher uses the buttons or types a number. */
function HandCounts({ question: { id, options }, option }: VoteProps): ReactElement {
	const lesson = useLesson();
	const countsByRound = useLessonState((state) => state.work.votes.get(id));
	const isSecondVote = useLessonState(({ discussed }) => discussed.has(id));
	const rounds = isSecondVote ? ([0, 1] as const) : ([0] as const);
	const classLabels = strings.lesson.class;
	const text = stripMarkdown(options[option]?.text ?? "");
	return (
		<span className="hands">
			{rounds.map((vote) => {
				const count = countsByRound?.[vote]?.[option] ?? 0;
				const isOpen = vote === rounds.length - 1;
				const setCount = (next: number): void =>
					lesson.classView.recordVotes(id, { vote, option, options: options.length, hands: next });
				const label = classLabels.voteCount(text, vote === 0 ? classLabels.first : classLabels.second);
				if (!isOpen)
					return (
						<output key={vote} aria-label={label} className="number">
							{count}
						</output>
					);
				return (
					<span key={vote} className="hands-count">
						<button
							type="button"
							className="button icon"
							aria-label={classLabels.less(text)}
							onClick={() => setCount(count - 1)}
						>
							<Minus aria-hidden="true" />
						</button>
						<input
							className="input number"
							inputMode="numeric"
							aria-label={label}
							value={count}
							onChange={({ currentTarget }) => setCount(Number.parseInt(currentTarget.value, 10) || 0)}
						/>
						<button
							type="button"
							className="button icon"
							aria-label={classLabels.more(text)}
							onClick={() => setCount(count + 1)}
						>
							<Plus aria-hidden="true" />
						</button>
					</span>
				);
			})}
		</span>
	);
}

/** An option's vote results, before and after the discussion. */
export function VoteResults({ question: { id }, option }: VoteProps): ReactElement | null {
	const countsByRound = useLessonState((state) => state.work.votes.get(id));
	if (countsByRound === undefined) return null;
	const classLabels = strings.lesson.class;
	const votes = countsByRound.filter((vote) => vote.some((count) => count > 0));
	return (
		<dl className="hands-shown">
			{votes.map((vote, index) => {
				const max = Math.max(1, ...votes.flat());
				const count = vote[option] ?? 0;
				const name = index === 0 ? classLabels.first : classLabels.second;
				return (
					<div key={name}>
						<dt>{name}</dt>
						<dd>
							<meter min={0} max={max} value={count} aria-label={name} /> <span className="number">{count}</span>
						</dd>
					</div>
				);
			})}
		</dl>
	);
}

function Discussion({ question: { id } }: Pick<VoteProps, "question">): ReactElement {
	const lesson = useLesson();
	const classLabels = strings.lesson.class;
	const countsByRound = useLessonState((state) => state.work.votes.get(id));
	const total = (countsByRound?.[0] ?? []).reduce((sum, count) => sum + count, 0);
	const isSecondVote = useLessonState(({ discussed }) => discussed.has(id));
	if (isSecondVote)
		return (
			<p className="discussion" role="status">
				<strong>{classLabels.voteAgain}</strong> {classLabels.discussHint}
			</p>
		);
	return (
		<p className="discussion">
			<span className="soft number">{classLabels.total(total)}</span>
			<button
				type="button"
				className="button"
				aria-disabled={total === 0}
				onClick={() => total > 0 && lesson.classView.discuss(id)}
			>
				<MessagesSquare aria-hidden="true" /> {classLabels.discuss}
			</button>
		</p>
	);
}
