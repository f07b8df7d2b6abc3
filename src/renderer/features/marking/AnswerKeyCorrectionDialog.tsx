/**
 * Dialog that corrects one question of the answer key, marks the submissions again, and lists the students whose points
 * changed.
 */
import { type ReactElement, useState } from "react";
import type { CorrectableQuestion, KeyCorrection } from "../../../shared/marking/key-correction.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { PlainText } from "../../parts/PlainText.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";

const labels = strings.marking.correction;

export function AnswerKeyCorrectionDialog(): ReactElement | null {
	const app = useApp();
	const state = useStore(app.marking.store, ({ opened }) => opened);
	const [selectedId, setSelectedId] = useState(`${state?.questions[state.open?.question ?? 0]?.name} 0`);
	const [isBusy, setBusy] = useState(false);
	if (state === null) return null;
	const { questions, changes, isCorrected, progress } = state;
	const choices = questions.flatMap((question, position) =>
		question.cases.map((_, index) => ({
			id: `${question.name} ${index}`,
			question,
			index,
			label: labels.option(position + 1, question.name, question.cases.length > 1 ? index + 1 : null),
		})),
	);
	const choice = choices.find(({ id }) => id === selectedId) ?? choices[0];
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
					<CorrectionForm
						key={JSON.stringify(choice)}
						question={choice.question}
						index={choice.index}
						submit={(correction) => void applyCorrection(correction)}
					/>
				)}
				<div role="status">
					{isBusy && strings.marking.progress(progress?.done ?? 0, progress?.total ?? 0)}
					{!isBusy && (isCorrected || changes.length > 0) && (
						<>
							<strong>{labels.changed(changes.length)}</strong>
							{changes.map(({ student, before, after }) => (
								<p key={student}>{labels.change(student, before, after)}</p>
							))}
						</>
					)}
				</div>
			</div>
			{isCorrected && (
				<div className="dialog-foot">
					<button type="button" className="button quiet" onClick={() => void applyCorrection(null)}>
						{labels.undo}
					</button>
				</div>
			)}
		</Dialog>
	);
}

interface CorrectionFormProps {
	readonly question: CorrectableQuestion;
	/** Index into `question.cases`. */
	readonly index: number;
	submit(correction: KeyCorrection): void;
}

function CorrectionForm({ question: { name, points, cases }, index, submit }: CorrectionFormProps): ReactElement {
	const [edits, setEdits] = useState<Omit<KeyCorrection, "question">>({});
	const { text = "", options = [], answer = null, tolerance = null } = cases[index] ?? {};
	const renderField = (
		id: "answer" | "tolerance" | "points",
		label: string,
		value: string | null,
	): ReactElement | null => {
		const Input = value?.includes("\n") ? "textarea" : "input";
		return value === null ? null : (
			<label className="field" htmlFor={`correction-${id}`}>
				<span>{label}</span>
				<Input
					id={`correction-${id}`}
					className="input"
					required
					disabled={edits.drop}
					maxLength={id === "answer" ? 8_192 : 100}
					defaultValue={value}
					onChange={({ target }) => setEdits({ ...edits, [id]: target.value })}
				/>
			</label>
		);
	};
	return (
		<form
			className="marking-form"
			onSubmit={(event) => {
				event.preventDefault();
				submit({ ...edits, question: name, case: index + 1 });
			}}
		>
			<div className="marking-expected">
				<PlainText text={[text, "", ...options.map((option, position) => `${position + 1}. ${option}`)].join("\n")} />
			</div>
			{renderField("answer", options.length > 0 ? labels.expectedOptionNumbers : strings.marking.expected, answer)}
			<div className="marking-actions">
				{renderField("tolerance", labels.tolerance, tolerance)}
				{renderField("points", strings.marking.points, String(points))}
			</div>
			<div className="marking-actions">
				<button type="submit" className="button go">
					{labels.apply}
				</button>
				<label>
					<input type="checkbox" onChange={({ target }) => setEdits({ ...edits, drop: target.checked })} />{" "}
					{labels.drop}
				</label>
			</div>
		</form>
	);
}
