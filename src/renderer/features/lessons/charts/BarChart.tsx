/** A bar chart of a run's values over time. Counts and rates are stacked; other series are drawn side by side. */

import { type ReactElement, useMemo, useRef } from "react";
import { createPortal } from "react-dom";
import { formatAxisTime } from "../../../../shared/time-text.ts";
import type { BlockOf } from "../../../../teaching/lesson/lesson.ts";
import { stripMarkdown } from "../../../../teaching/lesson/text/lesson-text.ts";
import { measureTextWidth, sansFont } from "../../../drawing/canvas.ts";
import { labelMarks } from "../../../parts/fault-marks.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { useDrawingSize } from "../../../views/drawing/use-drawing-size.ts";
import type { RunController } from "../../run/state/run-controller.ts";
import { useLessonState } from "../context.ts";
import { useSharedAxisMax } from "./ChartScale.tsx";
import { axisMax, countAxisMax, drawnSeries, formatAxisValue, stack } from "./chart-bars.ts";
import { EmptyChart } from "./EmptyChart.tsx";
import { type ChartData, useChartData } from "./use-chart-data.ts";

const labels = strings.lesson.chart;
type Series = BlockOf<"show">["series"];

/** Width of a tick label such as `120 days`, with padding. */
const tickLabelWidth = 105;
/** Gap between a fault's line and its label. */
const markGap = 8;
const markFont = `700 17px ${sansFont}`;
const margin = { left: 70, right: 14, bottom: 30 };
/** Height of a label row above the bars. */
const lineHeight = 24;
const classZoom = 1.3;

/** A fault's label is on the left near the end of the chart, and if only that side has room for it. */
function isLabelLeft(
	text: string,
	{ timeRatio, plotWidth }: { readonly timeRatio: number; readonly plotWidth: number },
): boolean {
	const roomRight = (1 - timeRatio) * plotWidth + margin.right;
	const roomLeft = timeRatio * plotWidth + margin.left;
	return timeRatio > 0.7 || (measureTextWidth(text, markFont) + markGap > roomRight && roomLeft > roomRight);
}

export function BarChart({
	run,
	series,
	heading,
	legendList,
}: {
	readonly run: RunController;
	readonly series: Series;
	readonly heading: string;
	readonly legendList: HTMLElement | null;
}): ReactElement {
	const containerRef = useRef<HTMLDivElement>(null);
	// Two compared charts have no room for larger labels.
	const zoomMin = useLessonState(({ isClassView, compared }) => (isClassView && compared === null ? classZoom : 1));
	const size = useDrawingSize(containerRef, zoomMin);
	const data = useChartData(run, series);
	const seriesNames = series.map(({ label }) => label);
	return (
		<div ref={containerRef} className="lesson-figure">
			{data === null && <EmptyChart run={run} />}
			{data !== null && size !== null && (
				<svg
					viewBox={`0 0 ${size.width} ${size.height}`}
					className="lesson-drawing"
					role="img"
					aria-label={labels.label(stripMarkdown(heading), seriesNames.join(", "))}
				>
					<Bars
						run={run}
						data={data}
						width={size.width}
						height={size.height}
						series={series}
						unitName={seriesNames.length === 1 ? (seriesNames[0] ?? "") : ""}
					/>
				</svg>
			)}
			{data !== null && <ChartTable data={data} seriesNames={seriesNames} />}
			{data !== null && legendList !== null && createPortal(legendItems(data, series), legendList)}
		</div>
	);
}

/** Errors are red, whatever the pattern of their series. */
const barClass = (series: Series, index: number): string =>
	`lesson-bar series-${index % 3} ${series[index]?.expression.startsWith("errors") ? "is-errors" : ""}`;

const legendItems = ({ reply }: ChartData, series: Series): readonly ReactElement[] =>
	drawnSeries(reply.series).map((index) => (
		<li key={index}>
			<svg viewBox="0 0 28 20" className="lesson-drawing" aria-hidden="true">
				<rect className={barClass(series, index)} x={4} y={2} width={20} height={16} />
			</svg>
			{series[index]?.label}
		</li>
	));

interface BarsProps {
	readonly run: RunController;
	readonly data: ChartData;
	readonly width: number;
	readonly height: number;
	readonly unitName: string;
	readonly series: Series;
}

