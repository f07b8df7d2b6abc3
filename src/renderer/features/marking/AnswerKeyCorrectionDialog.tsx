/**
 * Dialog that corrects one question of the answer key, marks the submissions again, and lists the students whose points
 * changed.
 */

import { type ReactElement, useState } from "react";
import type { CorrectableQuestion, KeyCorrection } from "../../../application/marking/key-correction.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { PicturesContext } from "../../parts/LessonPicture.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { CorrectionForm, type QuestionCase } from "./CorrectionForm.tsx";
import type { MarkingState } from "./state/marking.ts";

const labels = strings.marking.correction;

interface Choice extends QuestionCase {
	/** Independent of the position, which changes when a question is dropped. */
	readonly id: string;
	readonly label: string;
}

/** One choice for each case of each question. */
function listChoices(questions: readonly CorrectableQuestion[]): readonly Choice[] {
	return questions.flatMap((question, questionIndex) =>
		question.cases.map((version, caseIndex) => {
			const caseNumber = caseIndex + 1;
			const label = labels.option(questionIndex + 1, question.name, question.cases.length > 1 ? caseNumber : null);
			return { id: `${question.name} ${caseIndex}`, label, question, version, caseNumber };
		}),
	);
}

/** The first case of the question whose answer is open. */
function findOpenChoice({ questions, open }: MarkingState): Choice | undefined {
	return open === null
		? undefined
		: listChoices(questions).find(({ question }) => question === questions[open.question]);
}

export function AnswerKeyCorrectionDialog(): ReactElement | null {
	const state = useStore(useApp().marking.store, ({ opened }) => opened);
	return state === null ? null : <CorrectionDialog state={state} />;
}

function CorrectionDialog({ state }: { readonly state: MarkingState }): ReactElement {
	const app = useApp();
	const [selectedId, setSelectedId] = useState(() => findOpenChoice(state)?.id);
	const [isBusy, setBusy] = useState(false);
	const choices = listChoices(state.questions);
	const choice = choices.find(({ id }) => id === selectedId) ?? choices[0];
	const { done, total } = state.progress ?? { done: 0, total: 0 };
	const applyCorrection = async (correction: KeyCorrection | null): Promise<void> => {
		if (isBusy) return;
		setBusy(true);
		// Clears the error of the previous attempt.
		app.openDialog({ kind: "correctKey" });
		await app.marking.correct(correction).catch((error: unknown) => app.fail(error, { isOfDialog: true }));
		setBusy(false);
	};
	return (
		<Dialog title={labels.title} onClose={() => app.openDialog(null)}>
			<div className="marking-form">
				<label className="field">
					<span>{labels.question}</span>
					<select className="select" value={choice?.id} onChange={({ target }) => setSelectedId(target.value)}>
						{choices.map(({ id, label }) => (
							<option key={id} value={id}>
								{label}
							</option>
						))}
					</select>
				</label>
				{choice !== undefined && (
					<PicturesContext value={state.pictures[choice.question.name.split("/")[0] ?? ""]}>
						<CorrectionForm
							// Resets the form when another question is selected, or a correction has changed this one.
							key={JSON.stringify(choice)}
							questionCase={choice}
							onSubmit={(correction) => void applyCorrection(correction)}
						/>
					</PicturesContext>
				)}
				<div role="status">{isBusy ? strings.marking.progress(done, total) : <ChangedTotals state={state} />}</div>
			</div>
			{state.isCorrected && (
				<div className="dialog-foot">
					<button type="button" className="button quiet" onClick={() => void applyCorrection(null)}>
						{labels.undo}
					</button>
				</div>
			)}
		</Dialog>
	);
}

function ChangedTotals({ state: { isCorrected, changes } }: { readonly state: MarkingState }): ReactElement | null {
	if (!isCorrected && changes.length === 0) return null;
	return (
		<>
			<strong>{labels.changed(changes.length)}</strong>
			{changes.map(({ student, before, after }) => (
				<p key={student}>{labels.change(student, before, after)}</p>
			))}
		</>
	);
}
