/** The form fields that sweeps and searches share. */
import { type ReactElement, type ReactNode, useState } from "react";
import { formatDurationUs } from "../../../shared/units.ts";
import { SelectOptions } from "../../parts/SelectOptions.tsx";
import { strings } from "../../strings.ts";
import { ParameterField } from "../start/ParameterField.tsx";
import { resolveParameters } from "../start/state/parameter-values.ts";
import type { BatchForm, CommonForm } from "./state/batch-form.ts";
import type { BatchLab } from "./use-batch-lab.ts";

const labels = strings.batch;

interface FieldsProps<Form = CommonForm> {
	readonly lab: BatchLab;
	readonly form: Form;
	onChange(changes: Partial<Form>): void;
}

export function SeedFields({ form, onChange }: Omit<FieldsProps, "lab">): ReactElement {
	return (
		<div className="batch-pair">
			{(["seeds", "firstSeed"] as const).map((name) => (
				<label key={name} className="field">
					<span>{labels[name]}</span>
					<input
						className="input mono"
						inputMode="numeric"
						value={form[name]}
						onChange={(event) => onChange({ [name]: event.target.value })}
					/>
				</label>
			))}
		</div>
	);
}

export function VariantField({ lab, form, onChange }: FieldsProps): ReactElement | null {
	const { variants } = lab.description;
	if (variants.length === 0 && form.variant === "") return null;
	return (
		<div className="field">
			<label htmlFor="batch-variant">{strings.newRun.variant}</label>
			<select
				id="batch-variant"
				className="select"
				value={form.variant}
				onChange={(event) => onChange({ variant: event.target.value })}
			>
				<option value="">{strings.newRun.noVariant}</option>
				{/* The lab may have been edited since the variant was selected. */}
				{form.variant !== "" && !variants.some(({ id }) => id === form.variant) && <option>{form.variant}</option>}
				<SelectOptions choices={variants.map(({ id, title }) => [id, title])} />
			</select>
		</div>
	);
}

/** One value for each parameter. */
export function ValueFields({ lab, form, onChange }: FieldsProps<BatchForm>): ReactElement {
	const change = (name: string, text: string | null): void => {
		const { [name]: _, ...others } = form.values;
		onChange({ values: text === null ? others : { ...others, [name]: text } });
	};
	return (
		<>
			{resolveParameters(lab.description, form.variant, form.values).map((field) => (
				<ParameterField
					key={field.parameter.name}
					field={field}
					onChange={(text) => change(field.parameter.name, text)}
				/>
			))}
		</>
	);
}

interface MoreFieldsProps extends FieldsProps {
	/** Further options. */
	readonly children?: ReactNode;
	onUseRun(): void;
}

export function MoreFields({ lab, form, children, onChange, onUseRun }: MoreFieldsProps): ReactElement {
	const [isInitiallyOpen] = useState(form.commands !== "" || form.until !== "");
	return (
		<>
			<details open={isInitiallyOpen}>
				<summary>{labels.moreOptions}</summary>
				<label className="field">
					<span>{strings.newRun.extraCommands}</span>
					<textarea
						className="input mono"
						rows={3}
						spellCheck={false}
						placeholder={strings.newRun.extraCommandsHint}
						value={form.commands}
						onChange={(event) => onChange({ commands: event.target.value })}
					/>
				</label>
				<label className="field">
					<span>{strings.newRun.until}</span>
					<input
						className="input mono"
						placeholder={formatDurationUs(lab.description.durationUs)}
						value={form.until}
						onChange={(event) => onChange({ until: event.target.value })}
					/>
				</label>
				<label className="batch-choice">
					<input
						type="checkbox"
						checked={form.exploreRaces}
						onChange={(event) => onChange({ exploreRaces: event.target.checked })}
					/>
					{labels.exploreRaces}
				</label>
				{children}
			</details>
			<button type="button" className="button" onClick={onUseRun}>
				{labels.runSettings}
			</button>
		</>
	);
}
