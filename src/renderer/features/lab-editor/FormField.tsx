/**
 * One field of a form. What is typed goes into the lab's text at once, valid or not, and the check's problem appears
 * below it. A field whose value is a parameter shows and edits the parameter's default.
 */
import { type KeyboardEvent, type ReactElement, type ReactNode, useEffect, useId, useRef, useState } from "react";
import { adjustableField, defaultField } from "../../../lab-editor/edits/parameter-edits.ts";
import { isJitter, quantityOf } from "../../../lab-editor/forms/field-quantity.ts";
import { canAnswerSetting, type NodeTest, targetOptions } from "../../../lab-editor/forms/target-options.ts";
import type { Field, Outline } from "../../../lab-editor/model.ts";
import { entryOfPath } from "../../../lab-editor/outline.ts";
import { asList, isRawMap, rawAt, stringsAt } from "../../../lab-editor/raw-data.ts";
import { completeField } from "../../../lab-editor/text/completion.ts";
import { QuantityInput } from "../../parts/QuantityInput.tsx";
import { SelectOptions } from "../../parts/SelectOptions.tsx";
import { strings } from "../../strings.ts";
import { useEditing, useEditingState } from "./context.ts";
import { EndsInput, JitterInput, jitterPattern, WeightsInput } from "./settings/CompoundInputs.tsx";
import { FieldFrame, type ShownProblem } from "./settings/FieldFrame.tsx";
import { TargetPicker } from "./settings/TargetPicker.tsx";
import { isWithin } from "./state/editing-state.ts";

const labels = strings.editor;
/** These rewrite references or the plan, so their unfinished input must not be applied. */
const keysAppliedOnLeaving: readonly (string | number | undefined)[] = ["name", "id", "count"];

function choicesOf(
	outline: Outline,
	{ type, path }: Field,
	canAnswer: NodeTest,
): readonly (readonly [value: string, label: string])[] | undefined {
	if (type.kind === "boolean") return Object.entries(labels.booleans);
	if (type.kind === "node")
		return targetOptions(outline, "nodes", canAnswer)
			.filter((name) => name !== entryOfPath(outline, path)?.label)
			.map((name) => [name, name]);
	return type.kind === "choice"
		? type.choices.map((choice) => [choice, labels.choice(choice, type.labels?.[choice])])
		: undefined;
}

function defaultText({ type, default: value, defaultText: stated }: Field): string {
	const text = stated ?? (value === undefined ? "" : typeof value === "object" ? JSON.stringify(value) : String(value));
	return type.kind === "boolean" && (text === "true" || text === "false") ? labels.booleans[text] : text;
}

interface FormFieldProps {
	readonly outline: Outline;
	readonly field: Field;
	readonly isLabelHidden?: boolean;
	readonly canBeParameter?: boolean;
	/** Shown beside the control. */
	readonly children?: ReactNode;
}

export function FormField({
	outline,
	field: ownField,
	isLabelHidden = false,
	canBeParameter = true,
	children,
}: FormFieldProps): ReactElement {
	const editing = useEditing();
	const id = useId();
	const outsideEdits = useEditingState((state) => state.outsideEdits);
	// The text may hold the input in another spelling, so the field keeps its own copy while the user types.
	const [typed, setTyped] = useState<{ readonly input: string; readonly outsideEdits: number } | null>(null);
	const typedInput = typed?.outsideEdits === outsideEdits ? typed.input : undefined;
	const field = (typedInput?.includes("${") ? undefined : defaultField(outline, ownField)) ?? ownField;
	const checked = useEditingState(({ problems }) =>
		problems.find(({ path }) => isWithin(path, field.path) || isWithin(path, ownField.path)),
	);
	const refused = editing.refusedInput(field);
	const input = typedInput ?? refused?.input ?? field.input;
	const problem: ShownProblem | undefined =
		refused !== undefined && typedInput === undefined ? { severity: "error", message: refused.message } : checked;
	const isDeferred = (text: string): boolean => text.trim() === "" || keysAppliedOnLeaving.includes(field.path.at(-1));

	const container = useRef<HTMLDivElement>(null);
	const message = problem?.message;
	useEffect(() => {
		const frame = container.current?.parentElement;
		if (message !== undefined && frame?.matches(":focus-within")) frame.scrollIntoView({ block: "nearest" });
	}, [message]);

	const onType = (text: string): void => {
		setTyped({ input: text, outsideEdits });
		if (!isDeferred(text)) editing.setField(field, text);
	};
	const commit = (): void => {
		if (typedInput !== undefined && isDeferred(typedInput)) editing.setField(field, typedInput);
		setTyped(null);
	};
	const onKeyDown = (event: KeyboardEvent): void => {
		const key = event.ctrlKey || event.metaKey ? `Ctrl ${event.key}` : event.key;
		const isUnapplied = refused !== undefined || (typedInput !== undefined && isDeferred(typedInput));
		if (key === "Enter" || key === "Ctrl Enter" || key === "Ctrl s") commit();
		else if (isUnapplied && (key === "Escape" || key === "Ctrl z")) {
			event.preventDefault();
			editing.forgetRefusedInput(field);
			setTyped({ input: field.input, outsideEdits: -1 });
		}
	};

	return (
		<FieldFrame
			id={id}
			label={field.label}
			isLabelHidden={isLabelHidden}
			help={field.help}
			problem={problem && { ...problem, message: labels.fieldProblem(problem, field.key) }}
			adjustable={canBeParameter ? adjustableField(outline, ownField) : undefined}
		>
			{/* biome-ignore lint/a11y/noStaticElementInteractions: receives the events of the controls within */}
			<div className="editor-row" ref={container} onBlur={commit} onKeyDown={onKeyDown}>
				<Control id={id} outline={outline} field={field} input={input} problem={problem} onType={onType} />
				{children}
			</div>
		</FieldFrame>
	);
}

