/** The one place where the questions of an assignment are withdrawn, brought back, added and given points. */
import type { ReactElement } from "react";
import {
	type CorrectionChoices,
	isIncluded,
	type ListedQuestion,
} from "../../../teaching/assignment/correction/correction.ts";
import { strings } from "../../strings.ts";
import { PointsField } from "./QuestionPoints.tsx";
import { toggleQuestion } from "./state/corrections.ts";
import "./question-list.css";

const labels = strings.correcting;

interface QuestionListProps {
	readonly questions: readonly ListedQuestion[];
	readonly choices: CorrectionChoices;
	readonly isOpen: boolean;
	choose(changes: Partial<CorrectionChoices>): void;
}

export function QuestionList({ questions, choices, isOpen, choose }: QuestionListProps): ReactElement {
	const needsLook = questions.some(({ state }) => state !== "assigned" && state !== "unassigned");
	return (
		<details className="question-list" open={isOpen || needsLook}>
			<summary>{labels.questions}</summary>
			<ul>
				{questions.map((question) => (
					<Row key={question.name} question={question} choices={choices} choose={choose} />
				))}
			</ul>
		</details>
	);
}

/** A form that shrinks while it is scrolled to its end would move another row under the pointer. */
function keepHeight(form: HTMLFormElement | null): void {
	if (form !== null) form.style.minBlockSize = `${form.offsetHeight}px`;
}

function Row({
	question,
	choices,
	choose,
}: { readonly question: ListedQuestion } & Pick<QuestionListProps, "choices" | "choose">): ReactElement {
	const { name, text, state, points } = question;
	const counts = isIncluded(question, choices);
	const hasCounted = state === "assigned" || state === "withdrawn";
	const actions = hasCounted ? labels.actions.assigned : labels.actions.other;
	const action = counts ? actions.remove : actions.include;
	return (
		<li>
			<span className={counts ? undefined : "soft"}>
				{text} <small className="soft">{name}</small>
			</span>
			{counts ? (
				<PointsField
					label={labels.pointsOf(name)}
					points={choices.points[name] ?? points}
					change={(value) => choose({ points: { ...choices.points, [name]: value } })}
				/>
			) : (
				<span className="chip">{hasCounted ? labels.withdrawn : labels.notAssigned}</span>
			)}
			<button
				type="button"
				className="button"
				aria-label={`${action}: ${text}`}
				onClick={({ currentTarget }) => {
					keepHeight(currentTarget.form);
					choose(toggleQuestion(question, choices));
				}}
			>
				{action}
			</button>
		</li>
	);
}
