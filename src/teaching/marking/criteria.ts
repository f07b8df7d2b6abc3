/**
 * The criteria of a written question while it is marked: those of the answer key, with the teacher's decisions applied.
 * A mark stores only the indexes that are ticked, so changing a criterion changes every such mark. Pure.
 */

import { pluraliseUngrouped } from "../../shared/plural.ts";
import { criterionId, roundPoints, sumPositive } from "../assignment/key-criteria.ts";
import type { QuestionMark } from "../assignment/points.ts";
import { splitPoints } from "../lesson/criterion-points.ts";
import {
	type CriteriaIndex,
	type Decision,
	type MarkingRecords,
	type MarkValue,
	markingLimits,
	parsePoints,
} from "./records.ts";
import type { DecisionOf } from "./rules.ts";

type Ticks = MarkValue["ticks"];

export interface Criterion {
	/** Its position in the question's `CriteriaIndex`, not in the rubric. */
	readonly index: number;
	readonly letter: string;
	readonly id: string;
	/** Markdown. */
	readonly text: string;
	/** Empty while it has the key's wording. */
	readonly ownText: string;
	/** Not rounded, so that three thirds give the maximum. Negative for a deduction. */
	readonly points: number;
	/** False while it has the key's points. */
	readonly hasOwnPoints: boolean;
	/** `correction`: from a later edition of the key. `marking`: the teacher has added it, and can remove it. */
	readonly origin: "original" | "correction" | "marking";
}

/** Letters, because a spreadsheet turns `1,2` into a number or a date. */
const letters = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"].slice(0, markingLimits.criteria);
const noTicks = "none";

export const formatCriterionPoints = ({ points }: Criterion): string =>
	`${points < 0 ? "−" : ""}${pluraliseUngrouped(roundPoints(Math.abs(points)), "point")}`;

/** Also reads `-0,5`. @returns undefined if the text is invalid */
export function parseCriterionPoints(typed: string): number | undefined {
	const points = parsePoints(typed.replace(/^\s*[-−–]/, ""));
	return points !== undefined && points > 0 && /[-−–]/.test(typed) ? -points : points;
}

/** Appends the ids that are new, as far as letters are left. A question's first list is its original one. */
export function extendIndex(known: CriteriaIndex | undefined, ids: readonly string[]): CriteriaIndex {
	const all = [...new Set([...(known?.ids ?? []), ...ids])].slice(0, markingLimits.criteria);
	return { ids: all, originalCount: known?.originalCount ?? all.length };
}

/** A question's decisions, oldest first. */
type CriterionDecisions = readonly DecisionOf<"criterion" | "criterionText">[];

export interface Rubric {
	/** The key's criteria in its order, then the added ones. */
	readonly rubric: readonly Criterion[];
	/** Indexes of the added criteria that the teacher has removed. Their ticks are ignored. */
	readonly removed: readonly number[];
}

/** If a corrected key has another maximum, each criterion keeps its share of it. */
function buildRubric(
	{ criteria, criteriaDetails, pointsMax }: QuestionMark,
	{ ids, originalCount }: CriteriaIndex,
	decisions: CriterionDecisions,
): Rubric {
	const keyIndexes = criteria.map((_, position) =>
		criteriaDetails === undefined ? position : ids.indexOf(criteriaDetails[position]?.id ?? ""),
	);
	const all = [...new Set([...keyIndexes, ...ids.keys()])].flatMap((index): Criterion | [] => {
		const id = ids[index] ?? "";
		const position = keyIndexes.indexOf(index);
		const own = decisions.filter((entry) => ("id" in entry ? entry.id === id : entry.index === index));
		if (index < 0 || (position < 0 && !own.some((entry) => "added" in entry))) return [];
		const ownText = own.findLast((entry) => "text" in entry)?.text ?? "";
		const decided = own.flatMap((entry) => ("id" in entry ? (entry.added ?? []) : entry)).at(-1);
		const share =
			decided?.points == null || decided.pointsMax === 0 ? null : decided.points * (pointsMax / decided.pointsMax);
		return {
			index,
			letter: formatTicks([index]),
			id,
			text: ownText || (criteria[position] ?? ""),
			ownText,
			points: share ?? (position < 0 ? 0 : (criteriaDetails?.[position]?.points ?? pointsMax / criteria.length)),
			hasOwnPoints: share !== null,
			origin: position < 0 ? "marking" : index < originalCount ? "original" : "correction",
		};
	});
	const isRemoved = ({ origin, text }: Criterion): boolean => origin === "marking" && text === "";
	return {
		rubric: all.filter((criterion) => !isRemoved(criterion)),
		removed: all.filter(isRemoved).map(({ index }) => index),
	};
}

/** @param name `lesson/question` */
export type RubricFinder = (name: string, mark: QuestionMark) => Rubric;

export function createRubricFinder({
	decisions,
	criteria,
}: Pick<MarkingRecords, "decisions" | "criteria">): RubricFinder {
	const byQuestion = Map.groupBy(
		decisions.filter((entry) => "question" in entry),
		({ question }) => question,
	);
	return (name, mark) => {
		if (mark.kind !== "write") return { rubric: [], removed: [] };
		const known = criteria?.[name] ?? extendIndex(undefined, mark.criteriaDetails?.map(({ id }) => id) ?? []);
		return buildRubric(mark, known, byQuestion.get(name) ?? []);
	};
}

