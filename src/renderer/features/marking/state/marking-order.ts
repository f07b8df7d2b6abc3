/** The order in which the teacher goes through answers. */
import type { ClassResults } from "../../../../teaching/marking/class-results.ts";

export interface OpenAnswer {
	readonly student: string;
	/** Null for a student without a submission. */
	readonly attempt: string | null;
	/** Index into the attempt's marks. */
	readonly question: number;
}

/**
 * The next unmarked answer. Goes question by question, so that all students are judged alike. Skipped answers come
 * last.
 */
export function nextUnmarked(
	{ students }: Pick<ClassResults, "students">,
	openAnswer: OpenAnswer | null,
): OpenAnswer | null {
	const contenders = [...new Set(students.flatMap((result) => result.contenders))];
	const positionOf = (question: number, row: number): number => question * contenders.length + row;
	const currentPosition =
		openAnswer === null
			? -1
			: positionOf(
					openAnswer.question,
					contenders.findIndex(({ id }) => id === openAnswer.attempt),
				);
	const unmarked = contenders
		.flatMap((attempt, row) =>
			attempt.marks.flatMap(({ points }, question) =>
				points === null ? { attempt, question, position: positionOf(question, row) } : [],
			),
		)
		.sort((a, b) => a.position - b.position);
	const next =
		unmarked.find(({ position }) => position > currentPosition) ??
		unmarked.find(({ attempt, question }) => attempt.id !== openAnswer?.attempt || question !== openAnswer.question);
	const owner = next && students.find(({ attempts }) => attempts.includes(next.attempt));
	return next === undefined || owner === undefined
		? null
		: { student: owner.student.id, attempt: next.attempt.id, question: next.question };
}

/** Keeps the open attempt when results change, also if it now belongs to another student. */
export function preserveSelection(results: ClassResults, openAnswer: OpenAnswer | null): OpenAnswer | null {
	const owners = results.students.filter(({ attempts }) => attempts.some(({ id }) => id === openAnswer?.attempt));
	const selected =
		(owners.length > 0 ? owners : results.students).find(({ student }) => student.id === openAnswer?.student) ??
		owners[0];
	const isWithdrawn = openAnswer?.attempt !== null && selected?.attempts.length === 0;
	const unmarked = selected === undefined || isWithdrawn ? nextUnmarked(results, null) : null;
	const result = selected ?? results.students[0];
	if (unmarked !== null || result === undefined) return unmarked;
	const attempt = result.attempts.find(({ id }) => id === openAnswer?.attempt) ?? result.attempts[0];
	return {
		student: result.student.id,
		attempt: attempt?.id ?? null,
		question: openAnswer !== null && openAnswer.question < (attempt?.marks.length ?? 0) ? openAnswer.question : 0,
	};
}
