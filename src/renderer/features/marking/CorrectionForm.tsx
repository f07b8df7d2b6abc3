/** The form that corrects one version of a question: its answer and tolerance. */
import { type ReactElement, type ReactNode, useId, useState } from "react";
import type { CorrectableQuestion, QuestionCase } from "../../../teaching/marking/correctable-questions.ts";
import { correctionCharsMax, type KeyCorrection } from "../../../teaching/marking/key-correction.ts";
import { Decision } from "../../parts/ChangeDecisions.tsx";
import { useApp } from "../../parts/context.ts";
import { PlainText } from "../../parts/PlainText.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { CorrectionPreview } from "./CorrectionPreview.tsx";

const labels = strings.marking.correction;

export interface CorrectionTarget {
	readonly question: CorrectableQuestion;
	/** The version's position in `question.earlier`, from 1. Undefined for the present version. */
	readonly earlier: number | undefined;
	/** From 1. */
	readonly caseNumber: number;
	readonly shown: QuestionCase;
}

interface CorrectionFormProps {
	readonly assignment: string;
	readonly target: CorrectionTarget;
	readonly isBusy: boolean;
	/** The progress or the result of the last correction. Hidden while the next one is entered. */
	readonly status: ReactNode;
	readonly undoButton: ReactNode;
	onSubmit(correction: KeyCorrection): void;
}

type Changes = Omit<KeyCorrection, "question" | "case" | "earlier" | "points" | "drop">;

/** Leaves out the fields that the teacher has set back to what they were. */
function listChanges(entered: Changes, { question, earlier, shown }: CorrectionTarget): Changes {
	const version = earlier === undefined ? undefined : question.earlier[earlier - 1];
	const initial = {
		...shown,
		fullPoints: question.hasFullPoints,
		decision: version?.decision,
	};
	const changes: Changes = Object.fromEntries(
		Object.entries(entered).filter(([name, value]) => value !== initial[name as keyof Changes]),
	);
	const { answer, tolerance, decision, ...others } = changes;
	if (version !== undefined) return decision === "wrongKey" ? { decision } : changes;
	return answer === undefined && tolerance === undefined ? others : changes;
}

export function CorrectionForm({
	assignment,
	target,
	isBusy,
	status,
	undoButton,
	onSubmit,
}: CorrectionFormProps): ReactElement {
	const app = useApp();
	const isDraft = useStore(app.teaching.store, ({ items }) =>
		items.some((item) => item.id === assignment && item.isDraft),
	);
	const hasHandIns = useStore(app.marking.store, ({ opened }) => opened?.records.files.length !== 0);
	const { question, earlier, caseNumber, shown } = target;
	const [entered, setEntered] = useState<Changes>({});
	const enter = (fields: Changes): void => setEntered({ ...entered, ...fields });
	const changes = listChanges(entered, target);
	const version = earlier === undefined ? undefined : question.earlier[earlier - 1];
	const decision = entered.decision ?? version?.decision;
	const isFirstAnswer = isDraft && !hasHandIns;
	const asks =
		version?.canFollow ?? (!isFirstAnswer && (changes.answer !== undefined || changes.tolerance !== undefined));
	const isDecided = !asks || decision === "wrongKey" || decision === "newQuestion";
	const hasOwnAnswer = version === undefined || !version.canFollow || decision === "newQuestion";
	const hasChanges = Object.keys(changes).length > 0;
	const isComplete = isDecided && hasChanges;
	const correction: KeyCorrection = { question: question.name, case: caseNumber, earlier, ...changes };
	return (
		<form
			className="marking-form"
			onSubmit={(event) => {
				event.preventDefault();
				if (isComplete) onSubmit(correction);
			}}
		>
			<div className="marking-rule-columns">
				<AnswerFields
					shown={shown}
					answer={(hasOwnAnswer ? entered.answer : undefined) ?? shown.answer}
					isDisabled={!hasOwnAnswer}
					enter={enter}
				/>
				<div className="pending-changes marking-effects">
					{asks && (
						<Decision
							wording={strings.changes.answer}
							isSame={isDecided ? decision === "wrongKey" : undefined}
							decide={(isSame) => enter({ decision: isSame ? "wrongKey" : "newQuestion" })}
						>
							{version !== undefined && (
								<p>{labels.laterAnswer((question.cases[caseNumber - 1] ?? question.cases[0])?.answerInWords ?? "")}</p>
							)}
						</Decision>
					)}
					{version === undefined && (
						<div className="marking-actions marking-worth">
							<label>
								<input
									type="checkbox"
									defaultChecked={question.hasFullPoints}
									onChange={({ target: box }) => enter({ fullPoints: box.checked })}
								/>{" "}
								{labels.fullPoints}
							</label>
							<button
								type="button"
								className="button quiet"
								onClick={() => app.openDialog({ kind: "editAssignment", assignment })}
							>
								{labels.editQuestions}
							</button>
						</div>
					)}
					{isComplete && !isBusy && <CorrectionPreview assignment={assignment} correction={correction} />}
					<div className="marking-preview" role="status">
						{(!hasChanges || isBusy) && status}
					</div>
				</div>
			</div>
			<div className="dialog-foot">
				{undoButton}
				<button type="submit" className="button primary" aria-disabled={!hasChanges || isBusy}>
					{labels.apply}
				</button>
			</div>
		</form>
	);
}

