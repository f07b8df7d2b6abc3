/**
 * The small chart of a row of work, as SVG paths and in words. Served work lies above the axis, and failed and waiting
 * work below it, so that no colour is needed to tell them apart. Pure.
 */

import { joinWithAnd } from "../../../../../shared/command/wording.ts";
import type { WorkCounts, WorkRow } from "../../../../../shared/health/health.ts";
import { formatAccountTime } from "../../../../../shared/time-text.ts";
import { strings } from "../../../../strings.ts";

const labels = strings.overview.work;

/** One unit of x is a step. The axis is at y = 0, and the highest bar reaches this far from it. */
export const chartReach = 10;
/** One failure among thousands of successes must still show. */
const barHeightMin = 2.5;
const barWidth = 0.8;
const namedKindsMax = 2;

export type WorkSeries = "served" | "failed" | "waiting";

export const workSeries: readonly WorkSeries[] = ["served", "failed", "waiting"];

const byBar = (counts: readonly number[], stepsPerBar: number): readonly (readonly number[])[] => [
	...Map.groupBy(counts, (_, step) => Math.floor(step / stepsPerBar)).values(),
];
const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);

export type ChartedWork = Pick<WorkRow, "label" | "served" | "failed" | Exclude<keyof WorkCounts, "abandonedCount">>;

/** Adds up all kinds of work. @returns null if none has begun */
export function totalWork(rows: readonly WorkRow[]): ChartedWork | null {
	const kinds = rows.filter(({ key }) => key === null);
	if (kinds.length === 0) return null;
	const total = (count: keyof WorkCounts): number => sum(kinds.map((kind) => kind[count]));
	const length = Math.max(...kinds.map(({ served }) => served.length));
	const totals = (series: WorkSeries): readonly number[] =>
		Array.from({ length }, (_, step) => sum(kinds.flatMap((kind) => kind[series][step] ?? [])));
	return {
		label: kinds.length > namedKindsMax ? labels.allKinds : joinWithAnd(kinds.map(({ label }) => label)),
		served: totals("served"),
		failed: totals("failed"),
		servedCount: total("servedCount"),
		lateCount: total("lateCount"),
		failedCount: total("failedCount"),
		waitingCount: total("waitingCount"),
		overdueCount: total("overdueCount"),
		voidCount: total("voidCount"),
	};
}

/** The count of the highest of the `stackedBars`. */
export function highestStack(row: Pick<WorkRow, "served" | "failed">, stepsPerBar: number): number {
	const totals = row.served.map((count, step) => count + (row.failed[step] ?? 0));
	return Math.max(1, ...byBar(totals, stepsPerBar).map(sum));
}

/** For the summary, which stacks failed on served work. The heights are shares (0 to 1) of `countMax`. */
export function stackedBars(
	row: Pick<WorkRow, "served" | "failed">,
	stepsPerBar: number,
	countMax = highestStack(row, stepsPerBar),
): readonly { readonly step: number; readonly served: number; readonly failed: number }[] {
	const failedCounts = byBar(row.failed, stepsPerBar).map(sum);
	const bars = byBar(row.served, stepsPerBar).map((counts, bar) => ({
		served: sum(counts),
		failed: failedCounts[bar] as number,
	}));
	return bars.map(({ served, failed }, bar) => ({
		step: bar * stepsPerBar,
		served: served / countMax,
		failed: failed / countMax,
	}));
}

/** All three have one scale. Waiting work is a level rather than events, so it is drawn as one outline. */
export function chartPaths(row: Pick<WorkRow, WorkSeries>): { readonly [series in WorkSeries]: string } {
	const { served, failed, waiting } = row;
	const countMax = Math.max(...served, ...failed, ...waiting);
	const heightOf = (count: number): number =>
		count === 0 ? 0 : Math.max(barHeightMin, Math.round((100 * chartReach * count) / countMax) / 100);
	const bars = (counts: readonly number[], direction: 1 | -1): string =>
		counts.map((count, bar) => (count === 0 ? "" : `M${bar} 0v${direction * heightOf(count)}h${barWidth}V0z`)).join("");
	const outline = waiting.map((count, bar) => `V${heightOf(count)}H${bar + 1}`).join("");
	return {
		served: bars(served, -1),
		failed: bars(failed, 1),
		waiting: waiting.some((count) => count > 0) ? `M0 0${outline}V0` : "",
	};
}

/** The counts of a row, and when its work was served and failed. */
export function describeWork(row: ChartedWork, stepUs: number): string {
	const periodOf = (counts: readonly number[]): string => {
		const first = counts.findIndex((count) => count > 0);
		if (first < 0) return "";
		const last = counts.findLastIndex((count) => count > 0);
		const from = formatAccountTime(first * stepUs);
		// The last step is not over yet.
		return last === counts.length - 1
			? labels.since(from)
			: labels.between(from, formatAccountTime((last + 1) * stepUs));
	};
	return labels.description(row.label, [
		labels.served(row.servedCount, periodOf(row.served), row.lateCount),
		labels.failed(row.failedCount, periodOf(row.failed)),
		labels.waiting(row.waitingCount, row.overdueCount),
		...(row.voidCount > 0 ? [labels.notCounted(row.voidCount)] : []),
	]);
}
