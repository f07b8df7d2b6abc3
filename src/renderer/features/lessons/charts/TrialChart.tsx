/** Plots the result of each trial against the tested value, with a line for the goal. */
import { type ReactElement, useRef } from "react";
import type { Size } from "../../../../drawing/geometry/boxes.ts";
import { valueText } from "../../../../shared/check/value-text.ts";
import type { TryScales } from "../../../../teaching/lesson/progress/try-scales.ts";
import { inflectNoun } from "../../../../teaching/lesson/text/noun-after-number.ts";
import { strings } from "../../../strings.ts";
import { useDrawingSize } from "../../../views/drawing/use-drawing-size.ts";
import { useLessonState } from "../context.ts";
import { hasOwnDrawing } from "../LessonView.tsx";
import { shownBlocks } from "../shown-blocks.ts";
import type { PlottedTrial, TrialPlot } from "../state/trial-plot.ts";
import { trialChartStrings as labels } from "../strings/trial-chart.ts";
import { useTryScales } from "../use-try-scales.ts";
import { formatAxisValue } from "./chart-bars.ts";
import { clearOfGoal, resultAxisMax, valueTicks } from "./trial-axes.ts";
import "./trial-chart.css";

const margin = { left: 84, right: 130, top: 44, bottom: 26 };
const pointRadiusPx = 7;
/** An arrowhead around the origin, for a result above the axis. */
const beyondPath = "M0-9l8 14h-16z";

export function TrialChart(): ReactElement | null {
	const plot = useLessonState((state) => state.values.plot);
	// A service's own drawing has tables or bars, which leave no room.
	const hasRoom = useLessonState((state) => !shownBlocks(state).some(({ block }) => hasOwnDrawing(block.view)));
	return plot === null || !hasRoom ? null : <ChartWithGoal key={plot.block.id} plot={plot} />;
}

function ChartWithGoal({ plot }: { readonly plot: TrialPlot }): ReactElement | null {
	const goal = useTryScales(plot.block)?.goal;
	return goal == null ? null : <Chart plot={plot} goal={goal} />;
}

interface ChartProps {
	readonly plot: TrialPlot;
	readonly goal: NonNullable<TryScales["goal"]>;
}

function Chart({ plot, goal }: ChartProps): ReactElement {
	const containerRef = useRef<HTMLDivElement>(null);
	const size = useDrawingSize(containerRef);
	const lesson = useLessonState((state) => state.lesson);
	const describe = ({ value, result }: PlottedTrial): string =>
		labels.point(`${value} ${inflectNoun(String(value), plot.block.unit, lesson)}`.trim(), result.text);
	return (
		<figure className="trial-chart">
			<div ref={containerRef} className="lesson-figure">
				{size !== null && (
					<svg
						viewBox={`0 0 ${size.width} ${size.height}`}
						className="lesson-drawing"
						role="img"
						aria-label={[strings.lesson.trialsHeading, ...plot.points.map(describe)].join(". ")}
					>
						<Plot plot={plot} goal={goal} size={size} describe={describe} />
					</svg>
				)}
			</div>
		</figure>
	);
}

interface PlotProps extends ChartProps {
	readonly size: Size;
	describe(point: PlottedTrial): string;
}

function Plot({ plot: { points, label, block }, goal, size, describe }: PlotProps): ReactElement {
	const ticks = valueTicks(points.map(({ value }) => value));
	const [xMin = 0, xMax = 1] = [ticks[0], ticks.at(-1)];
	const results = points.map(({ result }) => result.number);
	const yMax = resultAxisMax(results, goal.value);
	const right = size.width - margin.right;
	const bottom = size.height - margin.bottom;
	const toX = (value: number): number => margin.left + ((value - xMin) / (xMax - xMin)) * (right - margin.left);
	const toY = (result: number): number => bottom - Math.min(1, result / yMax) * (bottom - margin.top);
	const placed = points.map((point) => ({ point, x: toX(point.value), y: toY(point.result.number) }));
	const curve = placed.toSorted((a, b) => a.x - b.x).map(({ x, y }) => `${x},${y}`);
	// The list of trials has the other results.
	const latest = placed.at(-1);
	return (
		<>
			<text className="trial-title" x={0} y={16}>
				{labels.title(label)}
			</text>
			{[0, yMax / 2, yMax].map((result) => (
				<g key={result}>
					<path className="chart-grid" d={`M${margin.left} ${toY(result)}H${right}`} />
					<text className="fact number" x={margin.left - 12} y={toY(result) + 5} textAnchor="end">
						{result === yMax && results.some((other) => other > yMax) && "≥ "}
						{formatAxisValue(result, goal.unit, yMax)}
					</text>
				</g>
			))}
			<path className="chart-axis" d={`M${margin.left} ${bottom}H${right}`} />
			{ticks.map((value) => (
				<text key={value} className="fact number" x={toX(value)} y={size.height - 4} textAnchor="middle">
					{value}
				</text>
			))}
			<text className="fact" x={right + 24} y={size.height - 4}>
				{block.unit}
			</text>
			<path className="trial-goal" d={`M${margin.left} ${toY(goal.value)}H${right}`} />
			<text className="fact is-good" x={right + 12} y={toY(goal.value) + 5}>
				{labels.goal(valueText(goal.value, goal.unit))}
			</text>
			<polyline className="trial-curve" points={curve.join(" ")} />
			{placed.map(({ point, x, y }) => (
				<g key={point.value} className={`trial-point is-${point.outcome}`} transform={`translate(${x} ${y})`}>
					{point.result.number > yMax ? <path d={beyondPath} /> : <circle r={pointRadiusPx} />}
				</g>
			))}
			{latest !== undefined && (
				<text className="trial-label" x={latest.x} y={clearOfGoal(latest.y - pointRadiusPx - 5, toY(goal.value))}>
					{describe(latest.point)}
				</text>
			)}
		</>
	);
}