interface AnswerFieldsProps {
	readonly shown: QuestionCase;
	readonly answer: string | null;
	readonly isDisabled: boolean;
	enter(changes: Changes): void;
}

function AnswerFields({ shown, answer, isDisabled, enter }: AnswerFieldsProps): ReactElement {
	const { premise, text, options, isChoice, tolerance } = shown;
	const numbered = isChoice ? [] : options.map((option, index) => `${index + 1}. ${option}`);
	const rightNumbers = answer?.split(", ").map(Number) ?? [];
	const toggle = (toggled: number): void => {
		const numbers = options
			.map((_, index) => index + 1)
			.filter((number) => rightNumbers.includes(number) !== (number === toggled));
		enter({ answer: numbers.join(", ") });
	};
	return (
		<fieldset className="pending-changes" disabled={isDisabled}>
			<div className="marking-expected">
				<PlainText
					text={[...premise.split("\n").flatMap((paragraph) => [paragraph, ""]), text, "", ...numbered].join("\n")}
				/>
			</div>
			{isChoice && (
				<fieldset className="marking-options">
					<legend>{labels.rightOptions}</legend>
					{options.map((option, index) => (
						<label key={option}>
							<input type="checkbox" checked={rightNumbers.includes(index + 1)} onChange={() => toggle(index + 1)} />
							<PlainText text={option} />
						</label>
					))}
				</fieldset>
			)}
			{!isChoice && shown.answer !== null && (
				<Field
					label={options.length > 0 ? labels.expectedOptionNumbers : strings.marking.expected}
					name="answer"
					initial={shown.answer}
					enter={enter}
				/>
			)}
			{tolerance !== null && <Field label={labels.tolerance} name="tolerance" initial={tolerance} enter={enter} />}
		</fieldset>
	);
}

interface FieldProps {
	readonly label: string;
	readonly name: "answer" | "tolerance";
	readonly initial: string;
	enter(changes: Changes): void;
}

function Field({ label, name, initial, enter }: FieldProps): ReactElement {
	const id = useId();
	const Input = initial.includes("\n") ? "textarea" : "input";
	return (
		<label className="field" htmlFor={id}>
			<span>{label}</span>
			<Input
				id={id}
				className="input"
				required
				maxLength={correctionCharsMax[name]}
				defaultValue={initial}
				onChange={({ target }) => enter({ [name]: target.value })}
			/>
		</label>
	);
}