/** The letter is part of it, because the same letter can mean another criterion in a colleague's texts.csv. */
export const stampOf = ({ letter, id }: Criterion): string => `${letter}${id}`;

export interface Judgement {
	/** The ticked criteria that the question has. */
	readonly ticked: readonly Criterion[];
	/** Ticks for criteria that it does not have. */
	readonly unknownTicks: readonly number[];
	/** The criteria that were added after the teacher ticked this answer. */
	readonly unseen: readonly Criterion[];
}

/** @returns null for an answer that is not marked by ticks */
export function judgeTicks({ ticks, basis }: MarkValue, { rubric, removed }: Rubric): Judgement | null {
	if (ticks === undefined || (rubric.length === 0 && removed.length > 0)) return null;
	const stamps = basis?.criteria;
	const isSeen = (criterion: Criterion): boolean =>
		stamps?.includes(stampOf(criterion)) ?? criterion.origin === "original";
	const meantAnother = (criterion: Criterion): boolean =>
		!isSeen(criterion) && stamps?.some((stamp) => stamp.startsWith(criterion.letter)) === true;
	const ticked = rubric.filter((criterion) => ticks.includes(criterion.index) && !meantAnother(criterion));
	return {
		ticked,
		unknownTicks: ticks.filter((tick) => !removed.includes(tick) && !ticked.some(({ index }) => index === tick)),
		unseen: rubric.filter((criterion) => !isSeen(criterion) && !ticked.includes(criterion)),
	};
}

/** Such criteria are taken from the maximum, since an answer could not get any points otherwise. */
export const areAllDeductions = (rubric: readonly Criterion[]): boolean =>
	rubric.some(({ points }) => points < 0) && rubric.every(({ points }) => points <= 0);

/** Whether the teacher added it without points. It may then be a merit or a fault. */
export const lacksPoints = ({ origin, hasOwnPoints }: Criterion): boolean => origin === "marking" && !hasOwnPoints;

export function describeMissingPoints(rubric: readonly Criterion[], pointsMax: number): string | null {
	const letter = pointsMax > 0 ? rubric.find(lacksPoints)?.letter : undefined;
	return letter === undefined ? null : `Criterion ${letter} has no points yet, so the feedback leaves it out.`;
}

/** What the best answer gets, before the limit of `pointsMax`. */
export const reachablePoints = (rubric: readonly Criterion[], pointsMax: number): number =>
	roundPoints(areAllDeductions(rubric) ? pointsMax : sumPositive(rubric.map(({ points }) => points)));

/** @returns from 0 to `pointsMax`; null without ticks, or if one is for a criterion that the question does not have */
export function tickedPoints(
	judgement: Judgement | null,
	rubric: readonly Criterion[],
	pointsMax: number,
): number | null {
	if (judgement === null || judgement.unknownTicks.length > 0) return null;
	const start = areAllDeductions(rubric) ? pointsMax : 0;
	const sum = roundPoints(judgement.ticked.reduce((total, { points }) => total + points, start));
	return sum >= roundPoints(pointsMax) ? pointsMax : Math.max(0, sum);
}

/**
 * Rewords `criterion`, or adds one. The text may state points, as in a lesson. Adding a text that the question has
 * already only sets its points, so a command can be repeated.
 */
export function decideCriterionText(
	{ name: question, rubric, pointsMax }: Rubric & { readonly name: string; readonly pointsMax: number },
	criterion: Criterion | undefined,
	typed: string,
): readonly Decision[] {
	const { text, points } = splitPoints(typed.trim());
	const target = criterion ?? rubric.find((other) => other.text === text);
	const id =
		target?.id ??
		criterionId(
			text,
			rubric.map((other) => other.id),
		);
	const wording = { kind: "criterionText", question, id, text, before: target?.ownText ?? "" } as const;
	if (target === undefined) return [{ ...wording, added: { points, pointsMax } }];
	const decisions: Decision[] = text === target.text ? [] : [wording];
	return points === null
		? decisions
		: [...decisions, { kind: "criterion", question, index: target.index, points, pointsMax }];
}

export const selectTicks = (isTicked: (index: number) => boolean): readonly number[] =>
	[...letters.keys()].filter(isTicked);

/** `A C`, `none`, or empty for an answer that is not marked by ticks. */
export function formatTicks(ticks: Ticks): string {
	return ticks === undefined ? "" : ticks.map((index) => letters[index]).join(" ") || noTicks;
}

export const areSameTicks = (a: Ticks, b: Ticks): boolean => formatTicks(a) === formatTicks(b);

/** Also reads `ac` and `a, c`. @returns null if the text is invalid */
export function parseTicks(typed: string): Ticks | null {
	if (typed.trim() === "") return undefined;
	if (typed.trim().toLowerCase() === noTicks) return [];
	const named = [...typed.toUpperCase().replaceAll(/[\s,;+]/g, "")];
	const ticks = selectTicks((index) => named.includes(formatTicks([index])));
	return ticks.length > 0 && ticks.length === named.length ? ticks : null;
}
