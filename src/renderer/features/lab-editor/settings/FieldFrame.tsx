/** What every field of the settings pane has around its control: a label, a problem, help and the parameter button. */
import { Check, CircleAlert, Plus, TriangleAlert } from "lucide-react";
import type { ReactElement, ReactNode } from "react";
import {
	type Adjustable,
	declareParameter,
	fixValueEdits,
	makeParameterEdits,
	parameterOf,
} from "../../../../lab-editor/edits/parameter-edits.ts";
import type { LabProblem } from "../../../../lab-editor/model.ts";
import { strings } from "../../../strings.ts";
import { useEditing, useEditingState } from "../context.ts";

const labels = strings.settingControls;

export type ShownProblem = Pick<LabProblem, "severity" | "message" | "cause" | "typo">;

export function ProblemLine({ problem, id }: { readonly problem: ShownProblem; readonly id?: string }): ReactElement {
	const { severity, message } = problem;
	const Icon = severity === "error" ? CircleAlert : TriangleAlert;
	const tone = severity === "error" ? "tone-bad" : severity === "warning" ? "tone-warning" : "soft";
	return (
		<p id={id} className={`editor-problem ${tone}`}>
			<Icon aria-hidden="true" /> <span>{message}</span>
		</p>
	);
}

interface FieldFrameProps {
	/** Of the control. The label, the problem and the help have it with `-label`, `-problem` and `-help`. */
	readonly id: string;
	readonly label: string;
	readonly isLabelHidden?: boolean;
	readonly help?: string;
	readonly problem?: ShownProblem | undefined;
	readonly adjustable?: Adjustable | undefined;
	readonly children: ReactNode;
}

export function FieldFrame(props: FieldFrameProps): ReactElement {
	const { id, label, isLabelHidden = false, help = "", problem, adjustable, children } = props;
	const outline = useEditingState((state) => state.outline);
	const parameter = outline === null || adjustable === undefined ? undefined : parameterOf(outline, adjustable.input);
	return (
		<div className="field editor-field">
			<label id={`${id}-label`} htmlFor={id} className={isLabelHidden ? "hidden-visually" : undefined} title={help}>
				{label}
			</label>
			{children}
			{adjustable !== undefined && <ParameterButton adjustable={adjustable} describedBy={`${id}-label`} />}
			{parameter !== undefined && <small className="soft">{labels.parameterNote}</small>}
			{problem !== undefined && <ProblemLine id={`${id}-problem`} problem={problem} />}
			<small id={`${id}-help`} className="editor-help">
				{help}
			</small>
		</div>
	);
}

function ParameterButton({
	adjustable,
	describedBy,
}: {
	readonly adjustable: Adjustable;
	readonly describedBy: string;
}): ReactElement | null {
	const editing = useEditing();
	const outline = useEditingState((state) => state.outline);
	if (outline === null) return null;
	const isParameter = parameterOf(outline, adjustable.input) !== undefined;
	const isPossible = isParameter || declareParameter(outline, adjustable) !== undefined;
	const name = isParameter ? labels.fixValue : labels.makeParameter;
	const toggle = (): void => {
		if (!isPossible) editing.store.set({ refusal: labels.needsValue });
		else if (isParameter) editing.apply(fixValueEdits(outline, adjustable, editing.catalogue));
		else editing.apply(makeParameterEdits(outline, adjustable));
	};
	const Icon = isParameter ? Check : Plus;
	return (
		<button
			type="button"
			className={isParameter ? "editor-parameter is-on" : "editor-parameter"}
			aria-label={name}
			aria-describedby={describedBy}
			aria-disabled={!isPossible}
			title={isPossible ? name : labels.needsValue}
			onClick={toggle}
		>
			<Icon aria-hidden="true" /> {labels.parameter}
		</button>
	);
}
