/**
 * What the marking table searches, sorts and flags. It reads only the results, which have pseudonyms under anonymous
 * marking. A student's id may contain a name, so it is neither searched nor sorted.
 */
import {
	type ClassResults,
	type QuestionSummary,
	type StudentResult,
	studentLabel,
} from "../../../../teaching/marking/class-results.ts";
import type { SortValue, TableSource } from "../../../state/table-view.ts";

/** The other columns are the questions, by their names, which contain a slash. */
export const studentColumns = { name: "name", file: "file", points: "points" } as const;

/** Files that need the teacher's attention come first. */
function rankOfFile({ status, notes, attempts }: StudentResult): number {
	if (attempts.length === 0) return 2;
	if (status !== "marked") return 0;
	return notes.length > 0 ? 1 : 3;
}

function sortValueOf(result: StudentResult, column: string): SortValue {
	if (column === studentColumns.name) return result.student.name;
	if (column === studentColumns.file) return rankOfFile(result);
	if (column === studentColumns.points) return result.points;
	const mark = result.attempts[0]?.marks.find(({ name }) => name === column);
	// Answers that are still to mark come before those with 0 points.
	return mark === undefined ? null : (mark.points ?? Number.NEGATIVE_INFINITY);
}

export function studentTable({ students, isAnonymous }: ClassResults): TableSource<StudentResult> {
	return {
		rows: students,
		firstColumn: studentColumns.name,
		scope: isAnonymous ? "anonymous" : "named",
		idOf: ({ student }) => student.id,
		searchTextOf: (result) => `${studentLabel(result)} ${result.student.number}`,
		sortValueOf,
	};
}

/** Fewer right answers than this suggest a mistake in the key. */
const suspiciousRatio = 0.25;

/** Free-text answers are exempt: the teacher marks them, not the key. A skipped question says nothing about the key. */
export function isSuspicious({ kind, rightCount, studentCount, skippedCount, toMarkCount }: QuestionSummary): boolean {
	const answerCount = studentCount - skippedCount - toMarkCount;
	return kind !== "write" && kind !== "program" && rightCount < suspiciousRatio * answerCount;
}
