/** The criteria of a written question: the ticks for one answer, and their points for the whole class. */
import { type KeyboardEvent, type ReactElement, useRef, useState } from "react";
import type { Mark, MarkFields } from "../../../application/marking/attempts.ts";
import { formatCriterionPoints, roundPoints, selectTicks, sumPoints } from "../../../application/marking/criteria.ts";
import { useApp } from "../../parts/context.ts";
import { PlainText } from "../../parts/PlainText.tsx";
import { strings } from "../../strings.ts";
import { PointsInput } from "./PointsField.tsx";

const labels = strings.marking.criteria;

const isTicked = ({ given }: Mark, index: number): boolean => given?.value.ticks?.includes(index) === true;

/** A tick withdraws the answer's own points, which would otherwise hide its effect. */
const toggleTick = (mark: Mark, toggled: number): MarkFields => ({
	points: null,
	ticks: selectTicks((index) => index < mark.rubric.length && isTicked(mark, index) !== (index === toggled)),
});

/** A criterion's letter toggles it, and 0 says that none is met. @returns null for any other key */
export function ticksForKey(mark: Mark, key: string): MarkFields | null {
	if (key === "0" && mark.rubric.length > 0) return { points: null, ticks: [] };
	const index = mark.rubric.findIndex(({ letter }) => letter === key.toUpperCase());
	return index < 0 ? null : toggleTick(mark, index);
}

interface CriteriaFieldProps {
	readonly mark: Mark;
	readonly describedBy: string;
	change(fields: MarkFields): void;
}

export function CriteriaField({ mark, describedBy, change }: CriteriaFieldProps): ReactElement {
	const { marking } = useApp();
	const [isEditing, setEditing] = useState(false);
	const { name: question, rubric, pointsMax, given } = mark;
	const isOverridden = given?.value.ticks !== undefined && given.value.points !== null;
	const hint = isOverridden ? labels.overridden : labels.keys;
	const editButton = useRef<HTMLButtonElement>(null);
	// Enter would otherwise submit the form, and so leave this answer.
	const finishOnEnter = (event: KeyboardEvent): void => {
		if (!isEditing || event.key !== "Enter") return;
		event.preventDefault();
		if (editButton.current?.form?.reportValidity() !== true) return;
		setEditing(false);
		event.currentTarget.querySelector("input")?.focus();
	};
	return (
		<fieldset className="marking-criteria" aria-label={labels.title} aria-describedby={describedBy}>
			<div className="marking-head">
				<strong>{labels.title}</strong>
				<button type="button" ref={editButton} className="button" onClick={() => setEditing(!isEditing)}>
					{isEditing ? labels.done : labels.edit}
				</button>
			</div>
			<ul onKeyDown={finishOnEnter}>
				{rubric.map((criterion, index) => (
					<li key={criterion.letter}>
						<label>
							<input
								type="checkbox"
								aria-keyshortcuts={criterion.letter}
								checked={isTicked(mark, index)}
								onChange={() => change(toggleTick(mark, index))}
							/>
							<kbd>{criterion.letter}</kbd>
							<PlainText text={criterion.text} />
						</label>
						{isEditing ? (
							<PointsInput
								label={labels.pointsFor(criterion.letter)}
								given={criterion.hasOwnPoints ? criterion.points : null}
								placeholder={String(roundPoints(criterion.points))}
								pointsMax={pointsMax}
								change={(points) => marking.decide({ kind: "criterion", question, index, points, pointsMax })}
							/>
						) : (
							<small className="soft">{formatCriterionPoints(criterion)}</small>
						)}
					</li>
				))}
			</ul>
			<small className="soft">{isEditing ? labels.sum(sumPoints(rubric), pointsMax) : hint}</small>
		</fieldset>
	);
}
