/**
 * One field of a form. What is typed goes into the lab's text at once, valid or not, and the check's problem appears
 * below it.
 */
import { CircleAlert, TriangleAlert } from "lucide-react";
import { type KeyboardEvent, type ReactElement, useEffect, useId, useRef, useState } from "react";
import { completeField } from "../../../shared/lab-editor/completion.ts";
import type { Field, LabProblem } from "../../../shared/lab-editor/model.ts";
import { strings } from "../../strings.ts";
import { useEditing, useEditingState } from "./context.ts";
import { isWithin } from "./state/editing-state.ts";

const labels = strings.editor;
/** These rewrite references or the plan, so their unfinished input must not be applied. */
const keysAppliedOnLeaving: readonly (string | number | undefined)[] = ["name", "id", "count"];

function choicesOf({ type }: Field): readonly (readonly [value: string, label: string])[] | undefined {
	if (type.kind === "boolean") return Object.entries(labels.booleans);
	return type.kind === "choice"
		? type.choices.map((choice) => [choice, labels.choice(choice, type.labels?.[choice])])
		: undefined;
}

function defaultText({ default: value, defaultText: text }: Field): string {
	return text ?? (value === undefined ? "" : typeof value === "object" ? JSON.stringify(value) : String(value));
}

export function ProblemLine({
	problem,
	id,
}: {
	readonly problem: Pick<LabProblem, "severity" | "message">;
	readonly id?: string;
}): ReactElement {
	const Icon = problem.severity === "error" ? CircleAlert : TriangleAlert;
	return (
		<p id={id} className={problem.severity === "error" ? "editor-problem tone-bad" : "editor-problem tone-warning"}>
			<Icon aria-hidden="true" /> <span>{problem.message}</span>
		</p>
	);
}

export function FormField({
	field,
	isLabelHidden = false,
}: {
	readonly field: Field;
	readonly isLabelHidden?: boolean;
}): ReactElement {
	const editing = useEditing();
	const id = useId();
	const checked = useEditingState(({ problems }) => problems.find(({ path }) => isWithin(path, field.path)));
	const outsideEdits = useEditingState((state) => state.outsideEdits);
	const outline = useEditingState((state) => state.outline);
	// The text may hold the input in another spelling, so the field keeps its own copy while the user types.
	const [typed, setTyped] = useState<{ readonly input: string; readonly outsideEdits: number } | null>(null);
	const [hasFocus, setFocus] = useState(false);
	const typedInput = typed?.outsideEdits === outsideEdits ? typed.input : undefined;
	const refused = editing.refusedInput(field);
	const input = typedInput ?? refused?.input ?? field.input;
	const problem =
		refused !== undefined && typedInput === undefined
			? ({ severity: "error", message: refused.message } as const)
			: checked;
	const isDeferred = (text: string): boolean => text.trim() === "" || keysAppliedOnLeaving.includes(field.path.at(-1));

	const container = useRef<HTMLDivElement>(null);
	const message = problem?.message;
	useEffect(() => {
		if (hasFocus && message !== undefined) container.current?.scrollIntoView({ block: "nearest" });
	}, [hasFocus, message]);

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

	const choices = choicesOf(field);
	const describedBy = problem === undefined ? `${id}-help` : `${id}-problem ${id}-help`;
	const common = { id, value: input, "aria-invalid": problem?.severity === "error", "aria-describedby": describedBy };
	return (
		<div className="field editor-field" ref={container}>
			<label htmlFor={id} className={isLabelHidden ? "hidden-visually" : undefined} title={field.help}>
				{field.label}
			</label>
			{choices !== undefined && !hasFocus && (input === "" || choices.some(([value]) => value === input)) ? (
				<select
					{...common}
					className="select"
					onChange={(event) =>
						editing.apply({ kind: "setField", path: field.path, type: field.type, input: event.target.value })
					}
				>
					<option value="">{labels.defaultChoice(defaultText(field))}</option>
					{choices.map(([value, label]) => (
						<option key={value} value={value}>
							{label}
						</option>
					))}
				</select>
			) : (
				<input
					{...common}
					className="input mono"
					list={`${id}-options`}
					placeholder={defaultText(field)}
					autoComplete="off"
					spellCheck={false}
					onChange={(event) => onType(event.target.value)}
					onKeyDown={onKeyDown}
					onFocus={() => setFocus(true)}
					onBlur={() => {
						setFocus(false);
						commit();
					}}
				/>
			)}
			<datalist id={`${id}-options`}>
				{hasFocus &&
					outline !== null &&
					completeField(outline, field, input, editing.catalogue).map((option) => (
						<option key={option} value={option} />
					))}
			</datalist>
			{problem !== undefined && (
				<ProblemLine
					id={`${id}-problem`}
					problem={{ ...problem, message: labels.fieldProblem(problem.message, field.key) }}
				/>
			)}
			<small id={`${id}-help`} className="editor-help">
				{field.help}
			</small>
		</div>
	);
}
