/**
 * Charts of request duration, load and message rate over one run, or over two compared runs on the same axes. Each is
 * drawn by uPlot and has a table alternative.
 */
import { type ReactElement, useMemo } from "react";
import { tickLabel, tickStepsUs } from "../../../../../drawing/time-scale.ts";
import { formatStopwatch, formatTimestamp } from "../../../../../shared/time-text.ts";
import { LinePlot } from "../../../../drawing/LinePlot.tsx";
import { useApp, useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { CurveLegend } from "../../../../views/parts/MiniChart.tsx";
import { Work } from "../overview/Work.tsx";
import { chartRows, type RunChart } from "./run-charts.ts";
import { useSeries } from "./use-series.ts";
import "./charts.css";

const labels = strings.charts;

const hasValues = ({ curves }: Pick<RunChart, "curves">): boolean =>
	curves.some(({ values }) => values.some((value) => value !== null));

export function Charts(): ReactElement {
	const run = useRun();
	const comparison = useStore(useApp().store, (state) => state.beside);
	const loaded = useSeries(useMemo(() => comparison?.runs ?? [run], [comparison, run]));
	const selectedUs = useRunState((state) => state.detail?.event.atUs);
	const cursorUs = useRunState((state) => (state.cursorUs === null ? undefined : state.listed?.view.virtualUs));
	const rows = useMemo(() => chartRows(loaded ?? []), [loaded]);
	if (rows.flat().every(({ xs }) => xs.length === 0)) return <p className="empty">{labels.empty}</p>;
	return (
		<section className="charts" aria-label={labels.label}>
			{selectedUs !== undefined && (
				<p className="chart-mark" role="status">
					<span className="cone-sign self" aria-hidden="true">
						●
					</span>{" "}
					{labels.selected(formatTimestamp(selectedUs))}
				</p>
			)}
			{comparison === null && <Work />}
			{rows.map((row) => (
				<ChartRow key={row[0]?.title} row={row} names={comparison?.names ?? []} markUs={selectedUs ?? cursorUs} />
			))}
		</section>
	);
}

interface ChartRowProps {
	readonly row: readonly RunChart[];
	/** The name of each run; empty for a single run. */
	readonly names: readonly string[];
	readonly markUs: number | undefined;
}

function ChartRow({ row, names, markUs }: ChartRowProps): ReactElement {
	return (
		<article className="chart">
			<h3>
				{row[0]?.title}
				<CurveLegend curves={row[0]?.curves ?? []} />
			</h3>
			<div className="chart-runs">
				{row.map((chart, side) => (
					// biome-ignore lint/suspicious/noArrayIndexKey: the position identifies the run
					<Chart key={side} chart={chart} name={names[side]} markUs={markUs} />
				))}
			</div>
			{row[0]?.note !== undefined && row.some(hasValues) && <p className="chart-note">{row[0].note}</p>}
		</article>
	);
}

interface ChartProps {
	readonly chart: RunChart;
	readonly name: string | undefined;
	readonly markUs: number | undefined;
}

function Chart({ chart: { title, note: _, ...chart }, name, markUs }: ChartProps): ReactElement {
	const { xs, curves, text } = chart;
	return (
		<div>
			{name !== undefined && <h4>{name}</h4>}
			{hasValues(chart) ? (
				<div className="chart-plot">
					<LinePlot
						{...chart}
						{...(markUs === undefined ? {} : { markX: markUs })}
						xText={tickLabel}
						xSteps={tickStepsUs}
					/>
				</div>
			) : (
				<p className="soft">{labels.noValues}</p>
			)}
			<details>
				<summary>{labels.table}</summary>
				<Scroll className="scroll-table" label={name === undefined ? title : labels.ofRun(title, name)}>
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
							{xs.map((atUs, i) => (
								<tr key={atUs}>
									<td className="number">{formatStopwatch(atUs).main}</td>
									{curves.map(({ name, values }) => (
										<td key={name} className="right number">
											{values[i] === null || values[i] === undefined ? "–" : text(values[i])}
										</td>
									))}
								</tr>
							))}
						</tbody>
					</table>
				</Scroll>
			</details>
		</div>
	);
}
