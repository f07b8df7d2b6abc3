/** Dialog that corrects one question of the answer key, or an earlier version of it, and marks the hand-ins again. */

import { type ReactElement, useState } from "react";
import { plainLine } from "../../../teaching/lesson/text/lesson-text.ts";
import {
	type CorrectableQuestion,
	describeVersion,
	findUndecided,
} from "../../../teaching/marking/correctable-questions.ts";
import type { KeyCorrection } from "../../../teaching/marking/key-correction.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { PicturesContext } from "../../parts/LessonPicture.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { CorrectionForm, type CorrectionTarget } from "./CorrectionForm.tsx";
import { TotalChanges } from "./CorrectionPreview.tsx";
import type { MarkingState } from "./state/marking.ts";

const labels = strings.marking.correction;
const labelCharsMax = 70;

interface Choice extends CorrectionTarget {
	/** Independent of the question's position, which changes when a question is dropped. */
	readonly id: string;
	readonly label: string;
}

/** One choice for each case of each version of each question. */
function listChoices(questions: readonly CorrectableQuestion[]): readonly Choice[] {
	return questions.flatMap((question, questionIndex) =>
		[question, ...question.earlier].flatMap((version, position) =>
			version.cases.map((shown, caseIndex) => {
				const caseNumber = caseIndex + 1;
				const text = plainLine(shown.text, labelCharsMax);
				const name = "edition" in version ? `${labels.earlierVersion(describeVersion(version))}: ${text}` : text;
				const label = labels.option(questionIndex + 1, name, version.cases.length > 1 ? caseNumber : null);
				const id = `${question.name} ${position} ${caseIndex}`;
				return { id, label, question, earlier: position === 0 ? undefined : position, caseNumber, shown };
			}),
		),
	);
}

/** A version that waits for a decision, or else the question whose answer is open. */
function findFirstChoice({ questions, open }: MarkingState): Choice | undefined {
	const choices = listChoices(questions);
	const undecided = choices.find(({ question, earlier }) => earlier === findUndecided(question) + 1);
	return undecided ?? choices.find(({ question }) => question === questions[open?.question ?? 0]);
}

export function AnswerKeyCorrectionDialog(): ReactElement | null {
	const state = useStore(useApp().marking.store, ({ opened }) => opened);
	return state === null ? null : <CorrectionDialog state={state} />;
}

function CorrectionDialog({ state }: { readonly state: MarkingState }): ReactElement {
	const app = useApp();
	const [selectedId, setSelectedId] = useState(() => findFirstChoice(state)?.id);
	const [isBusy, setBusy] = useState(false);
	const choices = listChoices(state.questions);
	const choice = choices.find(({ id }) => id === selectedId) ?? choices[0];
	const { done, total } = state.progress ?? { done: 0, total: 0 };
	const { isCorrected, changes } = state;
	const applyCorrection = async (correction: KeyCorrection | null): Promise<void> => {
		if (isBusy) return;
		setBusy(true);
		// Clears the error of the previous attempt.
		app.openDialog({ kind: "correctKey" });
		await app.marking.correct(correction).catch((error: unknown) => app.fail(error, { isOfDialog: true }));
		setBusy(false);
	};
	const lastChange = (isCorrected || changes.length > 0) && (
		<TotalChanges title={labels.changed(changes.length)} changes={changes} />
	);
	const undoButton = isCorrected && (
		<button type="button" className="button quiet" onClick={() => void applyCorrection(null)}>
			{labels.undo}
		</button>
	);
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
							assignment={state.assignment}
							target={choice}
							isBusy={isBusy}
							status={isBusy ? strings.marking.progress(done, total) : lastChange}
							undoButton={undoButton}
							onSubmit={(correction) => void applyCorrection(correction)}
						/>
					</PicturesContext>
				)}
			</div>
		</Dialog>
	);
}
