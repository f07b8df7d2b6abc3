/** The form that corrects one version of a question: its answer, tolerance and points. */
import { type ReactElement, useId, useState } from "react";
import {
	type CorrectableQuestion,
	correctionCharsMax,
	type KeyCorrection,
	type QuestionVersion,
} from "../../../application/marking/key-correction.ts";
import { PlainText } from "../../parts/PlainText.tsx";
import { strings } from "../../strings.ts";

const labels = strings.marking.correction;

export interface QuestionCase {
	readonly question: CorrectableQuestion;
	readonly version: QuestionVersion;
	/** The version's position in `question.cases`, from 1. */
	readonly caseNumber: number;
}

interface CorrectionFormProps {
	readonly questionCase: QuestionCase;
	onSubmit(correction: KeyCorrection): void;
}

export function CorrectionForm({ questionCase, onSubmit }: CorrectionFormProps): ReactElement {
	const { question, version, caseNumber } = questionCase;
	const { text, options, answer, tolerance } = version;
	// Holds only the fields that the teacher has changed.
	const [correction, setCorrection] = useState<KeyCorrection>({ question: question.name, case: caseNumber });
	const fieldProps = (name: keyof typeof correctionCharsMax): Omit<FieldProps, "label" | "initial"> => ({
		maxLength: correctionCharsMax[name],
		isDisabled: correction.drop === true,
		onChange: (value) => setCorrection({ ...correction, [name]: value }),
	});
	const answerLabel = options.length > 0 ? labels.expectedOptionNumbers : strings.marking.expected;
	const numberedOptions = options.map((option, index) => `${index + 1}. ${option}`);
	return (
		<form
			className="marking-form"
			onSubmit={(event) => {
				event.preventDefault();
				onSubmit(correction);
			}}
		>
			<div className="marking-expected">
				<PlainText text={[text, "", ...numberedOptions].join("\n")} />
			</div>
			{answer !== null && <Field label={answerLabel} initial={answer} {...fieldProps("answer")} />}
			<div className="marking-actions">
				{tolerance !== null && <Field label={labels.tolerance} initial={tolerance} {...fieldProps("tolerance")} />}
				<Field label={strings.marking.points} initial={String(question.points)} {...fieldProps("points")} />
			</div>
			<div className="marking-actions">
				<button type="submit" className="button go">
					{labels.apply}
				</button>
				<label>
					<input type="checkbox" onChange={({ target }) => setCorrection({ ...correction, drop: target.checked })} />{" "}
					{labels.drop}
				</label>
			</div>
		</form>
	);
}

interface FieldProps {
	readonly label: string;
	readonly initial: string;
	readonly maxLength: number;
	readonly isDisabled: boolean;
	onChange(value: string): void;
}

function Field({ label, initial, maxLength, isDisabled, onChange }: FieldProps): ReactElement {
	const id = useId();
	const Input = initial.includes("\n") ? "textarea" : "input";
	return (
		<label className="field" htmlFor={id}>
			<span>{label}</span>
			<Input
				id={id}
				className="input"
				required
				disabled={isDisabled}
				maxLength={maxLength}
				defaultValue={initial}
				onChange={({ target }) => onChange(target.value)}
			/>
		</label>
	);
}
