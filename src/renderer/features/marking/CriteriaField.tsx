/** The criteria of a written question: the ticks for one answer, and their texts and points for the whole class. */

import { Trash2 } from "lucide-react";
import { type FocusEvent, type KeyboardEvent, type ReactElement, type Ref, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { roundPoints } from "../../../teaching/assignment/key-criteria.ts";
import type { Mark, MarkFields } from "../../../teaching/marking/attempts.ts";
import {
	areAllDeductions,
	type Criterion,
	decideCriterionText,
	describeMissingPoints,
	formatCriterionPoints,
	parseCriterionPoints,
	reachablePoints,
	selectTicks,
} from "../../../teaching/marking/criteria.ts";
import { markingLimits } from "../../../teaching/marking/records.ts";
import { useApp } from "../../parts/context.ts";
import { PlainText } from "../../parts/PlainText.tsx";
import { strings } from "../../strings.ts";
import { PointsInput } from "./PointsField.tsx";

const labels = strings.marking.criteria;

const isTicked = ({ judgement }: Mark, tick: number): boolean =>
	judgement?.ticked.some(({ index }) => index === tick) === true;

/** A tick withdraws the answer's own points, which would otherwise hide its effect. */
const toggleTick = (mark: Mark, toggled: number): MarkFields => ({
	points: null,
	ticks: selectTicks((index) => isTicked(mark, index) !== (index === toggled)),
});

/** A criterion's letter toggles it, and 0 says that none is met. @returns null for any other key */
export function ticksForKey(mark: Mark, key: string): MarkFields | null {
	if (key === "0" && mark.rubric.length > 0) return { points: null, ticks: [] };
	const criterion = mark.rubric.find(({ letter }) => letter === key.toUpperCase());
	return criterion === undefined ? null : toggleTick(mark, criterion.index);
}

interface CriterionProps {
	readonly mark: Mark;
	readonly criterion: Criterion;
}

type TextInputProps = Pick<CriterionProps, "mark"> & Partial<CriterionProps> & { readonly ref?: Ref<HTMLInputElement> };

/** Without `criterion`, the text becomes a new one. It is saved when the teacher leaves the field. */
function TextInput({ mark, criterion, ref }: TextInputProps): ReactElement {
	const { marking } = useApp();
	const [draft, setDraft] = useState<string | null>(null);
	const finish = ({ target }: FocusEvent): void => {
		// The field stays active when the teacher only turns to another window.
		if (draft === null || target === document.activeElement) return;
		const hasKeyText = criterion !== undefined && criterion.origin !== "marking";
		if (draft.trim() !== "" || hasKeyText) marking.apply(decideCriterionText(mark, criterion, draft));
		setDraft(null);
	};
	return (
		<input
			ref={ref}
			className="input"
			aria-label={criterion === undefined ? labels.added : labels.textOf(criterion.letter)}
			placeholder={criterion === undefined ? labels.example : undefined}
			maxLength={markingLimits.criterionChars}
			value={draft ?? criterion?.text ?? ""}
			onChange={({ target }) => setDraft(target.value)}
			onBlur={finish}
		/>
	);
}

function CriterionInputs({ mark, criterion }: CriterionProps): ReactElement {
	const { marking } = useApp();
	const { name: question, pointsMax } = mark;
	const { index, letter } = criterion;
	const remove = (): void => marking.apply(decideCriterionText(mark, criterion, ""));
	return (
		<>
			<TextInput mark={mark} criterion={criterion} />
			{criterion.origin === "marking" && (
				<button type="button" className="button quiet icon" aria-label={labels.remove(letter)} onClick={remove}>
					<Trash2 aria-hidden="true" />
				</button>
			)}
			<PointsInput
				label={labels.pointsFor(letter)}
				given={criterion.hasOwnPoints ? criterion.points : null}
				placeholder={String(roundPoints(criterion.points))}
				pointsMin={-pointsMax}
				pointsMax={pointsMax}
				parse={parseCriterionPoints}
				change={(points) => marking.decide({ kind: "criterion", question, index, points, pointsMax })}
			/>
		</>
	);
}

interface CriteriaFieldProps {
	readonly mark: Mark;
	readonly describedBy: string;
	change(fields: MarkFields): void;
}

export function CriteriaField({ mark, describedBy, change }: CriteriaFieldProps): ReactElement {
	const [isEditing, setEditing] = useState(false);
	const { rubric, pointsMax, given, judgement } = mark;
	const isOverridden = judgement !== null && given?.value.points !== null;
	const hint = isOverridden ? labels.overridden : labels.keys;
	const editButton = useRef<HTMLButtonElement>(null);
	const newField = useRef<HTMLInputElement>(null);
	const switchTo = (shouldEdit: boolean): void => {
		flushSync(() => setEditing(shouldEdit));
		(shouldEdit ? newField : editButton).current?.focus();
	};
	/** Enter saves a field and goes to the empty one, where it ends the editing. */
	const onKey = (event: KeyboardEvent): void => {
		const { key, target, nativeEvent } = event;
		// The form would handle a letter as a shortcut, and submit on Enter.
		if (isEditing && key.length === 1 && !event.ctrlKey && !event.metaKey) event.stopPropagation();
		if (!isEditing || key !== "Enter" || nativeEvent.isComposing || !(target instanceof HTMLInputElement)) return;
		event.preventDefault();
		if (target.form?.reportValidity() !== true) return;
		const isFinished = target === newField.current && target.value === "";
		target.blur();
		switchTo(!isFinished);
	};
	const warning = describeMissingPoints(rubric, pointsMax);
	const sum = areAllDeductions(rubric)
		? labels.deductions(pointsMax)
		: labels.sum(reachablePoints(rubric, pointsMax), pointsMax);
	return (
		<fieldset className="marking-criteria" aria-label={labels.title} aria-describedby={describedBy} onKeyDown={onKey}>
			<div className="marking-head">
				{rubric.length > 0 && (
					<small className={warning === null ? "soft" : "marking-flag"}>{warning ?? (isEditing ? sum : hint)}</small>
				)}
				<button type="button" ref={editButton} className="button" onClick={() => switchTo(!isEditing)}>
					{isEditing ? labels.done : rubric.length > 0 ? labels.edit : labels.begin}
				</button>
			</div>
			<ul>
				{rubric.map((criterion) => (
					<li key={criterion.letter}>
						<label>
							<input
								type="checkbox"
								aria-keyshortcuts={criterion.letter}
								checked={isTicked(mark, criterion.index)}
								onChange={() => change(toggleTick(mark, criterion.index))}
							/>
							<kbd>{criterion.letter}</kbd>
							{!isEditing && <PlainText text={criterion.text} />}
						</label>
						{isEditing ? (
							<CriterionInputs mark={mark} criterion={criterion} />
						) : (
							<small className="soft">{formatCriterionPoints(criterion)}</small>
						)}
					</li>
				))}
				{isEditing && (
					<li>
						<TextInput mark={mark} ref={newField} />
					</li>
				)}
			</ul>
		</fieldset>
	);
}
