/**
 * Compares each of the teacher's overrides with its basis, the automatic result that it replaced. If that result has
 * changed, the override returns for review. It still counts until the teacher keeps or withdraws it. Pure.
 */
import { joinWithAnd } from "../../shared/command/wording.ts";
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { type Attempt, editMark, type Mark } from "./attempts.ts";
import type { Basis, Decision, MarkEdit, Student } from "./records.ts";
import type { DecisionOf } from "./rules.ts";

export type Change = Decision | MarkEdit;

/** A decision as the teacher states it, before `withBasis`. */
export type NewDecision = Exclude<Decision, { readonly kind: "daysLate" }> | Omit<DecisionOf<"daysLate">, "basis">;

/** What a new override of one student's total or days late would replace. */
export interface StudentBases {
	readonly total: Basis;
	readonly daysLate: string;
}

interface ResultsWithBases {
	readonly students: readonly { readonly student: Student; readonly bases: StudentBases }[];
	readonly files: readonly { readonly attempt: Attempt }[];
}

export interface Override {
	/** The subject of the override: `total`, `late`, `authors`, or `lesson/question`. */
	readonly subject: string;
	/** What has changed since the teacher decided; null if the override needs no review. */
	readonly review: string | null;
	/** False if it was stored without a basis, as in format 2. */
	readonly hasBasis: boolean;
	/** Stores the override again, with the current basis. */
	readonly keep: Change;
	readonly withdraw: Change;
}

const isSameBasis = (a: Basis, b: Basis): boolean =>
	a.points === b.points && a.pointsMax === b.pointsMax && a.digest === b.digest;

const formatResult = ({ points, pointsMax }: Basis): string =>
	points === null ? "no points" : `${points} of ${pointsMax}`;

/** Whether the override makes no difference now, and still means the same share of the maximum. */
const agrees = (points: number, before: Basis, now: Basis): boolean =>
	points === now.points && before.pointsMax === now.pointsMax;

function reviewMark({ name, basis: now }: Mark, points: number, before: Basis | undefined): string | null {
	const given = `You gave ${pluraliseUngrouped(points, "point")} for ${name}`;
	// Without a basis, a corrected key shows only as a right answer with fewer points.
	if (before === undefined)
		return now.points === now.pointsMax && points < now.pointsMax ? `${given}, but Quorate marks it as right.` : null;
	if (isSameBasis(before, now) || agrees(points, before, now)) return null;
	if (before.points !== null || now.points !== null)
		return `${given} when Quorate gave ${formatResult(before)}. Now it gives ${formatResult(now)}.`;
	if (before.pointsMax !== now.pointsMax)
		return `${given} when its maximum was ${before.pointsMax}. Now it is ${now.pointsMax}.`;
	return `${given}. Its expected answer has changed since.`;
}

/** Ticks follow a new maximum by themselves, so only a new model answer or a new criterion needs a review. */
function reviewTicks({ name, given, basis, judgement, points }: Mark): string | null {
	// Ticks that do not count cannot be kept. Their answer waits to be marked.
	if (judgement === null || points === null) return null;
	if ((given?.value.basis ?? basis).digest !== basis.digest)
		return `The expected answer changed after you marked ${name}. Check your ticks.`;
	const unseen = judgement.unseen.map(({ letter }) => letter);
	const added = unseen.length === 1 ? `Criterion ${unseen[0]} was` : `Criteria ${joinWithAnd(unseen)} were`;
	return unseen.length === 0 ? null : `${added} added after you marked ${name}. Check your ticks.`;
}

function toTicksOverride(attempt: Attempt, mark: Mark, ticks: readonly number[]): Override {
	return {
		subject: mark.name,
		review: reviewTicks(mark),
		hasBasis: mark.given?.value.basis !== undefined,
		keep: editMark(attempt, mark, { ticks }),
		withdraw: editMark(attempt, mark, { ticks: undefined }),
	};
}

export function listMarkOverrides(attempt: Attempt): readonly Override[] {
	return attempt.marks.flatMap((mark) => {
		const { points = null, ticks, basis } = mark.given?.value ?? {};
		if (points === null && ticks !== undefined) return toTicksOverride(attempt, mark, ticks);
		// Points above the maximum do not count, and have a note of their own.
		if (points === null || points > mark.pointsMax) return [];
		return {
			subject: mark.name,
			review: reviewMark(mark, points, basis),
			hasBasis: basis !== undefined,
			keep: editMark(attempt, mark, { points }),
			withdraw: editMark(attempt, mark, { points: null }),
		};
	});
}

function reviewTotal(points: number, before: Basis | undefined, now: Basis): string | null {
	if (before === undefined || isSameBasis(before, now) || agrees(points, before, now)) return null;
	const given = `You set the total to ${points}`;
	if (before.points === now.points && before.pointsMax === now.pointsMax) return `${given}. Another file counts now.`;
	return `${given} when the hand-in had ${formatResult(before)}. Now it has ${formatResult(now)}.`;
}

export function toTotalOverride(decision: DecisionOf<"total"> | undefined, basis: Basis): readonly Override[] {
	if (decision === undefined || decision.points === null) return [];
	return [
		{
			subject: "total",
			review: reviewTotal(decision.points, decision.basis, basis),
			hasBasis: decision.basis !== undefined,
			keep: { ...decision, basis },
			withdraw: { ...decision, points: null },
		},
	];
}

export function toDaysLateOverride(decision: DecisionOf<"daysLate"> | undefined, basis: string): readonly Override[] {
	if (decision === undefined || decision.days === null) return [];
	const review = `You entered ${pluraliseUngrouped(decision.days, "day")} late. The files or their lateness have changed since.`;
	return [
		{
			subject: "late",
			review: decision.basis === basis ? null : review,
			hasBasis: true,
			keep: { ...decision, basis },
			withdraw: { ...decision, days: null },
		},
	];
}

/** Only a new, certain match with other students needs a review. An excluded file stays excluded. */
export function toAuthorsOverride(
	{ id, files, group, automaticAuthors }: Attempt,
	decision: DecisionOf<"authors"> | undefined,
): readonly Override[] {
	if (decision === undefined || !group.some(({ role }) => role === "assigned")) return [];
	const { digest: basis, students } = automaticAuthors;
	const others = students.filter((other) => !group.some(({ student }) => student.id === other.id));
	const isStale = decision.basis !== undefined && decision.basis !== basis && others.length > 0;
	const names = others.map(({ name }) => name).join(" and ");
	return [
		{
			subject: "authors",
			review: isStale ? `You assigned ${files[0]}. With the new class list, it fits ${names}.` : null,
			hasBasis: decision.basis !== undefined,
			keep: { ...decision, attempt: id, basis },
			withdraw: { ...decision, attempt: id, students: null },
		},
	];
}

/** Adds the basis that the teacher sees in these results to a new decision. */
export function withBasis(decision: NewDecision, { students, files }: ResultsWithBases): Decision {
	if (decision.kind === "authors") {
		const attempt = files.find((file) => file.attempt.id === decision.attempt)?.attempt;
		return { ...decision, basis: attempt?.automaticAuthors.digest ?? "" };
	}
	if (decision.kind !== "total" && decision.kind !== "daysLate") return decision;
	const bases = students.find(({ student }) => student.id === decision.student.id)?.bases;
	if (decision.kind === "daysLate") return { ...decision, basis: bases?.daysLate ?? "" };
	return bases === undefined ? decision : { ...decision, basis: bases.total };
}

export const needsReview = ({ overrides }: { readonly overrides: readonly Override[] }): boolean =>
	overrides.some(({ review }) => review !== null);
