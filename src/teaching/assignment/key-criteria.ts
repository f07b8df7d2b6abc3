/** The identity and the points of a written question's criteria, as the answer key has them. Pure. */
import { readCriteriaPoints, splitPoints } from "../lesson/criterion-points.ts";
import type { BlockOf, Lesson, LessonBlock } from "../lesson/lesson.ts";
import { stableHash } from "../lesson/shuffle.ts";
import type { AssignmentKey } from "./assignment.ts";

export const roundPoints = (points: number): number => Math.round(Number((points * 100).toFixed(6))) / 100;
export const sumPositive = (points: readonly (number | null)[] = []): number =>
	points.reduce<number>((sum, value) => sum + Math.max(0, value ?? 0), 0);

/** Only a new key gets the field, so that the same text in an earlier key changes no mark. */
export function withCriteriaPoints(block: LessonBlock): LessonBlock {
	if (block.kind !== "write") return block;
	const criteriaPoints = readCriteriaPoints(block.criteria);
	return criteriaPoints.every((points) => points === null) ? block : { ...block, criteriaPoints };
}

/** A digest of the text without its points. Equal texts get different ids, in their order. */
export function criterionId(criterion: string, takenIds: readonly string[]): string {
	const words = splitPoints(criterion).text.replaceAll(/\s+/g, " ").trim();
	for (let copy = 0; ; copy++) {
		const id = stableHash(`${copy} ${words}`).toString(36);
		if (!takenIds.includes(id)) return id;
	}
}

export function criterionIds(criteria: readonly string[]): readonly string[] {
	const ids: string[] = [];
	for (const criterion of criteria) ids.push(criterionId(criterion, ids));
	return ids;
}

/** By `lesson/question`: the ids of the criteria before any correction, to which the ticks of marks format 5 refer. */
export function originalCriteriaOf({
	parts,
	originalCriteria,
}: AssignmentKey): NonNullable<AssignmentKey["originalCriteria"]> {
	const idsOf = ({ id, steps }: Lesson): readonly (readonly [string, readonly string[]])[] =>
		steps
			.flatMap(({ blocks }) => blocks)
			.flatMap((block) => (block.kind === "write" ? [[`${id}/${block.id}`, criterionIds(block.criteria)]] : []));
	return originalCriteria ?? Object.fromEntries(parts.flatMap(({ cases }) => cases.slice(0, 1).flatMap(idsOf)));
}

export function keepOriginalCriteria(corrected: AssignmentKey, former: AssignmentKey): AssignmentKey {
	const originalCriteria = originalCriteriaOf(former);
	const isUnchanged = JSON.stringify(originalCriteriaOf(corrected)) === JSON.stringify(originalCriteria);
	return isUnchanged ? corrected : { ...corrected, originalCriteria };
}

/** Stated points are scaled, so that the positive ones add up to the maximum. The other criteria share it equally. */
export function shareCriteriaPoints(
	{ criteria, criteriaPoints }: Pick<BlockOf<"write">, "criteria" | "criteriaPoints">,
	pointsMax: number,
): readonly number[] {
	const stated = criteria.map((_, index) => criteriaPoints?.[index] ?? null);
	const scale = sumPositive(stated) === 0 ? 1 : pointsMax / sumPositive(stated);
	const share = pointsMax / stated.filter((points) => points === null).length;
	return stated.map((points) => (points === null ? share : points * scale));
}
