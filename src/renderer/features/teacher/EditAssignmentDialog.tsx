/** Edits an assignment of the library: its title, deadline, lessons, questions and points. */
import { Pencil } from "lucide-react";
import { type ReactElement, useState } from "react";
import type { ReviewedLesson } from "../../../contract/assignment-calls.ts";
import { assignmentLimits } from "../../../teaching/assignment/assignment.ts";
import type { CorrectionChoices } from "../../../teaching/assignment/correction/correction.ts";
import { plainLine } from "../../../teaching/lesson/text/lesson-text.ts";
import { toKeyCorrections } from "../../../teaching/marking/question-list.ts";
import { useApp } from "../../parts/context.ts";
import { DeadlineField } from "../../parts/DeadlineField.tsx";
import { Dialog } from "../../parts/Dialog.tsx";
import { useIsTestingSeeds } from "../../parts/SeedTestProgress.tsx";
import { strings } from "../../strings.ts";
import { CorrectionPreview } from "../marking/CorrectionPreview.tsx";
import { LessonFilesButton, PickedLessonList } from "./LessonPicker.tsx";
import { Changes, Reviewing, usePendingCorrection } from "./PendingChanges.tsx";
import { QuestionList } from "./QuestionList.tsx";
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
	const isMarking = app.state.page === "marking";
	const questions = reviewed?.hasHandIns === true ? toKeyCorrections(reviewed.review.questions, form.choices) : [];
	const [previewed, setPreviewed] = useState("");
	// The teacher sees whose points change before they do.
	const isReady = questions.length === 0 || previewed === JSON.stringify({ questions });
	const save = async (isOpen: () => boolean): Promise<void> => {
		if (!isReady || !(await corrections.apply([assignment]))) return;
		if (isOpen()) app.openDialog(null);
		if (isMarking) await app.marking.open(assignment);
		await teaching.refresh();
	};
	const discard = (): void => {
		corrections.reset(assignment);
		app.openDialog(null);
	};
	const close = (): void => {
		app.openDialog(null);
		if (hasEntries(correction) && !isTesting) app.notify("note", labels.notSaved);
	};
	return (
		<Dialog title={labels.title} className="edit-assignment" ignoresBackdrop={hasEntries(correction)} onClose={close}>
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
						<PickedLessonList picked={form.picked} onChange={(picked) => corrections.edit(assignment, { picked })} />
						<LessonFilesButton
							label={labels.useFile}
							read={() => ({ picked: corrections.of(assignment).form.picked, takenIds: [] })}
							onChange={(picked) => corrections.edit(assignment, { picked })}
						/>
						<QuestionList
							questions={reviewed.review.questions}
							choices={form.choices}
							isOpen={isMarking}
							choose={choose}
						/>
						{/* Whatever a withdrawal adds or removes is below the list, so that its rows stay under the pointer. */}
						{reviewed.review.answers.map(
							({ name, after, inKey, inLesson, isKept }) =>
								isKept && (
									<p key={name} className="soft">
										{labels.lessonIsBehind(plainLine(after, questionCharsMax), { inKey, inLesson })}
									</p>
								),
						)}
					</fieldset>
				)}
				<Changes assignment={assignment} correction={correction} />
				<SubmitBar label={labels.save} isReady={isReady}>
					{questions.length > 0 && problem === null && (
						<CorrectionPreview assignment={assignment} correction={{ questions }} onShown={setPreviewed} />
					)}
					{problem !== null && <p className="save-obstacle tone-bad">{labels.hasProblem}</p>}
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
