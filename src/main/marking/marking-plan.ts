/**
 * Plans the marking of a hand-in that has a result under an earlier version of the answer key. Only the lessons with a
 * changed question are replayed, and no tested program is tested again.
 */
import type { AssignmentKey } from "../../application/assignment/assignment.ts";
import type { MarkedHandIn } from "../../application/assignment/marked-hand-in.ts";
import { type QuestionMark, withProgramPointsMax } from "../../application/assignment/points.ts";
import { qualifiedQuestionId } from "../../application/assignment/questions.ts";
import { assignCases } from "../../application/assignment/student.ts";
import type { KeyDigests } from "./key-digests.ts";
import type { EarlierResult } from "./result-cache.ts";

export interface MarkingPlan {
	/** Indexes of the assignment's parts to replay. */
	readonly parts: readonly number[];
	/** Combines the marks that still hold with those of the replayed parts. */
	complete(replayed: Pick<MarkedHandIn, "questions" | "flags">): MarkedHandIn;
}

const indexByName = (marks: readonly QuestionMark[]): Map<string, QuestionMark> =>
	new Map(marks.map((mark) => [qualifiedQuestionId(mark.lesson, mark.question), mark]));

export function planMarking(key: AssignmentKey, digests: KeyDigests, earlier: EarlierResult): MarkingPlan {
	const earlierMarks = indexByName(earlier.result.questions);
	const questions = assignCases(key.assignment, earlier.result.student).flatMap(({ index }, part) =>
		(digests.parts[part]?.[index] ?? []).map(({ name, digest, points }) => {
			const before = earlier.digests.parts[part]?.[index]?.find((question) => question.name === name);
			const mark = before?.digest === digest ? earlierMarks.get(name) : undefined;
			if (before?.points === points) return { part, name, kept: mark };
			return { part, name, kept: mark?.kind === "program" ? withProgramPointsMax(mark, points) : undefined };
		}),
	);
	return {
		parts: [...new Set(questions.flatMap(({ part, kept }) => (kept === undefined ? part : [])))],
		complete(replayed) {
			const replayedMarks = indexByName(replayed.questions);
			const marks = questions.flatMap(({ name, kept }) => kept ?? replayedMarks.get(name) ?? []);
			// An earlier result is final, so it has no such flag, but it can be from an earlier release.
			const isLeftToTeacher = marks.some(({ hasVersionMismatch }) => hasVersionMismatch);
			const versionFlags = replayed.flags.filter(({ kind }) => isLeftToTeacher && kind === "version");
			const flags = [...earlier.result.flags, ...versionFlags];
			return { ...earlier.result, flags, questions: marks as MarkedHandIn["questions"] };
		},
	};
}