function Bars({ run, data: { span, reply }, width, height, unitName, series }: BarsProps): ReactElement {
	const marks = useStore(run.store, (state) => state.marks);
	const unit = reply.series[0]?.unit ?? "count";
	const isStacked = unit === "count" || unit === "perSecond";
	const numbers = reply.series.map((item) => item.numbers);
	const bars = isStacked ? stack(numbers) : numbers.map((row) => row.map((number) => ({ from: 0, to: number ?? 0 })));
	const highest = Math.max(unit === "ratio" ? 0.1 : 1, ...bars.flatMap((row) => row.map(({ to }) => to)));
	const yMax = useSharedAxisMax(isStacked ? countAxisMax(highest) : axisMax(highest));
	const plotWidth = width - margin.left - margin.right;
	const timeToX = (atUs: number): number => margin.left + (atUs / span.toUs) * plotWidth;
	const faultLabels = useMemo(() => {
		const widthToUs = (labelWidth: number): number => (labelWidth / plotWidth) * span.toUs;
		return labelMarks(marks, run.plan, (text, { fromUs }) => {
			const widthUs = widthToUs(measureTextWidth(text, markFont) + 2 * markGap);
			return isLabelLeft(text, { timeRatio: fromUs / span.toUs, plotWidth })
				? { fromUs: fromUs - widthUs, toUs: fromUs }
				: { fromUs, toUs: fromUs + widthUs };
		});
	}, [marks, run, span, plotWidth]);
	// The unit label shares a row with the fault labels if it fits, and otherwise goes above them.
	const unitWidth = measureTextWidth(unitName, markFont) + markGap;
	const isLeftFree = faultLabels.every(({ fromUs }) => timeToX(fromUs) > margin.left + unitWidth);
	const isRightFree = faultLabels.every(({ toUs }) => timeToX(toUs) < width - margin.right - unitWidth);
	const marksTop = unitName === "" || isLeftFree || isRightFree ? 0 : lineHeight;
	const plotTop = marksTop + ((faultLabels.at(-1)?.row ?? 0) + 1) * lineHeight + 10;
	const valueToY = (value: number): number => plotTop + (height - plotTop - margin.bottom) * (1 - value / yMax);
	const isUnitLeft = isLeftFree || !isRightFree;
	const intervalWidth = plotWidth / span.points;
	const barWidth = (intervalWidth * 0.82) / (isStacked ? 1 : bars.length);
	const rects = bars.flatMap((row, index) =>
		row.flatMap(({ from, to }, point) => {
			const x = margin.left + point * intervalWidth + intervalWidth * 0.09 + (isStacked ? 0 : index * barWidth);
			const barHeight = valueToY(from) - valueToY(to);
			return barHeight <= 0
				? []
				: [
						{
							key: `${index} ${point}`,
							className: barClass(series, index),
							x,
							y: valueToY(to),
							width: barWidth,
							height: barHeight,
						},
					];
		}),
	);
	const tickEvery = Math.max(1, Math.ceil(span.points / Math.floor(plotWidth / tickLabelWidth)));
	return (
		<>
			<defs>
				{["bar-hatch", "error-hatch"].map((id) => (
					<pattern key={id} id={id} width="8" height="8" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
						<rect className="hatch-ground" width="8" height="8" />
						<path className="hatch-line" d="M0 0v8" />
					</pattern>
				))}
			</defs>
			{[0, 0.5, 1].map((ratio) => (
				<g key={ratio}>
					<path className="chart-grid" d={`M${margin.left} ${valueToY(yMax * ratio)}H${width - margin.right}`} />
					<text className="fact number" x={margin.left - 10} y={valueToY(yMax * ratio) + 6} textAnchor="end">
						{formatAxisValue(yMax * ratio, unit, yMax)}
					</text>
				</g>
			))}
			<text
				className="fact"
				x={isUnitLeft ? margin.left : width - margin.right}
				y={18}
				textAnchor={isUnitLeft ? "start" : "end"}
			>
				{unitName}
			</text>
			{rects.map(({ key, ...rect }) => (
				<rect key={key} {...rect} />
			))}
			<path className="chart-axis" d={`M${margin.left} ${valueToY(0)}H${width - margin.right}`} />
			{Array.from({ length: span.points + 1 }, (_, point) => point)
				.filter((point) => point % tickEvery === 0)
				.map((point) => (
					<text
						key={point}
						className="fact number"
						x={timeToX(point * span.stepUs)}
						y={height - 8}
						textAnchor={point === 0 ? "start" : point === span.points ? "end" : "middle"}
					>
						{formatAxisTime(point * span.stepUs, span.points * span.stepUs)}
					</text>
				))}
			{faultLabels.map(({ text, markers, row }) => {
				const [first] = markers;
				if (first === undefined || first.atUs > span.toUs) return null;
				const { atUs } = first;
				const isHealed = markers.every((marker) => marker.isHealed);
				const top = marksTop + row * lineHeight;
				const gap = isLabelLeft(text, { timeRatio: atUs / span.toUs, plotWidth }) ? -markGap : markGap;
				return (
					<g key={atUs}>
						{markers
							.filter((marker) => marker.atUs <= span.toUs)
							.map((marker, position) => (
								<path
									// biome-ignore lint/suspicious/noArrayIndexKey: several marks can have the same time
									key={position}
									className={marker.isHealed ? "chart-mark is-healed" : "chart-mark"}
									// Later lines begin below the label, which they would cross.
									d={`M${timeToX(marker.atUs)} ${top + (position === 0 ? 6 : lineHeight)}V${valueToY(0)}`}
								/>
							))}
						<text
							className={isHealed ? "fact is-good" : "fact is-bad"}
							x={timeToX(atUs) + gap}
							y={top + 18}
							textAnchor={gap < 0 ? "end" : "start"}
						>
							{text}
						</text>
					</g>
				);
			})}
		</>
	);
}

/** The chart's data as a table for screen readers. */
export function ChartTable({
	data: { span, reply },
	seriesNames,
}: {
	readonly data: ChartData;
	readonly seriesNames: readonly string[];
}): ReactElement {
	return (
		// A table ignores a height, so on its own it would make the page scroll.
		<div className="hidden-visually">
			<table>
				<caption>{labels.table}</caption>
				<thead>
					<tr>
						<th scope="col">{labels.time}</th>
						{seriesNames.map((label) => (
							<th key={label} scope="col">
								{label}
							</th>
						))}
					</tr>
				</thead>
				<tbody>
					{Array.from({ length: span.points }, (_, point) => (
						// biome-ignore lint/suspicious/noArrayIndexKey: rows are never reordered
						<tr key={point}>
							<th scope="row">{formatAxisTime(point * span.stepUs, span.points * span.stepUs)}</th>
							{reply.series.map(({ numbers, unit }, index) => {
								const value = numbers[point];
								return (
									<td key={seriesNames[index]}>
										{value === null || value === undefined ? "" : formatAxisValue(value, unit)}
									</td>
								);
							})}
						</tr>
					))}
				</tbody>
			</table>
		</div>
	);
}
