/** The fields of a check's condition: its nodes, its limit and its period. */
import { type ReactElement, useId, useState } from "react";
import { type Adjustable, adjustableLimit, defaultField } from "../../../../lab-editor/edits/parameter-edits.ts";
import { quantityOf } from "../../../../lab-editor/forms/field-quantity.ts";
import type { Field, Outline, OutlineEntry } from "../../../../lab-editor/model.ts";
import { outlinePlan } from "../../../../lab-editor/outline-plan.ts";
import { canHitLeader, type Operator } from "../../../../shared/check/check.ts";
import {
	everyNode,
	operatorChoices,
	statisticChoices,
	type TimeChoice,
	timeChoiceOf,
	timeChoices,
	withTimeChoice,
} from "../../../../shared/check/check-choices.ts";
import {
	type CheckForm,
	type FormTime,
	formatCheckForm,
	hasSenders,
	isNodeEvent,
	leaderOf,
	readCheckForm,
} from "../../../../shared/check/check-form.ts";
import { eventWords, operatorWords, statisticText } from "../../../../shared/check/check-sentence.ts";
import type { QuantityKind } from "../../../../shared/text/quantity-input.ts";
import { QuantityInput } from "../../../parts/QuantityInput.tsx";
import { SelectOptions } from "../../../parts/SelectOptions.tsx";
import { strings } from "../../../strings.ts";
import { useEditing, useEditingState } from "../context.ts";
import { useScenarioState } from "../scenario/context.ts";
import { FieldFrame } from "./FieldFrame.tsx";
import { TargetPicker } from "./TargetPicker.tsx";

const labels = strings.checkForm;
const delayDefault = "0ms";
const overDefault = "1s";

interface ConditionProps {
	readonly outline: Outline;
	readonly entry: OutlineEntry;
	/** The field of the condition's text. */
	readonly field: Field;
	readonly form: CheckForm;
}

interface ConditionEditor {
	/** One undo step. */
	choose(form: CheckForm): void;
	/** Joins the undo step of the previous keystroke. @returns false if the form has no valid text */
	type(form: CheckForm): boolean;
}

function useConditionEditor(field: Field): ConditionEditor {
	const editing = useEditing();
	return {
		choose: (form) => void editing.apply({ kind: "set", path: field.path, value: formatCheckForm(form) }),
		type(form) {
			const text = formatCheckForm(form);
			const read = readCheckForm(text);
			return read !== undefined && formatCheckForm(read) === text && editing.setField(field, text);
		},
	};
}

export function ConditionFields(props: ConditionProps): ReactElement | null {
	const { form, field } = props;
	const { choose, type } = useConditionEditor(field);
	if (form.subject === "invariant") return null;
	const statistics = statisticChoices(form);
	return (
		<>
			{statistics.length > 0 && (
				<SelectField
					label={form.subject === "answered" ? labels.share : labels.statistic}
					value={form.statistic}
					choices={[...new Set([...statistics, form.statistic])]}
					nameOf={(statistic) => labels.statisticName(statisticText(statistic))}
					onChange={(statistic) => choose({ ...form, statistic })}
				/>
			)}
			<NodesField
				label={hasSenders(form) ? labels.receivers : labels.nodes}
				targets={form.nodes}
				onChange={(nodes) => choose({ ...form, nodes })}
			/>
			{hasSenders(form) && (
				<NodesField
					label={labels.senders}
					targets={form.senders}
					onChange={(senders) => choose({ ...form, senders })}
				/>
			)}
			<LimitFields {...props} />
			{form.subject === "load" && (
				<QuantityField
					label={labels.over}
					kind="duration"
					value={form.over}
					placeholder={overDefault}
					onType={(over) => type({ ...form, over })}
				/>
			)}
			<TimeFields {...props} side="from" />
			<TimeFields {...props} side="until" />
		</>
	);
}

function LimitFields({ outline, entry, field, form }: ConditionProps): ReactElement | null {
	const editing = useEditing();
	const { choose, type } = useConditionEditor(field);
	const adjustable = adjustableLimit(outline, entry);
	const { comparison } = form;
	if (comparison === null || adjustable === undefined) return null;
	const parameterField = defaultField(outline, { ...field, type: adjustable.type, input: adjustable.input });
	const onType = (limit: string): boolean =>
		limit.trim() !== "" &&
		(parameterField === undefined
			? type({ ...form, comparison: { ...comparison, limit } })
			: editing.setField(parameterField, limit));
	return (
		<div className="editor-pair">
			<SelectField<Operator>
				label={labels.comparison}
				value={comparison.operator}
				choices={operatorChoices(form)}
				nameOf={(operator) => (form.subject === "answered" ? labels.within : operatorWords[operator])}
				onChange={(operator) => choose({ ...form, comparison: { ...comparison, operator } })}
			/>
			<QuantityField
				label={labels.limit}
				kind={quantityOf(adjustable) ?? "number"}
				value={parameterField?.input ?? comparison.limit}
				suffix={form.subject === "throughput" ? labels.perSecond : undefined}
				adjustable={adjustable}
				onType={onType}
			/>
		</div>
	);
}

