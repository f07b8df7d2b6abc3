/** Shows and edits a deadline or an opening date, always with its time zone. */
import type { ReactElement } from "react";
import { deadlineSchema, formatDeadline, toDeadline } from "../../application/assignment/deadline.ts";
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
	readonly wording?: Readonly<Record<"field" | "none" | "inThePast", string>>;
	change(deadline: string | null): void;
}

/** The input is in this computer's time zone. Its form refuses an incomplete date. */
export function DeadlineField({ deadline, isReadOnly, wording = labels, change }: DeadlineFieldProps): ReactElement {
	const read = (value: string): string | null =>
		deadlineSchema.safeParse(value && toLocalDeadline(new Date(value))).data ?? null;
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
				onChange={({ target }) => change(target.validity.valid ? read(target.value) : null)}
			/>
			<small className="soft">{deadline === null ? wording.none : labels.shown(formatDeadline(deadline))}</small>
			{deadline !== null && hasPassed(deadline) && (
				<small className="tone-warning" role="status">
					{wording.inThePast}
				</small>
			)}
		</label>
	);
}
