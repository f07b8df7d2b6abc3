/** Describes the marks and decisions that are not stored, for a teacher who must repeat them. Pure. */
import { type ClassResults, studentLabel } from "../../../../teaching/marking/class-results.ts";
import { formatTicks } from "../../../../teaching/marking/criteria.ts";
import type { Decision, MarkEdit } from "../../../../teaching/marking/records.ts";
import type { UnsavedItem } from "../../../state/unsaved-work.ts";
import { strings } from "../../../strings.ts";

const labels = strings.unsavedWork;

/** @param students of the open assignment; the marks of another one name their attempt instead */
export function describeUnsavedMarks(
	changes: readonly (MarkEdit | Decision)[],
	students: ClassResults["students"],
): readonly UnsavedItem[] {
	const lines = new Map<string, string>();
	for (const change of changes) {
		if ("target" in change) {
			const { attempt, question } = change.target;
			const author = students.find(({ attempts }) => attempts.some(({ id }) => id === attempt));
			const ticks = formatTicks(change.after.ticks);
			lines.set(
				`${attempt} ${question}`,
				labels.mark(
					author === undefined ? attempt : studentLabel(author),
					ticks === "" ? question : strings.marking.criteria.ticked(question, ticks),
					change.after.points,
					change.after.comment,
				),
			);
		} else if (change.kind === "total") lines.set(change.student.id, labels.total(change.student.name, change.points));
	}
	const place = strings.marking.title;
	const kinds = changes.flatMap((change) => ("kind" in change ? change.kind : []));
	const ofCriteria = changes.filter((change) => "question" in change);
	const criteriaTexts = ofCriteria.flatMap((change) => ("text" in change ? change.text : [])).join("\n");
	const hasRules = kinds.filter((kind) => kind !== "authors" && kind !== "total").length > ofCriteria.length;
	return [
		...(hasRules ? [{ place, name: strings.marking.rules.title, text: null }] : []),
		...(lines.size > 0 ? [{ place, name: labels.marks, text: [...lines.values()].join("\n") }] : []),
		...(ofCriteria.length > 0 ? [{ place, name: strings.marking.criteria.unsaved, text: criteriaTexts || null }] : []),
		...(kinds.includes("authors") ? [{ place, name: labels.authors, text: null }] : []),
	];
}
