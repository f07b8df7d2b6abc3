/**
 * The points of a written question's criteria. A mark stores only which criteria are ticked, and their points are the
 * teacher's decisions, so changing one changes every such mark, and the answer key needs no points for them. Pure.
 */

import { pluraliseUngrouped } from "../../shared/plural.ts";
import type { QuestionMark } from "../assignment/points.ts";
import { type Decision, type MarkValue, markingLimits } from "./records.ts";
import { decisionsOf } from "./rules.ts";

type Ticks = MarkValue["ticks"];

export interface Criterion {
	readonly letter: string;
	/** Markdown. */
	readonly text: string;
	/** Not rounded, so that three thirds give the maximum. */
	readonly points: number;
	/** False while it has an equal share of the question's points. */
	readonly hasOwnPoints: boolean;
}

/** Letters, because a spreadsheet turns `1,2` into a number or a date. */
const letters = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"].slice(0, markingLimits.criteria);
const noTicks = "none";

export const roundPoints = (points: number): number => Math.round(Number((points * 100).toFixed(6))) / 100;
export const sumPoints = (criteria: readonly Criterion[]): number =>
	roundPoints(criteria.reduce((sum, { points }) => sum + points, 0));

export const formatCriterionPoints = ({ points }: Criterion): string =>
	pluraliseUngrouped(roundPoints(points), "point");

/** @param name `lesson/question` */
export type RubricFinder = (name: string, mark: QuestionMark) => readonly Criterion[];

/** If a corrected key has another maximum, each criterion keeps its share of it. */
export function createRubricFinder(decisions: readonly Decision[]): RubricFinder {
	const latest = new Map(
		decisionsOf(decisions, "criterion").map((entry) => [`${entry.question} ${entry.index}`, entry]),
	);
	return (name, { criteria, pointsMax }) =>
		criteria.map((text, index) => {
			const letter = formatTicks([index]);
			const decided = latest.get(`${name} ${index}`);
			if (decided === undefined || decided.points === null || decided.pointsMax === 0)
				return { letter, text, points: pointsMax / criteria.length, hasOwnPoints: false };
			return { letter, text, points: decided.points * (pointsMax / decided.pointsMax), hasOwnPoints: true };
		});
}

/** @returns null without ticks, or if one of them is for a criterion that the question does not have */
export function tickedPoints(ticks: Ticks, rubric: readonly Criterion[], pointsMax: number): number | null {
	if (ticks === undefined || ticks.some((index) => index >= rubric.length)) return null;
	const sum = sumPoints(rubric.filter((_, index) => ticks.includes(index)));
	return sum >= roundPoints(pointsMax) ? pointsMax : sum;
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
