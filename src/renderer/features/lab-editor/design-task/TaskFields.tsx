/** The fields of the form that makes a design task. */

import type { ChangeEvent, ReactElement, ReactNode } from "react";
import { describeWidenings } from "../../../../teaching/design-task/model-lab.ts";
import { type TaskEdits, taskLimits } from "../../../../teaching/design-task/task-edits.ts";
import {
	selectedFaults,
	type TaskFault,
	type TaskField,
	type TaskForm,
	type Tick,
	ticked,
} from "../../../../teaching/design-task/task-form.ts";
import { QuantityInput } from "../../../parts/QuantityInput.tsx";
import { SelectOptions } from "../../../parts/SelectOptions.tsx";
import { strings } from "../../../strings.ts";

const labels = strings.makeTask;

export interface FieldsProps {
	readonly form: TaskForm;
	edit(changes: TaskEdits): void;
}

export const inputProps = ({ key, value }: TaskField, edit: FieldsProps["edit"]) => ({
	className: "input",
	required: true,
	value,
	onChange: ({ target }: ChangeEvent<{ value: string }>) => edit({ [key]: target.value }),
});

export function Group(props: {
	readonly title: string;
	readonly hint?: string;
	readonly children: ReactNode;
}): ReactElement {
	return (
		<fieldset>
			<legend>{props.title}</legend>
			{props.hint && <small className="soft">{props.hint}</small>}
			{props.children}
		</fieldset>
	);
}

export function TaskFields({ form, edit }: FieldsProps): ReactElement {
	const checkCount = form.lab.description.checks.length;
	const boxes = (ticks: readonly Tick[]): ReactNode =>
		ticks.map(({ key, label, isTicked }) => (
			<label key={key} className="make-task-tick">
				<input type="checkbox" checked={isTicked} onChange={() => edit({ [key]: !isTicked })} /> {label}
			</label>
		));
	return (
		<>
			<div>
				<label className="field">
					<span>{labels.title}</span>
					<input {...inputProps(form.title, edit)} maxLength={taskLimits.titleChars} />
				</label>
				<label className="field">
					<span>{labels.goal}</span>
					<textarea {...inputProps(form.goal, edit)} maxLength={taskLimits.goalChars} rows={2} />
				</label>
				<Group title={labels.given} hint={labels.givenHint}>
					<div className="make-task-row">{boxes(form.given)}</div>
				</Group>
				<Kinds form={form} edit={edit} />
				<Widenings form={form} />
			</div>
			<div>
				<Faults form={form} edit={edit} />
				<Group title={labels.levels}>
					<small>{labels.levelList(selectedFaults(form)[0]?.sentence.value)}</small>
				</Group>
				<Served form={form} edit={edit} />
				{checkCount > 0 && (
					<Group title={labels.checks} hint={labels.checksLeftOut(checkCount - form.checks.length)}>
						{boxes(form.checks)}
					</Group>
				)}
				<Group title={labels.settings}>
					{[...Map.groupBy(form.settings, ({ title }) => title)].map(([service, settings]) => (
						<details key={service}>
							<summary>{service + labels.openCount(ticked(settings).length)}</summary>
							{boxes(settings)}
						</details>
					))}
				</Group>
				<StartValues form={form} edit={edit} />
			</div>
		</>
	);
}

function Faults({ form, edit }: FieldsProps): ReactElement {
	const box = ({ key, label, sentence, variant, isTicked }: TaskFault): ReactElement => (
		<label key={key} className="make-task-tick">
			<input type="checkbox" checked={isTicked} onChange={() => edit({ [key]: !isTicked })} />
			<span>
				{sentence.value || label}{" "}
				{variant !== undefined && <small className="soft">{labels.faultOrigin(variant)}</small>}
			</span>
		</label>
	);
	return (
		<Group title={labels.faults} hint={labels.faultsHint}>
			{form.faults.filter(({ isListed }) => isListed).map(box)}
		</Group>
	);
}

export function StartValues({ form, edit }: FieldsProps): ReactNode {
	if (form.startValues.length === 0) return null;
	return (
		<Group title={labels.startValues} hint={labels.startValuesHint}>
			{form.startValues.map(({ setting: { label, type }, modelValues, ...field }) => (
				<label key={field.key} className="make-task-value">
					{label}
					<input {...inputProps(field, edit)} required={false} maxLength={40} list={encodeURI(field.key)} />
					<datalist id={encodeURI(field.key)}>
						{type.kind === "choice" && type.choices.map((choice) => <option key={choice} value={choice} />)}
					</datalist>
					<small className="soft">{labels.modelValue(modelValues, field.value)}</small>
				</label>
			))}
		</Group>
	);
}

export function Widenings({ form }: Pick<FieldsProps, "form">): ReactNode {
	const sentences = describeWidenings(form.lab);
	if (sentences.length === 0) return null;
	return (
		<Group title={labels.widened} hint={labels.widenedHint}>
			{sentences.map((sentence) => (
				<p key={sentence}>{sentence}</p>
			))}
		</Group>
	);
}

function Kinds({ form, edit }: FieldsProps): ReactElement {
	return (
		<Group title={labels.kinds}>
			<table>
				<thead>
					<tr>
						<th>{labels.members}</th>
						<th>{labels.title}</th>
						<th>{labels.cost}</th>
						<th>{labels.startCount}</th>
					</tr>
				</thead>
				<tbody>
					{form.kinds.map(({ id, members, ...fields }) => {
						const cell = (name: "title" | "cost" | "startCount", limits: object): ReactElement => (
							<td>
								<input {...inputProps(fields[name], edit)} {...limits} aria-label={`${labels[name]}: ${id}`} />
							</td>
						);
						return (
							<tr key={id}>
								<td title={members.map(({ name }) => name).join(", ")}>{`${members.length} × ${id}`}</td>
								{cell("title", { maxLength: taskLimits.titleChars })}
								{cell("cost", { type: "number", min: 0, max: 1_000 })}
								{cell("startCount", { type: "number", min: 0, max: members.length })}
							</tr>
						);
					})}
				</tbody>
			</table>
			<label className="make-task-row">
				{labels.budget}
				<input {...inputProps(form.budget, edit)} type="number" min={1} />
				<small className="soft">{labels.modelCost(form.modelCost)}</small>
			</label>
		</Group>
	);
}

function Served({ form: { times, span, spans, servedPercent, limit }, edit }: FieldsProps): ReactNode {
	if (span === undefined) return null;
	return (
		<Group title={labels.served} hint={labels.servedHint(times)}>
			<div className="make-task-served">
				<input
					{...inputProps(servedPercent, edit)}
					type="number"
					min={1}
					max={100}
					step={0.1}
					aria-label={labels.servedPercent}
				/>
				{labels.percentOf}
				<select {...inputProps({ key: "span", value: span.name }, edit)} className="select" aria-label={labels.span}>
					<SelectOptions choices={spans.map(({ name, many }) => [name, many])} />
				</select>
				{labels.within}
				<QuantityInput
					kind="duration"
					aria-label={labels.limit}
					maxLength={20}
					value={limit.value}
					onChange={(value) => edit({ [limit.key]: value })}
				/>
			</div>
		</Group>
	);
}
