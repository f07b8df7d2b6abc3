/** Counts the results of a sweep for each combination. Its memory does not depend on the number of seeds. Pure. */
import { type RowResult, rowResult, type SweepLayout, type SweepRow } from "./sweep-row.ts";
import { combinationCount, runAt } from "./sweep-spec.ts";

interface MeasureTally {
	/** Number of runs with a numeric value. */
	count: number;
	/** Number of finished runs without a value. */
	missing: number;
	sum: number;
	min: number;
	max: number;
}

export interface CombinationTally {
	runs: number;
	readonly results: { [result in RowResult]: number };
	/** Failed runs, in the order of the layout's checks. */
	readonly failuresByCheck: number[];
	readonly measures: readonly MeasureTally[];
}

/** Never rounds a rare failure to 0%, or a rare success to 100%. */
export function formatShare(count: number, total: number): string {
	const percent = Math.round((count / total) * 1_000) / 10;
	return percent === 0 && count > 0 ? "<0.1%" : percent === 100 && count < total ? ">99.9%" : `${percent}%`;
}

export class SweepSummary {
	readonly layout: SweepLayout;
	readonly combinations: readonly CombinationTally[];
	/** The first run with each result. */
	readonly firstRuns = new Map<RowResult, { readonly index: number; readonly row: SweepRow }>();

	constructor(layout: SweepLayout) {
		this.layout = layout;
		this.combinations = Array.from({ length: combinationCount(layout.grid) }, () => ({
			runs: 0,
			results: { passed: 0, failed: 0, undecided: 0, overLimit: 0, error: 0 },
			failuresByCheck: layout.checks.map(() => 0),
			measures: layout.measures.map(() => ({
				count: 0,
				missing: 0,
				sum: 0,
				min: Number.POSITIVE_INFINITY,
				max: Number.NEGATIVE_INFINITY,
			})),
		}));
	}

	/** Rows must be added in index order. */
	add(row: SweepRow, index: number): void {
		const tally = this.combinations[runAt(this.layout.grid, index).combination] as CombinationTally;
		const result = rowResult(row);
		tally.runs++;
		tally.results[result]++;
		if (!this.firstRuns.has(result)) this.firstRuns.set(result, { index, row });
		if (row.status !== "finished") return;
		for (const [check, failures] of tally.failuresByCheck.entries())
			tally.failuresByCheck[check] = failures + Number(row.checks[check] === "failed");
		for (const [position, measure] of tally.measures.entries()) {
			const value = row.measures[position];
			if (value === null) measure.missing++;
			if (typeof value !== "number") continue;
			measure.count++;
			measure.sum += value;
			measure.min = Math.min(measure.min, value);
			measure.max = Math.max(measure.max, value);
		}
	}

	/** The number of runs that the summary rests on. */
	get runs(): number {
		return this.combinations.reduce((sum, { runs }) => sum + runs, 0);
	}

	total(result: RowResult): number {
		return this.combinations.reduce((sum, { results }) => sum + results[result], 0);
	}
}
