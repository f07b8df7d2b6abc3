/** Sums up a finished sweep: the threshold for passing its checks or, if there is none, what it measured. Pure. */
import { type RowResult, rowResult } from "../../../../shared/batch/sweep-row.ts";
import { runCount } from "../../../../shared/batch/sweep-spec.ts";
import { programErrorsCheck } from "../../../../shared/check/check.ts";
import { strings } from "../../../strings.ts";
import { combinationText } from "./sweep-axes.ts";
import { countRuns, type Distribution, measureText } from "./sweep-distribution.ts";

const labels = strings.sweep;
const listedValuesMax = 12;

export interface SweepAnswer {
	readonly headline: string;
	/** The checks that failed or were not decided, and what the headline leaves out. */
	readonly details: readonly string[];
}

/** The lowest and the highest median of the shown measure; null if no run has a value. */
function mediansText({ axes, title, unit, columns }: Distribution): string | null {
	const medians = columns
		.flatMap(({ spread }, combination) => (spread === null ? [] : [{ median: spread.median, combination }]))
		.sort((a, b) => a.median - b.median);
	const [lowest, highest] = [medians[0], medians.at(-1)];
	if (lowest === undefined || highest === undefined) return null;
	const textOf = ({ median, combination }: typeof lowest): string =>
		`${measureText(median, unit)} (${combinationText(axes, combination)})`;
	return lowest.median === highest.median
		? labels.sameMedian(title, measureText(lowest.median, unit))
		: labels.medians(title, textOf(lowest), textOf(highest));
}

/**
 * @param sentences in the order of the layout's checks
 * @returns null if the sweep is unfinished or varies only the seed, or if it has neither checks nor measured values
 */
export function sweepAnswer(distribution: Distribution, sentences: readonly string[]): SweepAnswer | null {
	const { layout, axes, rows, columns } = distribution;
	const [axis] = axes;
	if (axis === undefined || rows.length < runCount(layout.grid)) return null;
	const isOrdered = axes.length === 1 && axis.numberAt(0) !== undefined;
	const rank = (combination: number): number => (isOrdered ? axis.numberAt(combination) : undefined) ?? combination;
	const combinations = [...columns.keys()].sort((a, b) => rank(a) - rank(b));
	const listOf = (listed: readonly number[]): string => {
		const texts = listed.slice(0, listedValuesMax).map((one) => axes.map(({ textAt }) => textAt(one)).join(" · "));
		const rest = listed.length - texts.length;
		return new Intl.ListFormat("en-GB").format(rest > 0 ? [...texts, labels.moreValues(rest)] : texts);
	};

	const having = (result: RowResult, check?: number): readonly number[] =>
		combinations.filter((one) => columns[one] !== undefined && countRuns(columns[one], result, check) > 0);
	const checkLines = (result: RowResult, line: typeof labels.failsWith): readonly string[] =>
		sentences.flatMap((sentence, check) => {
			const affected = having(result, check);
			return affected.length === 0 ? [] : [line(sentence, listOf(affected))];
		});
	const details = [...checkLines("failed", labels.failsWith), ...checkLines("undecided", labels.undecidedWith)];
	const title = axes.map((each) => each.title).join(" · ");
	const failing = having("failed");
	const passing = combinations.filter((one) => columns[one]?.rows.every((row) => rowResult(row) === "passed"));
	const [lowest, highest] = [passing[0], passing.at(-1)];
	const hasChecks = layout.checks.some((id) => id !== programErrorsCheck.id);
	// A threshold has only passing values on one side, and a real failure at every value on the other.
	const isDivided = isOrdered && failing.length > 0 && passing.length + failing.length === combinations.length;
	if (hasChecks && isDivided && lowest !== undefined && highest !== undefined) {
		if (lowest === combinations.at(-passing.length))
			return { headline: labels.threshold("lowest", title, axis.textAt(lowest)), details };
		if (highest === combinations[passing.length - 1])
			return { headline: labels.threshold("highest", title, axis.textAt(highest)), details };
	}
	const medians = distribution.isMeasure ? mediansText(distribution) : null;
	if (medians !== null) {
		const partial = combinations.filter((one) => columns[one]?.missing !== 0);
		if (partial.length > 0) details.unshift(labels.mediansOmit(listOf(partial)));
		return { headline: medians, details };
	}
	if (!hasChecks) return null;
	if (failing.length === 0) return { headline: labels.noneFailing(title), details };
	const headline = passing.length === 0 ? labels.nonePassing(title) : labels.somePassing(title, listOf(passing));
	return { headline, details };
}
