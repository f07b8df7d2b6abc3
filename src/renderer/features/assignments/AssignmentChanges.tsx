/** Tells the student what the editions of a corrected assignment have changed. */
import type { ReactElement } from "react";
import type { Assignment } from "../../../teaching/assignment/assignment.ts";
import { describeChanges } from "../../../teaching/assignment/correction/change-text.ts";
import { strings } from "../../strings.ts";

const labels = strings.assignment;

export function AssignmentChanges({ assignment }: { readonly assignment: Assignment }): ReactElement | null {
	const editions = describeChanges(assignment);
	if (assignment.edition === undefined) return null;
	return (
		<details className="assignment-changes" open>
			<summary>{labels.corrected(assignment.edition)}</summary>
			<ul>
				{editions.flatMap(({ edition, sentences }) =>
					[...new Set(sentences)].map((sentence) => (
						<li key={`${edition} ${sentence}`}>
							{editions.length > 1 && <span className="soft">{labels.inEdition(edition)} </span>}
							{sentence}
						</li>
					)),
				)}
			</ul>
			<p>{labels.earlierHandIn}</p>
		</details>
	);
}