interface ControlProps {
	readonly id: string;
	readonly outline: Outline;
	readonly field: Field;
	readonly input: string;
	readonly problem: ShownProblem | undefined;
	onType(input: string): void;
}

const inputProps = ({ id, input, problem }: ControlProps) => ({
	id,
	value: input,
	"aria-invalid": problem?.severity === "error",
	"aria-describedby": problem === undefined ? `${id}-help` : `${id}-problem ${id}-help`,
});

function Control(props: ControlProps): ReactElement {
	const { id, outline, field, input, onType } = props;
	const editing = useEditing();
	const { path, type } = field;
	const value = rawAt(outline.data, path);
	const canAnswer = canAnswerSetting(outline, path, editing.catalogue);
	const choices = choicesOf(outline, field, canAnswer);
	const quantity = quantityOf(field);
	if (choices !== undefined) return <ChoiceSelect {...props} choices={choices} />;
	if (quantity !== undefined) {
		const suffix = "unit" in type ? type.unit : undefined;
		return (
			<QuantityInput
				{...inputProps(props)}
				kind={quantity}
				suffix={suffix}
				placeholder={defaultText(field)}
				onChange={onType}
			/>
		);
	}
	if (type.kind === "nodes" || type.kind === "servers") {
		const choose = (targets: readonly string[]): void =>
			void editing.apply(
				targets.length === 0 ? { kind: "setField", path, type, input: "" } : { kind: "set", path, value: targets },
			);
		return (
			<TargetPicker
				id={id}
				scope={type.kind}
				isOffered={canAnswer}
				except={entryOfPath(outline, path)?.label}
				targets={stringsAt(outline.data, path).map((target) => target.value)}
				emptyText={labels.defaultChoice(defaultText(field))}
				onChange={choose}
			/>
		);
	}
	if ((type.kind === "weights" || type.kind === "serverWeights") && (value === undefined || isRawMap(value)))
		return <WeightsInput id={id} field={field} />;
	if (isJitter(field) && jitterPattern.test(input)) return <JitterInput id={id} value={input} onChange={onType} />;
	if (field.key === "between" && asList(value).length === 2) return <EndsInput id={id} field={field} />;
	return <TextInput {...props} />;
}

function ChoiceSelect(
	props: ControlProps & { readonly choices: readonly (readonly [string, string])[] },
): ReactElement {
	const { field, input, choices } = props;
	const editing = useEditing();
	const isListed = input === "" || choices.some(([value]) => value === input);
	return (
		<select
			{...inputProps(props)}
			className="select"
			onChange={(event) =>
				editing.apply({ kind: "setField", path: field.path, type: field.type, input: event.target.value })
			}
		>
			{(input === "" || field.isRequired !== true) && (
				<option value="">{labels.defaultChoice(defaultText(field))}</option>
			)}
			{!isListed && <option>{input}</option>}
			<SelectOptions choices={choices} />
		</select>
	);
}

function TextInput(props: ControlProps): ReactElement {
	const { id, outline, field, input, onType } = props;
	const { catalogue } = useEditing();
	const [hasFocus, setFocus] = useState(false);
	// A sentence is too long for one line of the pane.
	if (field.key === "shows")
		return (
			<textarea
				{...inputProps(props)}
				className="input"
				rows={3}
				onChange={(event) => onType(event.target.value.replace(/\r?\n/g, " "))}
			/>
		);
	return (
		<>
			<input
				{...inputProps(props)}
				className="input mono"
				list={`${id}-options`}
				placeholder={defaultText(field)}
				autoComplete="off"
				spellCheck={false}
				onChange={(event) => onType(event.target.value)}
				onFocus={() => setFocus(true)}
				onBlur={() => setFocus(false)}
			/>
			<datalist id={`${id}-options`}>
				{hasFocus &&
					completeField(outline, field, input, catalogue).map((option) => <option key={option} value={option} />)}
			</datalist>
		</>
	);
}