function TimeFields({
	outline,
	field,
	form,
	side,
}: ConditionProps & { readonly side: "from" | "until" }): ReactElement {
	const { choose, type } = useConditionEditor(field);
	const leaderTargets = useScenarioState(({ track }) => track?.scenario.leaderTargets) ?? [];
	const clusters = leaderTargets.filter(({ standing }) => standing === "leader");
	const leaders = clusters.map(({ pattern }) => leaderOf(clusters.length === 1 ? everyNode : pattern));
	const time = form[side];
	const label = labels.sides[side];
	const withTime = (next: FormTime): CheckForm => ({ ...form, [side]: next });
	const nameOf = (choice: TimeChoice): string =>
		choice === "none" ? labels.runEdges[side] : choice === "at" ? labels.fixedTime : eventWords[choice];
	return (
		<div className="editor-pair">
			<SelectField<TimeChoice>
				label={label}
				value={timeChoiceOf(time)}
				choices={timeChoices}
				nameOf={nameOf}
				onChange={(choice) => choose(withTimeChoice(form, { side, choice, runUs: outlinePlan(outline).untilUs }))}
			/>
			{time?.kind === "at" && (
				<QuantityField
					label={labels.timeOf(label)}
					kind="duration"
					value={time.time}
					onType={(text) => type(withTime({ ...time, time: text }))}
				/>
			)}
			{time?.kind === "event" && (
				<QuantityField
					label={labels.delay(label)}
					kind="duration"
					value={time.offset}
					placeholder={delayDefault}
					onType={(offset) => type(withTime({ ...time, offset }))}
				/>
			)}
			{time?.kind === "event" && isNodeEvent(time.event) && (
				<NodesField
					label={labels.eventNodes(label)}
					leaders={canHitLeader(time.event) ? leaders : []}
					targets={time.nodes.filter((target) => target !== everyNode)}
					emptyText={strings.settingControls.anyNode}
					onChange={(nodes) => choose(withTime({ ...time, nodes: nodes.length === 0 ? [everyNode] : nodes }))}
				/>
			)}
		</div>
	);
}

interface SelectFieldProps<Choice> {
	readonly label: string;
	readonly value: Choice;
	readonly choices: readonly Choice[];
	nameOf(choice: Choice): string;
	onChange(choice: Choice): void;
}

export function SelectField<Choice extends string>(props: SelectFieldProps<Choice>): ReactElement {
	const { label, value, choices, nameOf, onChange } = props;
	const id = useId();
	return (
		<FieldFrame id={id} label={label}>
			<select id={id} className="select" value={value} onChange={(event) => onChange(event.target.value as Choice)}>
				<SelectOptions choices={choices.map((choice) => [choice, nameOf(choice)])} />
			</select>
		</FieldFrame>
	);
}

interface NodesFieldProps {
	readonly label: string;
	readonly targets: readonly string[];
	readonly leaders?: readonly string[];
	readonly emptyText?: string;
	onChange(targets: readonly string[]): void;
}

export function NodesField({
	label,
	emptyText = strings.settingControls.allNodes,
	...picker
}: NodesFieldProps): ReactElement {
	const id = useId();
	return (
		<FieldFrame id={id} label={label}>
			<TargetPicker {...picker} id={id} scope="check" emptyText={emptyText} />
		</FieldFrame>
	);
}

interface QuantityFieldProps {
	readonly label: string;
	readonly kind: QuantityKind;
	readonly value: string;
	readonly placeholder?: string;
	readonly suffix?: string | undefined;
	readonly adjustable?: Adjustable;
	/** @returns false if the input was not written */
	onType(input: string): boolean;
}

/** Input that would make the condition unreadable stays in the field, with a message. */
function QuantityField({ label, value, adjustable, onType, ...input }: QuantityFieldProps): ReactElement {
	const id = useId();
	const outsideEdits = useEditingState((state) => state.outsideEdits);
	const [typed, setTyped] = useState<{
		readonly input: string;
		readonly isWritten: boolean;
		readonly outsideEdits: number;
	}>();
	const current = typed?.outsideEdits === outsideEdits ? typed : undefined;
	const isRefused = current?.isWritten === false;
	return (
		<FieldFrame
			id={id}
			label={label}
			adjustable={adjustable}
			problem={isRefused ? { severity: "error", message: labels.notANumber } : undefined}
		>
			<QuantityInput
				{...input}
				id={id}
				value={current?.input ?? value}
				aria-invalid={isRefused}
				aria-describedby={isRefused ? `${id}-problem` : undefined}
				onChange={(text) => setTyped({ input: text, isWritten: onType(text), outsideEdits })}
				onBlur={() => isRefused || setTyped(undefined)}
			/>
		</FieldFrame>
	);
}
