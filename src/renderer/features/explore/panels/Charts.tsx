/**
 * Charts of request duration, load and message rate over the run. Each is drawn by uPlot and has a table alternative.
 */
import { type ReactElement, useEffect, useRef, useState } from "react";
import { clockText, shortDuration, tickLabel, tickStepsUs } from "../../../../shared/drawing/time-scale.ts";
import { formatTime } from "../../../../shared/projection/event-text.ts";
import { usPerSecond } from "../../../../shared/units.ts";
import { LinePlot } from "../../../drawing/LinePlot.tsx";
import type { LineChart } from "../../../drawing/line-chart.ts";
import { useRun, useRunState } from "../../../parts/context.ts";
import { Scroll } from "../../../parts/Scroll.tsx";
import type { SeriesView } from "../../../state/contract-types.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { strings } from "../../../strings.ts";
import { CurveLegend } from "../../../views/parts/MiniChart.tsx";
import { canAdvance } from "../state/run-commands.ts";
import { chartEndUs, countCompletePoints } from "./chart-span.ts";

const labels = strings.charts;
const pointCount = 120;
const chartHeightPx = 150;
const tableRowsMax = 40;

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

/** Each request scans the whole log. */
const seriesCooldownMs = 700;

/** Reloads the series as the run advances, and again when all events are committed. */
function useSeries(): LoadedSeries | null {
	const run = useRun();
	const hasEnded = useRunState((state) => !canAdvance(state.run));
	const toUs = useRunState((state) => chartEndUs(state.run.virtualUs, !canAdvance(state.run)));
	const isCommitted = useRunState((state) => state.run.committedEvents >= state.run.events);
	const [loaded, setLoaded] = useState<LoadedSeries | null>(null);
	const loaderRef = useRef<LatestRequest<SeriesRequest> | null>(null);
	useEffect(() => {
		const loader = new LatestRequest<SeriesRequest>({
			async run(request, signal) {
				const series = await run.queryLog(
					"log.series",
					{ fromUs: 0, toUs: request.toUs, points: pointCount, nodes: null },
					signal,
				);
				if (series !== undefined) setLoaded({ series, ...request });
			},
			cooldownMs: () => seriesCooldownMs,
		});
		loaderRef.current = loader;
		return () => loader.close();
	}, [run]);
	useEffect(() => loaderRef.current?.request({ toUs, isCommitted, hasEnded }), [toUs, isCommitted, hasEnded]);
	return loaded;
}

interface SeriesRequest {
	readonly toUs: number;
	/** All events up to `toUs` were committed when the request was made. */
	readonly isCommitted: boolean;
	readonly hasEnded: boolean;
}

interface LoadedSeries extends SeriesRequest {
	readonly series: SeriesView;
}

export function Charts(): ReactElement {
	const selectedUs = useRunState((state) => state.detail?.event.atUs ?? -1);
	const cursorUs = useRunState((state) => (state.cursorUs === null ? null : state.listed?.view.virtualUs));
	const markUs = selectedUs >= 0 ? selectedUs : (cursorUs ?? null);
	const loaded = useSeries();
	if (loaded === null) return <p className="empty">{labels.empty}</p>;
	const { series, toUs, isCommitted, hasEnded } = loaded;
	const { fromUs, stepUs } = series;
	const points = countCompletePoints(series, isCommitted ? Math.max(toUs, series.reachUs) : series.reachUs);
	if (points === 0) return <p className="empty">{labels.empty}</p>;
	const timesUs = Array.from({ length: points }, (_, i) => fromUs + (i + 0.5) * stepUs);
	const alignToPoints = (values: readonly (number | null)[]): readonly (number | null)[] =>
		timesUs.map((_, i) => values[i] ?? null);
	const perSecond = (counts: Uint8Array): readonly (number | null)[] =>
		alignToPoints(decodeFloats(counts)).map((count) => (count === null ? null : (count * usPerSecond) / stepUs));
	const commonProps = {
		timesUs,
		xRange: [fromUs, Math.max(toUs, fromUs + 1)],
		...(markUs === null ? {} : { markX: markUs }),
	} as const;
	return (
		<section className="charts" aria-label={labels.label}>
			{selectedUs >= 0 && (
				<p className="chart-mark" role="status">
					<span className="cone-sign self" aria-hidden="true">
						●
					</span>{" "}
					{labels.selected(formatTime(selectedUs))}
				</p>
			)}
			<Chart
				{...commonProps}
				title={labels.latency}
				text={shortDuration}
				curves={[
					{ name: labels.p50, values: alignToPoints(decodeFloats(series.p50Us)), colour: "message" },
					{ name: labels.p99, values: alignToPoints(decodeFloats(series.p99Us)), colour: "future", dash: [8, 5] },
				]}
			/>
			<Chart
				{...commonProps}
				title={labels.load}
				text={(value) => `${Math.round(value * 100)}%`}
				limit={0.8}
				decimals={2}
				curves={[
					{
						name: labels.busiest,
						values: alignToPoints(trimUnknownLoad(peakUtilisation(series).slice(0, points), hasEnded)),
						colour: "good",
						isFilled: true,
					},
				]}
			/>
			<Chart
				{...commonProps}
				title={labels.messageRate}
				text={(value) => Math.round(value).toLocaleString("en")}
				curves={[
					{ name: labels.delivered, values: perSecond(series.delivered), colour: "message", isFilled: true },
					{ name: labels.lost, values: perSecond(series.lost), colour: "bad", dash: [3, 3] },
				]}
			/>
		</section>
	);
}

interface ChartProps extends Pick<LineChart, "curves" | "text" | "limit" | "decimals" | "markX" | "xRange"> {
	readonly title: string;
	readonly timesUs: readonly number[];
}

function Chart({ title, timesUs, ...chart }: ChartProps): ReactElement {
	const { curves, text } = chart;
	const hasValues = curves.some(({ values }) => values.some((value) => value !== null));
	const step = Math.max(1, Math.ceil(timesUs.length / tableRowsMax));
	return (
		<article className="chart">
			<h3>
				{title}
				<CurveLegend curves={curves} />
			</h3>
			{hasValues ? (
				<LinePlot {...chart} xs={timesUs} xText={tickLabel} xSteps={tickStepsUs} heightPx={chartHeightPx} />
			) : (
				<p className="soft">{labels.empty}</p>
			)}
			<details>
				<summary>{labels.table}</summary>
				<Scroll className="scroll-table" label={title}>
					<table className="grid">
						<thead>
							<tr>
								<th scope="col">{labels.time}</th>
								{curves.map(({ name }) => (
									<th key={name} scope="col" className="right">
										{name}
									</th>
								))}
							</tr>
						</thead>
						<tbody>
							{timesUs.map((atUs, i) =>
								i % step === 0 ? (
									<tr key={atUs}>
										<td className="number">{clockText(atUs).main}</td>
										{curves.map(({ name, values }) => (
											<td key={name} className="right number">
												{values[i] === null || values[i] === undefined ? "–" : text(values[i])}
											</td>
										))}
									</tr>
								) : null,
							)}
						</tbody>
					</table>
				</Scroll>
			</details>
		</article>
	);
}
