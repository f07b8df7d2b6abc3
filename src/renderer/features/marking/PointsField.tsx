/** Inputs for points: radio buttons when the maximum is small, and a text field for any number. */
import { type ReactElement, useId, useState } from "react";
import { parsePoints } from "../../../teaching/marking/records.ts";
import { strings } from "../../strings.ts";

const labels = strings.marking;
const buttonsMax = 5;

interface PointsInputProps {
	readonly label: string;
	/** The teacher's own points; null leaves the automatic ones. */
	readonly given: number | null;
	readonly pointsMax: number;
	readonly pointsMin?: number;
	readonly placeholder?: string;
	readonly parse?: (text: string) => number | undefined;
	change(points: number | null): void;
}

/** A text field, because a number field drops the decimal comma in some locales and reads 1,5 as 15. */
export function PointsInput({
	label,
	given,
	pointsMax,
	pointsMin = 0,
	placeholder,
	parse = parsePoints,
	change,
}: PointsInputProps): ReactElement {
	/** `start` is restored while the text is invalid: typing 15 passes through 1. */
	const [draft, setDraft] = useState<{
		readonly text: string;
		readonly start: number | null;
		readonly points: number | null;
	} | null>(null);
	const activeDraft = draft?.points === given ? draft : null;
	const isValid = (text: string): boolean => {
		const points = parse(text) ?? Infinity;
		return text.trim() === "" || (points >= pointsMin && points <= pointsMax);
	};
	const range = labels.pointsRange(pointsMax, pointsMin);
	const isInvalid = activeDraft !== null && !isValid(activeDraft.text);
	const handleInput = (text: string): void => {
		const start = activeDraft === null ? given : activeDraft.start;
		const points = isValid(text) ? (parse(text) ?? null) : start;
		setDraft({ text, start, points });
		if (points !== given) change(points);
	};
	return (
		<label className="marking-number">
			<span className={isInvalid ? "tone-bad" : undefined}>{isInvalid ? range : label}</span>
			<input
				ref={(input) => input?.setCustomValidity(isInvalid ? range : "")}
				className="input"
				placeholder={placeholder}
				inputMode={pointsMin < 0 ? "text" : "decimal"}
				aria-invalid={isInvalid}
				value={activeDraft?.text ?? given ?? ""}
				onChange={({ target }) => handleInput(target.value)}
				onBlur={() => isInvalid || setDraft(null)}
			/>
		</label>
	);
}

interface PointsFieldProps extends Omit<PointsInputProps, "label"> {
	/** The effective points; null while the answer is unmarked. */
	readonly points: number | null;
	readonly describedBy: string;
}

export function PointsField({ points, describedBy, ...input }: PointsFieldProps): ReactElement {
	const name = useId();
	const { pointsMax, change } = input;
	const values =
		pointsMax > buttonsMax
			? []
			: Array.from({ length: Math.ceil(pointsMax) + 1 }, (_, value) => Math.min(value, pointsMax));
	return (
		<fieldset className="marking-points" aria-label={labels.pointsLegend(pointsMax)} aria-describedby={describedBy}>
			<legend>{labels.pointsLegend(pointsMax)}</legend>
			{values.map((value) => (
				<label key={value} className="choice">
					<input type="radio" name={name} checked={points === value} onChange={() => change(value)} /> {value}
				</label>
			))}
			<PointsInput label={labels.overridePoints} placeholder={String(points ?? "")} {...input} />
		</fieldset>
	);
}
