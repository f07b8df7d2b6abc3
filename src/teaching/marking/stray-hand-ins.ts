/** Finds the hand-ins of other assignments that can be excluded without any effect on the marks. Pure. */
import type { Attempt } from "./attempts.ts";
import { type ClassResults, deriveClassResults } from "./class-results.ts";
import { withBasis } from "./overrides.ts";
import type { Decision, MarkingRecords } from "./records.ts";

const isForOtherAssignment = ({ problem, result }: Attempt): boolean =>
	problem?.kind === "unreadable" && result?.flags.some(({ kind }) => kind === "assignment") === true;

function haveSamePoints(before: ClassResults, after: ClassResults): boolean {
	const pointsById = new Map(after.students.map(({ student, points }) => [student.id, points]));
	return before.students.every(({ student, points }) => pointsById.get(student.id) === points);
}

/**
 * A student's only file stays, because the teacher must ask for the right one.
 * @returns no decisions if they would change anybody's points
 */
export function planStrayExclusions(records: MarkingRecords, results: ClassResults): readonly Decision[] {
	const markedIds = new Set(
		results.students.flatMap(({ student, attempts: [best] }) => (best?.problem === null ? student.id : [])),
	);
	const exclusions = [...new Set(results.files.map(({ attempt }) => attempt))]
		.filter(isForOtherAssignment)
		.filter(({ group }) => group.length > 0 && group.every(({ student }) => markedIds.has(student.id)))
		.map(({ id }) => withBasis({ kind: "authors", attempt: id, students: [] }, results));
	if (exclusions.length === 0) return [];
	const after = deriveClassResults({ ...records, decisions: [...records.decisions, ...exclusions] });
	return haveSamePoints(deriveClassResults(records), after) ? exclusions : [];
}
