/** Says in words with which values the runs of a finished sweep pass their checks. Pure. */
import type { SweepRow } from "../../../../application/batch/sweep-row.ts";
import { runCount } from "../../../../application/batch/sweep-spec.ts";
import { programErrorsCheck } from "../../../../shared/check/check.ts";
import { strings } from "../../../strings.ts";
import type { Distribution } from "./sweep-distribution.ts";

const labels = strings.sweep;
const listedValuesMax = 12;

export interface SweepAnswer {
	readonly headline: string;
	/** One line for each check that failed in some run. */
	readonly failures: readonly string[];
}

/**
 * @param sentences in the order of the layout's checks
 * @returns null if the sweep is unfinished or varies only the seed, or if the lab has no checks
 */
export function sweepAnswer(
	{ layout, axes, results, columns }: Distribution,
	rows: readonly SweepRow[],
	sentences: readonly string[],
): SweepAnswer | null {
	const [axis] = axes;
	const hasChecks = layout.checks.some((id) => id !== programErrorsCheck.id);
	if (axis === undefined || !hasChecks || rows.length < runCount(layout.grid)) return null;
	const { seeds } = layout.grid;
	const runsOf = <Run>(runs: readonly Run[], combination: number): readonly Run[] =>
		runs.slice(combination * seeds, (combination + 1) * seeds);
	const isOrdered = axes.length === 1 && axis.numberAt(0) !== undefined;
	const rank = (combination: number): number => (isOrdered ? axis.numberAt(combination) : undefined) ?? combination;
	const combinations = [...columns.keys()].sort((a, b) => rank(a) - rank(b));
	const listOf = (listed: readonly number[]): string => {
		const texts = listed.slice(0, listedValuesMax).map((one) => axes.map(({ textAt }) => textAt(one)).join(" · "));
		const rest = listed.length - texts.length;
		return new Intl.ListFormat("en-GB").format(rest > 0 ? [...texts, labels.moreValues(rest)] : texts);
	};

	const failures = sentences.flatMap((sentence, check) => {
		const failing = combinations.filter((combination) =>
			runsOf(rows, combination).some((row) => row.status === "finished" && row.checks[check] === "failed"),
		);
		return failing.length === 0 ? [] : [labels.failsWith(sentence, listOf(failing))];
	});
	const title = axes.map((each) => each.title).join(" · ");
	const passing = combinations.filter((one) => runsOf(results, one).every((result) => result === "passed"));
	const lowest = passing[0];
	const highest = passing.at(-1);
	if (lowest === undefined || highest === undefined) return { headline: labels.nonePassing(title), failures };
	// A threshold is named only if the passing values are all those on one side of it.
	const hasThreshold = isOrdered && passing.length < combinations.length;
	if (hasThreshold && lowest === combinations.at(-passing.length))
		return { headline: labels.lowestPassing(title, axis.textAt(lowest)), failures };
	if (hasThreshold && highest === combinations[passing.length - 1])
		return { headline: labels.highestPassing(title, axis.textAt(highest)), failures };
	return { headline: labels.somePassing(title, listOf(passing)), failures };
}
