/** Shows and edits a deadline or an opening date, always with its time zone. */
import { type ReactElement, type SyntheticEvent, useState } from "react";
import { deadlineSchema, formatDeadline, toDeadline } from "../../teaching/assignment/deadline.ts";
import { hasPassed } from "../state/deadline-passed.ts";
import { strings } from "../strings.ts";

const labels = strings.deadline;

function toLocalDeadline(date: Date): string {
	const offsetMinutes = -date.getTimezoneOffset();
	return toDeadline(new Date(date.getTime() + offsetMinutes * 60_000).toISOString().slice(0, 16), offsetMinutes);
}

/** Adds the local time if this computer is in another time zone. */
export function describeDeadline(deadline: string, word = hasPassed(deadline) ? labels.passed : labels.stated): string {
	const local = toLocalDeadline(new Date(deadline));
	const stated = word(formatDeadline(deadline));
	return local === deadline ? stated : `${stated} ${labels.local(formatDeadline(local))}`;
}

interface DeadlineFieldProps {
	readonly deadline: string | null;
	readonly isReadOnly?: boolean;
	readonly autoFocus?: boolean;
	readonly wording?: Readonly<Record<"field" | "none" | "inThePast", string>>;
	change(deadline: string | null): void;
}

/** The input is in this computer's time zone. An incomplete date changes nothing, and its form must refuse it. */
export function DeadlineField(props: DeadlineFieldProps): ReactElement {
	const { deadline, isReadOnly, autoFocus, wording = labels, change } = props;
	const [isValid, setValid] = useState(true);
	const read = (value: string): string | null =>
		deadlineSchema.safeParse(value && toLocalDeadline(new Date(value))).data ?? null;
	// Empty and incomplete inputs have the same value, so no change event occurs between them.
	const update = ({ type, currentTarget: { value, validity } }: SyntheticEvent<HTMLInputElement>): void => {
		setValid(validity.valid);
		if (validity.valid && (type === "change" || (value === "" && deadline !== null))) change(read(value));
	};
	const hint = deadline === null ? wording.none : labels.shown(formatDeadline(deadline));
	return (
		<label className="field">
			<span>{wording.field}</span>
			<input
				className="input"
				type="datetime-local"
				min="2000-01-01T00:00"
				max="9999-12-30T23:59"
				readOnly={isReadOnly}
				defaultValue={deadline === null ? "" : toLocalDeadline(new Date(deadline)).slice(0, 16)}
				// biome-ignore lint/a11y/noAutofocus: only where the user has just asked for this field
				autoFocus={autoFocus}
				aria-invalid={!isValid}
				onChange={update}
				onKeyUp={update}
				onBlur={update}
			/>
			<small className={isValid ? "soft" : "tone-bad"}>{isValid ? hint : labels.incomplete}</small>
			{isValid && deadline !== null && hasPassed(deadline) && (
				<small className="tone-warning" role="status">
					{wording.inThePast}
				</small>
			)}
		</label>
	);
}
