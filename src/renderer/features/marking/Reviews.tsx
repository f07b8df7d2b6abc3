/** The teacher's overrides that have returned for review: a summary for the class, and the choices for one student. */
import { TriangleAlert } from "lucide-react";
import type { ReactElement } from "react";
import type { StudentResult } from "../../../teaching/marking/class-results.ts";
import { needsReview, type Override } from "../../../teaching/marking/overrides.ts";
import { describeClaims } from "../../../teaching/marking/partners.ts";
import { strings } from "../../strings.ts";
import { PartnerChoices } from "./Partners.tsx";
import type { Marking, MarkingState } from "./state/marking.ts";

const labels = strings.marking.reviews;

const pendingOverrides = ({ overrides }: StudentResult): readonly Override[] =>
	overrides.filter(({ review }) => review !== null);

interface ReviewSummaryProps {
	readonly marking: Marking;
	readonly state: MarkingState;
}

export function ReviewSummary({ marking, state: { results, open } }: ReviewSummaryProps): ReactElement | null {
	const pending = results.students.filter(needsReview);
	const next = pending[(pending.findIndex(({ student }) => student.id === open?.student) + 1) % pending.length];
	if (next === undefined) return null;
	const openNext = (): void => {
		const [counted] = next.attempts;
		const subjects = pendingOverrides(next).map(({ subject }) => subject);
		const question = counted?.marks.findIndex(({ name }) => subjects.includes(name)) ?? 0;
		marking.select({ student: next.student.id, attempt: counted?.id ?? null, question: Math.max(0, question) });
	};
	const keepAll = (): void => marking.apply(pending.flatMap(pendingOverrides).map(({ keep }) => keep));
	return (
		<div className="marking-actions">
			<p className="marking-flag">{labels.summary(pending.length)}</p>
			<button type="button" className="button" onClick={openNext}>
				{labels.open}
			</button>
			<button type="button" className="button quiet" onClick={keepAll}>
				{labels.keepAll}
			</button>
		</div>
	);
}

interface StudentNotesProps {
	readonly marking: Marking;
	readonly result: StudentResult;
}

/** All warnings about a student. Those about an override come with its choices. */
export function StudentNotes({ marking, result }: StudentNotesProps): ReactElement {
	// Several attempts can share one mark.
	const overridesByReview = Map.groupBy(pendingOverrides(result), ({ review }) => review);
	const partnerNotes = describeClaims(result.claims);
	const notes = result.notes.filter((note) => !partnerNotes.has(note));
	return (
		<>
			<PartnerChoices marking={marking} claims={result.claims} />
			{notes.map((note) => {
				const overrides = overridesByReview.get(note);
				return (
					<div key={note} className="marking-actions">
						<p className="marking-flag">
							<TriangleAlert aria-hidden="true" /> {note}
						</p>
						{overrides !== undefined && (
							<>
								<button
									type="button"
									className="button"
									onClick={() => marking.apply(overrides.map(({ keep }) => keep))}
								>
									{labels.keep}
								</button>
								<button
									type="button"
									className="button"
									onClick={() => marking.apply(overrides.map(({ withdraw }) => withdraw))}
								>
									{labels.withdraw}
								</button>
							</>
						)}
					</div>
				);
			})}
		</>
	);
}
