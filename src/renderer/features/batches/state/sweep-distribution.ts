/** The distribution of one value over the runs of a sweep, for the plot and the table. Pure. */

import { tickLabel, tickStepsUs } from "../../../../drawing/time-scale.ts";
import { serviceProfiles } from "../../../../os/profiles.ts";
import { type RowResult, rowResult, type SweepLayout, type SweepRow } from "../../../../shared/batch/sweep-row.ts";
import { combinationCount } from "../../../../shared/batch/sweep-spec.ts";
import type { Unit } from "../../../../shared/check/check.ts";
import { valueTitle } from "../../../../shared/check/check-sentence.ts";
import { valueText } from "../../../../shared/check/value-text.ts";
import type { ParameterDescription } from "../../../../shared/lab/describe.ts";
import { decimalSteps } from "../../../maths/tick-steps.ts";
import { strings } from "../../../strings.ts";
import { type VariedAxis, variedAxes } from "./sweep-axes.ts";

export interface Spread {
	readonly min: number;
	readonly lowerQuartile: number;
	readonly median: number;
	readonly upperQuartile: number;
	readonly max: number;
}

interface Column {
	readonly rows: readonly SweepRow[];
	/** Runs without a value, which `spread` leaves out. */
	readonly missing: number;
	/** Null if no run has a value. */
	readonly spread: Spread | null;
}

export interface Distribution {
	readonly layout: SweepLayout;
	readonly axes: readonly VariedAxis[];
	/** Of the shown value. */
	readonly title: string;
	/** False for the count of events, which every sweep has. */
	readonly isMeasure: boolean;
	readonly unit: Unit;
	readonly rows: readonly SweepRow[];
	/** By run index; null if the run has no numeric value. */
	readonly values: readonly (number | null)[];
	readonly results: readonly RowResult[];
	/** By combination. */
	readonly columns: readonly Column[];
}

/** Interpolates linearly between ranks, as spreadsheets do. */
function quantile(sorted: Float64Array, ratio: number): number {
	const rank = (sorted.length - 1) * ratio;
	const below = sorted[Math.floor(rank)] as number;
	const above = sorted[Math.ceil(rank)] as number;
	return below + (above - below) * (rank - Math.floor(rank));
}

function spreadOf(values: readonly (number | null)[]): Spread | null {
	const sorted = Float64Array.from(values.filter((value) => value !== null)).sort();
	if (sorted.length === 0) return null;
	const at = (ratio: number): number => quantile(sorted, ratio);
	return { min: at(0), lowerQuartile: at(0.25), median: at(0.5), upperQuartile: at(0.75), max: at(1) };
}

/**
 * @param measure a position in the layout's measures; any other number selects the count of events
 * @param parameters give the axes their titles and units
 */
export function distributionOf(
	layout: SweepLayout,
	rows: readonly SweepRow[],
	measure: number,
	parameters: readonly ParameterDescription[] = [],
): Distribution {
	const { unit, expression } = layout.measures[measure] ?? {};
	const title = expression === undefined ? strings.sweep.events : valueTitle(expression, serviceProfiles);
	const values = rows.map((row) => {
		const value = row.status !== "finished" ? null : unit === undefined ? row.events : row.measures[measure];
		return typeof value === "number" ? value : null;
	});
	const results = rows.map(rowResult);
	const { seeds } = layout.grid;
	const columns = Array.from({ length: combinationCount(layout.grid) }, (_, combination) => {
		const range = [combination * seeds, (combination + 1) * seeds] as const;
		const own = values.slice(...range);
		return { rows: rows.slice(...range), missing: own.filter((value) => value === null).length, spread: spreadOf(own) };
	});
	const axes = variedAxes(layout.grid, parameters);
	return { layout, axes, title, isMeasure: unit !== undefined, unit: unit ?? "count", rows, values, results, columns };
}

/** @param check a position in the layout's checks, to count the results of that check and not those of whole runs */
export const countRuns = ({ rows }: Column, result: RowResult, check?: number): number =>
	rows.filter(
		(row) => (check === undefined || row.status !== "finished" ? rowResult(row) : row.checks[check]) === result,
	).length;

/** The lowest and the highest value; null if no run has one. */
export function extremesOf({ columns }: Distribution): readonly [min: number, max: number] | null {
	const values = columns.flatMap(({ spread }) => (spread === null ? [] : [spread.min, spread.max]));
	return values.length === 0 ? null : [Math.min(...values), Math.max(...values)];
}

const linearRatioMax = 30;

/** Whether the durations differ so much that a linear axis would flatten the short ones. */
export function isLogarithmic(distribution: Distribution): boolean {
	const [min, max] = extremesOf(distribution) ?? [0, 0];
	return distribution.unit === "us" && min > 0 && max > linearRatioMax * min;
}

/** Keeps the fractions that medians have. */
export function measureText(value: number, unit: Unit): string {
	if (unit === "us") return valueText(Math.round(value), unit);
	return value.toLocaleString("en", { maximumFractionDigits: 2, style: unit === "ratio" ? "percent" : "decimal" });
}

const tickDecimalsMax = 6;

/** The allowed distances between the ticks of a measure's axis. */
export const measureTickSteps = (unit: Unit): number[] =>
	unit === "us" ? [...tickStepsUs] : decimalSteps(unit === "count" ? 0 : -tickDecimalsMax);

/** Has enough digits to distinguish ticks that are `step` apart. */
export function measureTickText(value: number, { step, unit }: { readonly step: number; readonly unit: Unit }): string {
	if (unit === "us") return tickLabel(value, step);
	return value.toLocaleString("en", {
		maximumFractionDigits: tickDecimalsMax,
		style: unit === "ratio" ? "percent" : "decimal",
	});
}

/**
 * The run that an arrow or page key leads to. Up and down follow the values within a combination. Undefined for another
 * key.
 */
export function runAfterKey({ layout, values }: Distribution, index: number, key: string): number | undefined {
	const { seeds } = layout.grid;
	const last = values.length - 1;
	if (key === "ArrowUp" || key === "ArrowDown") {
		const from = index - (index % seeds);
		const height = (run: number): number => values[run] ?? -Number.MAX_VALUE;
		const ranked = Array.from({ length: Math.min(seeds, values.length - from) }, (_, offset) => from + offset).sort(
			(a, b) => height(a) - height(b),
		);
		return ranked[ranked.indexOf(index) + (key === "ArrowUp" ? 1 : -1)] ?? index;
	}
	const targets: { readonly [name: string]: number } = {
		ArrowLeft: index - 1,
		ArrowRight: index + 1,
		PageUp: index - seeds,
		PageDown: index + seeds,
		Home: 0,
		End: last,
	};
	const target = targets[key];
	return target === undefined ? undefined : target < 0 || target > last ? index : target;
}

/** Wraps around. -1 if no run failed. */
export function nextFailedRun({ results }: Distribution, after: number): number {
	const next = results.indexOf("failed", after + 1);
	return next < 0 ? results.indexOf("failed") : next;
}
