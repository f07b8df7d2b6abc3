/** Edits an assignment of the library: its title, deadline, lessons, questions and points. */
import { Pencil } from "lucide-react";
import { type ReactElement, useState } from "react";
import { assignmentLimits } from "../../../application/assignment/assignment.ts";
import type { CorrectionChoices, CorrectionReview } from "../../../application/assignment/correction/correction.ts";
import type { ReviewedLesson } from "../../../application/contract/assignment-calls.ts";
import { plainLine } from "../../../application/lesson/text/lesson-text.ts";
import { useApp } from "../../parts/context.ts";
import { DeadlineField } from "../../parts/DeadlineField.tsx";
import { Dialog } from "../../parts/Dialog.tsx";
import { useIsTestingSeeds } from "../../parts/SeedTestProgress.tsx";
import { strings } from "../../strings.ts";
import { LessonFilesButton, PickedLessonList } from "./LessonPicker.tsx";
import { Changes, Reviewing, usePendingCorrection } from "./PendingChanges.tsx";
import { PointsField } from "./QuestionPoints.tsx";
import { hasEntries } from "./state/corrections.ts";
import { SubmitBar, TeachingForm } from "./TeachingForm.tsx";

const labels = strings.correcting;
const questionCharsMax = 80;

export function EditAssignmentDialog({ assignment }: { readonly assignment: string }): ReactElement {
	const app = useApp();
	const { teaching } = app;
	const { corrections } = teaching;
	const correction = usePendingCorrection(assignment);
	const isTesting = useIsTestingSeeds();
	const { form, reviewed, problem } = correction;
	const choose = (changes: Partial<CorrectionChoices>): void => corrections.choose(assignment, changes);
	const save = async (isOpen: () => boolean): Promise<void> => {
		if (!(await corrections.apply([assignment]))) return;
		if (isOpen()) app.openDialog(null);
		await teaching.refresh();
	};
	const discard = (): void => {
		corrections.reset(assignment);
		app.openDialog(null);
	};
	return (
		<Dialog title={labels.title} onClose={() => app.openDialog(null)}>
			<TeachingForm submit={save}>
				{reviewed === undefined && problem === null && <Reviewing />}
				{reviewed !== undefined && (
					<fieldset className="pending-changes" disabled={isTesting}>
						<div className="making-counts">
							<label className="field">
								<span>{strings.making.name}</span>
								<input
									className="input"
									maxLength={assignmentLimits.titleChars}
									value={form.choices.title ?? reviewed.title}
									onChange={({ target }) => choose({ title: target.value })}
								/>
							</label>
							<DeadlineField
								deadline={form.choices.deadline === undefined ? reviewed.deadline : form.choices.deadline}
								change={(deadline) => choose({ deadline })}
							/>
						</div>
						<Lessons assignment={assignment} lessons={reviewed.lessons} />
						{reviewed.review.answers.map(
							({ name, after, inKey, inLesson, isKept }) =>
								isKept && (
									<p key={name} className="soft">
										{labels.lessonIsBehind(plainLine(after, questionCharsMax), { inKey, inLesson })}
									</p>
								),
						)}
						<PickedLessonList picked={form.picked} onChange={(picked) => corrections.edit(assignment, { picked })} />
						<LessonFilesButton
							label={labels.useFile}
							read={() => ({ picked: corrections.of(assignment).form.picked, takenIds: [] })}
							onChange={(picked) => corrections.edit(assignment, { picked })}
						/>
						<Questions questions={reviewed.review.questions} choices={form.choices} choose={choose} />
					</fieldset>
				)}
				<Changes assignment={assignment} correction={correction} />
				<SubmitBar label={labels.save}>
					{hasEntries(correction) && (
						<button type="button" className="button quiet" onClick={discard}>
							{labels.discard}
						</button>
					)}
				</SubmitBar>
			</TeachingForm>
		</Dialog>
	);
}

function Lessons({
	assignment,
	lessons,
}: {
	readonly assignment: string;
	readonly lessons: readonly ReviewedLesson[];
}): ReactElement {
	const app = useApp();
	const [isOpening, setOpening] = useState(false);
	const edit = async (part: number): Promise<void> => {
		// A double click must not put two copies into the library.
		if (isOpening) return;
		setOpening(true);
		await app.teaching.editLesson(assignment, part).catch((error: unknown) => app.fail(error, { isOfDialog: true }));
		setOpening(false);
	};
	return (
		<ol className="rows">
			{lessons.map(({ title, isEditable }, part) => (
				// biome-ignore lint/suspicious/noArrayIndexKey: the lessons of an assignment keep their positions
				<li key={part} className="teaching-row">
					<div>
						<strong>{title}</strong>
						{!isEditable && <p className="soft">{labels.needsFile}</p>}
					</div>
					{isEditable && (
						<button
							type="button"
							className="button"
							aria-label={strings.teaching.editLessonOf(title)}
							onClick={() => void edit(part)}
						>
							<Pencil aria-hidden="true" /> {strings.teaching.editLesson}
						</button>
					)}
				</li>
			))}
		</ol>
	);
}

interface QuestionsProps {
	readonly questions: CorrectionReview["questions"];
	readonly choices: CorrectionChoices;
	choose(changes: Partial<CorrectionChoices>): void;
}

function Questions({ questions, choices, choose }: QuestionsProps): ReactElement | null {
	if (questions.length === 0) return null;
	const toggle = (list: "add" | "withdraw", name: string): void =>
		choose({
			[list]: choices[list].includes(name) ? choices[list].filter((other) => other !== name) : [...choices[list], name],
		});
	return (
		<details className="making-points" open={questions.some(({ wasAssigned }) => !wasAssigned)}>
			<summary>{labels.questions}</summary>
			<fieldset aria-label={labels.questions}>
				{questions.map(({ name, text, wasAssigned, points }) => {
					const isIncluded = wasAssigned ? !choices.withdraw.includes(name) : choices.add.includes(name);
					return (
						<div key={name}>
							<label title={text}>
								<input
									type="checkbox"
									checked={isIncluded}
									onChange={() => toggle(wasAssigned ? "withdraw" : "add", name)}
								/>{" "}
								{!wasAssigned && <span className="chip">{labels.notAssigned}</span>}{" "}
								<span className="soft">{name}</span> {text}
							</label>
							<PointsField
								label={labels.pointsOf(name)}
								points={points}
								change={(value) => choose({ points: { ...choices.points, [name]: value } })}
							/>
						</div>
					);
				})}
			</fieldset>
		</details>
	);
}
