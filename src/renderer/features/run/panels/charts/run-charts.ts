/** Turns a run's series into its charts, and gives the charts of several runs the same value axes. Pure. */
import { formatShortDuration } from "../../../../../shared/time-text.ts";
import { usPerSecond } from "../../../../../shared/units.ts";
import type { LineChart } from "../../../../drawing/line-chart.ts";
import type { SeriesView } from "../../../../state/contract-types.ts";
import { strings } from "../../../../strings.ts";
import { countCompletePoints } from "./chart-span.ts";

const labels = strings.charts;
const loadLimitRatio = 0.8;
/** Room above the highest value, as a line chart leaves on its own. */
const headroomRatio = 1.1;

export interface SeriesRequest {
	/** The end of the time axis. */
	readonly toUs: number;
	/** The end of the run's data; at most `toUs`. */
	readonly endUs: number;
	/** All events up to `endUs` were committed when the request was made. */
	readonly isCommitted: boolean;
	readonly hasEnded: boolean;
}

export interface LoadedSeries extends SeriesRequest {
	readonly series: SeriesView;
}

export interface RunChart extends Pick<LineChart, "xs" | "xRange" | "curves" | "text" | "limit" | "decimals" | "yMax"> {
	readonly title: string;
	/** Explains what the title and the legend do not. */
	readonly note?: string;
}

function decodeFloats(bytes: Uint8Array): readonly (number | null)[] {
	const copy = bytes.slice();
	return Array.from(new Float32Array(copy.buffer, 0, copy.length >>> 2), (value) =>
		Number.isNaN(value) ? null : value,
	);
}

/** Highest utilisation of any node at each point, for comparison with the 80% line. */
function peakUtilisation({ utilisation, points, nodes }: SeriesView): readonly number[] {
	const all = decodeFloats(utilisation);
	return Array.from({ length: points }, (_, i) =>
		nodes.reduce((max, _node, row) => Math.max(max, all[row * points + i] ?? 0), 0),
	);
}

/** Drops the trailing zeros of a live run: work is logged on completion, so the latest load is not known yet. */
function trimUnknownLoad(loads: readonly number[], hasEnded: boolean): readonly number[] {
	return hasEnded ? loads : loads.slice(0, loads.findLastIndex((load) => load > 0) + 1);
}

/** The same charts, in the same order, for every run. */
function chartsOf({ series, toUs, endUs, isCommitted, hasEnded }: LoadedSeries): readonly RunChart[] {
	const { fromUs, stepUs } = series;
	const points = countCompletePoints(series, isCommitted ? Math.max(endUs, series.reachUs) : series.reachUs);
	const xs = Array.from({ length: points }, (_, i) => fromUs + (i + 0.5) * stepUs);
	const alignToPoints = (values: readonly (number | null)[]): readonly (number | null)[] =>
		xs.map((_, i) => values[i] ?? null);
	const perSecond = (counts: Uint8Array): readonly (number | null)[] =>
		alignToPoints(decodeFloats(counts)).map((count) => (count === null ? null : (count * usPerSecond) / stepUs));
	const loads = alignToPoints(trimUnknownLoad(peakUtilisation(series).slice(0, points), hasEnded));
	const timeAxis = { xs, xRange: [fromUs, Math.max(toUs, fromUs + 1)] } as const;
	return [
		{
			...timeAxis,
			title: labels.latency,
			note: labels.latencyNote,
			text: (us) => (us === 0 ? "0" : formatShortDuration(us)),
			curves: [
				{ name: labels.p50, values: alignToPoints(decodeFloats(series.p50Us)), colour: "message" },
				{ name: labels.p99, values: alignToPoints(decodeFloats(series.p99Us)), colour: "future", dash: [8, 5] },
			],
		},
		{
			...timeAxis,
			title: labels.load,
			note: labels.loadNote,
			text: (ratio) => `${Math.round(ratio * 100)}%`,
			limit: loadLimitRatio,
			decimals: 2,
			curves: [{ name: labels.busiest, values: loads, colour: "good", isFilled: true }],
		},
		{
			...timeAxis,
			title: labels.messageRate,
			text: (rate) => Math.round(rate).toLocaleString("en"),
			curves: [
				{ name: labels.delivered, values: perSecond(series.delivered), colour: "message", isFilled: true },
				{ name: labels.lost, values: perSecond(series.lost), colour: "bad", dash: [3, 3] },
			],
		},
	];
}

/** @returns one row for each kind of chart, with the chart of each run on the same axes */
export function chartRows(runs: readonly LoadedSeries[]): readonly (readonly RunChart[])[] {
	const byTitle = Map.groupBy(runs.flatMap(chartsOf), ({ title }) => title);
	return [...byTitle.values()].map((row) => {
		const values = row.flatMap(({ curves }) => curves.flatMap((curve) => curve.values));
		const highest = values.reduce<number>((max, value) => Math.max(max, value ?? 0), 0);
		return row.map((chart) => ({ ...chart, yMax: Math.max(1, highest * headroomRatio) }));
	});
}
