/** Lets the teacher override the default points of each question in a new assignment. */

import { type ReactElement, useState } from "react";
import type { CallRequest } from "../../../contract/calls.ts";
import { assignmentLimits } from "../../../teaching/assignment/assignment.ts";
import { roundPoints, sumPositive } from "../../../teaching/assignment/key-criteria.ts";
import { qualifiedQuestionId } from "../../../teaching/assignment/questions.ts";
import { plainLine } from "../../../teaching/lesson/text/lesson-text.ts";
import { strings } from "../../strings.ts";
import type { Points } from "./state/assignment-maker.ts";
import { useLessonQuestions } from "./use-lesson-questions.ts";

const labels = strings.making;

interface QuestionPointsProps {
	readonly lessons: CallRequest<"assignments.questions">["lessons"];
	readonly points: Points;
	change(points: Points): void;
}

interface PointsFieldProps {
	readonly label: string;
	readonly points: number;
	change(points: number): void;
}

export function PointsField({ label, points, change }: PointsFieldProps): ReactElement {
	return (
		<input
			className="input number"
			type="number"
			aria-label={label}
			required
			min={0}
			max={assignmentLimits.pointsMax}
			step={points % 0.5 === 0 ? 0.5 : 0.01}
			defaultValue={points}
			onChange={({ target }) => target.validity.valid && change(target.valueAsNumber)}
		/>
	);
}

export function QuestionPoints({ lessons, points, change }: QuestionPointsProps): ReactElement {
	const [isOpen, setOpen] = useState(false);
	const loadedLessons = useLessonQuestions(lessons, { isWanted: isOpen, reportsErrors: true });
	const allPoints = loadedLessons.flatMap(({ lesson, questions }) =>
		questions.map(({ question, defaultPoints }) => points[qualifiedQuestionId(lesson, question)] ?? defaultPoints),
	);
	return (
		<details className="making-points" onToggle={(event) => setOpen(event.currentTarget.open)}>
			<summary>{labels.points}</summary>
			{isOpen && loadedLessons.length > 0 && (
				<>
					{loadedLessons.map(({ lesson, title, questions }) => (
						<fieldset key={lesson}>
							<legend>{title}</legend>
							{questions.map(({ question, text, defaultPoints }, index) => {
								const name = qualifiedQuestionId(lesson, question);
								const label = labels.questionLabel(index + 1, plainLine(text, 1_000));
								return (
									<div key={name} title={plainLine(text, 1_000)}>
										<span aria-hidden="true">{label}</span>
										<PointsField
											label={label}
											points={points[name] ?? defaultPoints}
											change={(value) => change({ ...points, [name]: value })}
										/>
									</div>
								);
							})}
						</fieldset>
					))}
					<p role="status">
						<strong>{labels.pointsSum(allPoints.length, roundPoints(sumPositive(allPoints)))}</strong>
					</p>
				</>
			)}
		</details>
	);
}
