/** The controls of settings that consist of several values: a jitter, the ends of a link, and weights. */
import { Plus, X } from "lucide-react";
import { type ReactElement, useState } from "react";
import { canAnswerSetting, targetOptions } from "../../../../lab-editor/forms/target-options.ts";
import type { Field } from "../../../../lab-editor/model.ts";
import { asMap, asText, rawAt, stringsAt } from "../../../../lab-editor/raw-data.ts";
import type { PlainValue } from "../../../../shared/codec.ts";
import { tryParseNumber } from "../../../../shared/text/typed-text.ts";
import { IconButton } from "../../../parts/IconButton.tsx";
import { QuantityInput } from "../../../parts/QuantityInput.tsx";
import { SelectOptions } from "../../../parts/SelectOptions.tsx";
import { strings } from "../../../strings.ts";
import { useEditing, useEditingState } from "../context.ts";
import { ProblemLine } from "./FieldFrame.tsx";
import { TargetPicker } from "./TargetPicker.tsx";

const labels = strings.settingControls;

/** The jitters that the control can show; the others are maps. */
export const jitterPattern = /^(?:none|(constant|uniform|exponential) ?(.*))?$/;
const jitterTimeDefault = "2ms";

export function JitterInput({
	id,
	value,
	onChange,
}: {
	readonly id: string;
	readonly value: string;
	onChange(value: string): void;
}): ReactElement {
	const [, shape = "none", time = ""] = jitterPattern.exec(value) ?? [];
	const choose = (next: string): void => onChange(next === "none" ? next : `${next} ${time || jitterTimeDefault}`);
	return (
		<span className="editor-row">
			<select id={id} className="select" value={shape} onChange={(event) => choose(event.target.value)}>
				<SelectOptions choices={Object.entries(labels.jitters)} />
			</select>
			{shape !== "none" && (
				<QuantityInput
					kind="duration"
					aria-label={labels.jitterTime}
					value={time}
					onChange={(next) => onChange(`${shape} ${next}`)}
				/>
			)}
		</span>
	);
}

export function EndsInput({ id, field }: { readonly id: string; readonly field: Field }): ReactElement {
	const editing = useEditing();
	const data = useEditingState((state) => state.outline?.data ?? null);
	const picker = (end: number, naming: { readonly id: string } | { readonly label: string }): ReactElement => (
		<TargetPicker
			{...naming}
			scope="link"
			targets={stringsAt(data, [...field.path, end]).map(({ value }) => value)}
			onChange={(targets) =>
				editing.apply({
					kind: "set",
					path: [...field.path, end],
					value: targets.length === 1 ? (targets[0] as string) : targets,
				})
			}
		/>
	);
	return (
		<span className="editor-row">
			{picker(0, { id })}
			{picker(1, { label: labels.secondEnd })}
		</span>
	);
}

type WeightRow = readonly [name: string, weight: string];

/** @returns undefined while a row is incomplete, or two rows have one name */
function toWeights(rows: readonly WeightRow[]): { readonly [name: string]: PlainValue } | undefined {
	const entries = rows.flatMap(([name, text]) => {
		const weight = text.includes("${") ? text : tryParseNumber(text);
		return name === "" || weight === undefined ? [] : [[name, weight] as const];
	});
	const weights = Object.fromEntries(entries);
	return Object.keys(weights).length === rows.length ? weights : undefined;
}

export function WeightsInput({ id, field }: { readonly id: string; readonly field: Field }): ReactElement {
	const editing = useEditing();
	const outline = useEditingState((state) => state.outline);
	const outsideEdits = useEditingState((state) => state.outsideEdits);
	// Incomplete rows cannot be written into the text.
	const [typed, setTyped] = useState<{ readonly rows: readonly WeightRow[]; readonly outsideEdits: number }>();
	const written = Object.entries(asMap(rawAt(outline?.data, field.path) ?? field.default));
	const rows =
		typed?.outsideEdits === outsideEdits
			? typed.rows
			: written.map(([name, weight]): WeightRow => [name, asText(weight)]);
	const nodes =
		field.type.kind === "serverWeights" && outline !== null
			? targetOptions(outline, "nodes", canAnswerSetting(outline, field.path, editing.catalogue))
			: undefined;
	const change = (next: readonly WeightRow[]): void => {
		setTyped({ rows: next, outsideEdits });
		const weights = toWeights(next);
		if (weights !== undefined) editing.setField(field, next.length === 0 ? "" : JSON.stringify(weights));
	};
	return (
		<div className="editor-weights">
			{[...rows.entries()].map(([index, [name, weight]]) => {
				const nameProps = {
					"aria-label": labels.weightName,
					value: name,
					onChange: ({ target }: { readonly target: { readonly value: string } }) =>
						change(rows.with(index, [target.value, weight])),
				};
				return (
					<span key={index} className="editor-row">
						{nodes === undefined ? (
							<input {...nameProps} className="input mono" />
						) : (
							<select {...nameProps} className="select">
								{[...new Set([name, ...nodes])].map((node) => (
									<option key={node}>{node}</option>
								))}
							</select>
						)}
						<input
							className="input mono"
							aria-label={labels.weight}
							value={weight}
							onChange={(event) => change(rows.with(index, [name, event.target.value]))}
						/>
						<IconButton icon={X} label={labels.removeWeight} onClick={() => change(rows.toSpliced(index, 1))} />
					</span>
				);
			})}
			{toWeights(rows) === undefined && (
				<ProblemLine problem={{ severity: "warning", message: labels.weightsIncomplete }} />
			)}
			<button
				type="button"
				className="button quiet"
				aria-describedby={`${id}-label`}
				onClick={() => change([...rows, ["", "1"]])}
			>
				<Plus aria-hidden="true" /> {labels.addWeight}
			</button>
		</div>
	);
}
