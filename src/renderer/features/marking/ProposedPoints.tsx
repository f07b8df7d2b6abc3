/** Lists the saved marks that an earlier release gave with a misread key, and gives the right points on request. */
import type { ReactElement } from "react";
import { editMark, hasOpenProposal } from "../../../teaching/marking/attempts.ts";
import { studentLabel } from "../../../teaching/marking/class-results.ts";
import { Scroll } from "../../parts/Scroll.tsx";
import { strings } from "../../strings.ts";
import type { Marking, MarkingState } from "./state/marking.ts";

const labels = strings.marking.proposals;

interface ProposedPointsProps {
	readonly marking: Marking;
	readonly state: MarkingState;
}

export function ProposedPoints({ marking, state: { results } }: ProposedPointsProps): ReactElement | null {
	const proposals = results.students.flatMap((result) =>
		result.attempts.flatMap((attempt) =>
			attempt.marks.filter(hasOpenProposal).map((mark) => ({ result, attempt, mark })),
		),
	);
	if (proposals.length === 0) return null;
	const lines = proposals.map(({ result, attempt, mark }) =>
		strings.marking.correction.change(
			labels.answerOf(studentLabel(result), attempt.marks.indexOf(mark) + 1),
			mark.points,
			mark.proposedPoints,
		),
	);
	// Partners share an attempt, and attempts can share a mark.
	const edits = proposals.map(({ attempt, mark }) => editMark(attempt, mark, { points: mark.proposedPoints }));
	const accept = (): void =>
		marking.apply([...new Map(edits.map((edit) => [JSON.stringify(edit.target), edit])).values()]);
	return (
		<div className="marking-actions">
			<p className="marking-flag">{labels.summary}</p>
			<Scroll label={labels.list} className="scroll marking-proposals">
				{[...new Set(lines)].map((line) => (
					<p key={line}>{line}</p>
				))}
			</Scroll>
			<button type="button" className="button" onClick={accept}>
				{labels.accept}
			</button>
		</div>
	);
}
