/** Partners whom nothing confirms: a summary for the class, and the choices for one student. */
import { TriangleAlert } from "lucide-react";
import type { ReactElement } from "react";
import { decidePartner, describeClaims, isUnconfirmed, type PartnerClaim } from "../../../teaching/marking/partners.ts";
import { strings } from "../../strings.ts";
import type { Marking, MarkingState } from "./state/marking.ts";

const labels = strings.marking.partnerClaims;

interface PartnerSummaryProps {
	readonly marking: Marking;
	readonly state: MarkingState;
}

export function PartnerSummary({ marking, state }: PartnerSummaryProps): ReactElement | null {
	const { results, open, records } = state;
	const pending = results.claims.filter(isUnconfirmed);
	const authorIds = new Set(pending.map(({ author }) => author.id));
	const authors = results.students.filter(({ student }) => authorIds.has(student.id));
	const next = authors[(authors.findIndex(({ student }) => student.id === open?.student) + 1) % authors.length];
	if (next === undefined) return null;
	const openNext = (): void =>
		marking.select({ student: next.student.id, attempt: next.attempts[0]?.id ?? null, question: 0 });
	const acceptAll = (): void => marking.apply(pending.map((claim) => decidePartner(claim, true)));
	return (
		<div className="marking-actions">
			<p className="marking-flag">{labels.summary(authors.length, records.groupSize === undefined)}</p>
			<button type="button" className="button" onClick={openNext}>
				{labels.open}
			</button>
			<button type="button" className="button" onClick={acceptAll}>
				{labels.acceptAll}
			</button>
		</div>
	);
}

interface PartnerChoicesProps {
	readonly marking: Marking;
	readonly claims: readonly PartnerClaim[];
}

/** Decided claims stay visible, so that the teacher can change the decision. */
export function PartnerChoices({ marking, claims }: PartnerChoicesProps): readonly ReactElement[] {
	return [...describeClaims(claims)].map(([text, alike]) => {
		const state = alike[0]?.state;
		const decide = (isAccepted: boolean): void => marking.apply(alike.map((claim) => decidePartner(claim, isAccepted)));
		return (
			<div key={text} className="marking-actions">
				<p className={state === "unconfirmed" ? "marking-flag" : "soft"}>
					{state === "unconfirmed" && <TriangleAlert aria-hidden="true" />} {text}
				</p>
				{state !== "accepted" && (
					<button type="button" className="button" onClick={() => decide(true)}>
						{labels.accept}
					</button>
				)}
				{state !== "rejected" && (
					<button type="button" className="button" onClick={() => decide(false)}>
						{labels.reject}
					</button>
				)}
			</div>
		);
	});
}
