/**
 * Plans the marking of a hand-in that was marked before. Only the lessons with a corrected question or a waiting answer
 * are replayed, and even there every other question keeps its saved mark.
 */

import { required } from "../../../shared/errors.ts";
import type { AssignmentKey } from "../../../teaching/assignment/assignment.ts";
import { isTemporaryFlag, isWaitingMark, type MarkedHandIn } from "../../../teaching/assignment/marked-hand-in.ts";
import { type QuestionMark, withPointsMax } from "../../../teaching/assignment/points.ts";
import { qualifiedQuestionId } from "../../../teaching/assignment/questions.ts";
import { assignCases } from "../../../teaching/assignment/student.ts";
import { firstFlagPerKind } from "../assignment/flags.ts";
import type { KeyDigests, QuestionDigest } from "./key-digests.ts";
import type { SavedResult } from "./saved-results.ts";

export interface MarkingPlan {
	/** Indexes of the assignment's parts to replay. */
	readonly parts: readonly number[];
	/** Combines the marks that still hold with those of the replayed parts. */
	complete(replayed: Pick<MarkedHandIn, "questions" | "flags">): MarkedHandIn;
}

interface QuestionOfCase extends QuestionDigest {
	readonly part: number;
	readonly index: number;
}

const findMark = (marks: readonly QuestionMark[], name: string): QuestionMark | undefined =>
	marks.find((mark) => qualifiedQuestionId(mark.lesson, mark.question) === name);

/** The mark that a saved result has for this version of the question, unless it is waiting. */
function findFinalMark({ result, digests }: SavedResult, question: QuestionOfCase): QuestionMark | undefined {
	const before = digests.parts[question.part]?.[question.index]?.find(({ name }) => name === question.name);
	const mark = findMark(result.questions, question.name);
	if (before?.digest !== question.digest || mark === undefined || isWaitingMark(mark, result)) return undefined;
	return before.points === question.points ? mark : rescale(mark, question.points);
}

/** Undefined if the points for another maximum do not follow from the mark alone. */
function rescale(mark: QuestionMark, pointsMax: number): QuestionMark | undefined {
	if (mark.kind === "program") return withPointsMax(mark, pointsMax);
	// With a maximum of 0, no open decision of the teacher made a difference, so the mark does not mention one.
	const needsReplay = mark.kind === "write" || mark.state === "partly" || mark.pointsMax === 0;
	return needsReplay || mark.proposedPoints !== undefined ? undefined : withPointsMax(mark, pointsMax);
}

/** The mark of a release that took another answer from the same key. */
function findMisreadMark(saved: readonly SavedResult[], question: QuestionOfCase): QuestionMark | undefined {
	const { misreadDigest: digest } = question;
	return digest === undefined
		? undefined
		: saved.flatMap((each) => findFinalMark(each, { ...question, digest }) ?? [])[0];
}

/** An update changes no points, so the teacher decides. */
function keepPoints(replayed: QuestionMark, { state, points }: QuestionMark): QuestionMark {
	if (replayed.points === points) return replayed;
	return { ...replayed, state, points, ...(replayed.points !== null && { proposedPoints: replayed.points }) };
}

/** @param saved at least one result of the hand-in, newest first */
export function planMarking(key: AssignmentKey, digests: KeyDigests, saved: readonly SavedResult[]): MarkingPlan {
	const latest = required(saved[0], "a saved result").result;
	const questions = assignCases(key.assignment, latest.student).flatMap(({ index }, part) =>
		(digests.parts[part]?.[index] ?? []).map((question) => {
			const [kept] = saved.flatMap((each) => findFinalMark(each, { ...question, part, index }) ?? []);
			return { part, name: question.name, kept, misread: findMisreadMark(saved, { ...question, part, index }) };
		}),
	);
	return {
		parts: [...new Set(questions.flatMap(({ part, kept }) => (kept === undefined ? part : [])))],
		complete(replayed) {
			const marks = questions.flatMap(({ name, kept, misread }) => {
				const mark = findMark(replayed.questions, name);
				return kept ?? (mark && misread && keepPoints(mark, misread)) ?? mark ?? [];
			});
			// A run that this version cannot repeat does not matter if all marks about it were kept.
			const isLeftToTeacher = marks.some(({ hasVersionMismatch }) => hasVersionMismatch);
			const flags = firstFlagPerKind([
				...latest.flags.filter((flag) => !isTemporaryFlag(flag)),
				...replayed.flags.filter((flag) => isLeftToTeacher || !isTemporaryFlag(flag)),
			]);
			return { ...latest, flags, questions: marks as MarkedHandIn["questions"] };
		},
	};
}
