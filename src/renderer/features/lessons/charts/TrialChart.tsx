/** Plots two values of the student's trials against each other, with one point for each tested value. */
import { type ReactElement, useRef } from "react";
import { type Box, boxAround, isWithin, overlapArea, type Size } from "../../../../application/drawing/boxes.ts";
import type { Point } from "../../../../application/drawing/message-path.ts";
import { inflectNoun } from "../../../../application/lesson/text/noun-after-number.ts";
import type { Unit } from "../../../../shared/check/check.ts";
import { measureTextWidth, sansFont } from "../../../drawing/canvas.ts";
import { strings } from "../../../strings.ts";
import { useDrawingSize } from "../../../views/drawing/use-drawing-size.ts";
import { useLessonState } from "../context.ts";
import type { PlottedTrial, PlottedValue, TrialPlot } from "../state/trial-plot.ts";
import { trialChartStrings } from "../strings/trial-chart.ts";
import { axisMax, formatAxisValue } from "./chart-bars.ts";
import "./trial-chart.css";

const margin = { left: 70, right: 26, top: 34, bottom: 26 };
const pointRadiusPx = 7;
const labelFont = `700 15px ${sansFont}`;
const labelHeightPx = 19;

interface Axis {
	readonly min: number;
	readonly max: number;
	readonly unit: Unit;
}

/** A value of a run has its unit only in its text. */
function axisFor(values: readonly PlottedValue[]): Axis {
	const text = values[0]?.text ?? "";
	const unit = text.endsWith("%") ? "ratio" : /\d$/.test(text) || text === "" ? "number" : "us";
	const highest = Math.max(0, ...values.map(({ number }) => number));
	return { min: 0, max: axisMax(unit === "ratio" ? Math.max(1, highest) : highest || 1), unit };
}

/** Leaves out the lower half if it is empty. */
const zoomIn = (axis: Axis, values: readonly PlottedValue[]): Axis =>
	values.every(({ number }) => number >= axis.max / 2) ? { ...axis, min: axis.max / 2 } : axis;

export function TrialChart(): ReactElement | null {
	const plot = useLessonState((state) => state.values.plot);
	return plot === null ? null : <Chart plot={plot} />;
}

function Chart({ plot }: { readonly plot: TrialPlot }): ReactElement {
	const containerRef = useRef<HTMLDivElement>(null);
	const size = useDrawingSize(containerRef);
	const lesson = useLessonState((state) => state.lesson);
	const nameOf = ({ value }: PlottedTrial): string =>
		`${value} ${inflectNoun(String(value), plot.unit, lesson)}`.trim();
	const descriptions = plot.points.map(
		(point) => `${nameOf(point)}, ${plot.xLabel} ${point.x.text}, ${plot.yLabel} ${point.y.text}`,
	);
	return (
		<figure className="trial-chart">
			<div ref={containerRef} className="lesson-figure">
				{size !== null && (
					<svg
						viewBox={`0 0 ${size.width} ${size.height}`}
						className="lesson-drawing"
						role="img"
						aria-label={[strings.lesson.trialsHeading, ...descriptions].join(". ")}
					>
						<Plot plot={plot} size={size} nameOf={nameOf} />
					</svg>
				)}
			</div>
		</figure>
	);
}

/** Above or beside its point, where it covers nothing. Undefined if there is no such place. */
function placeLabel(at: Point, text: string, taken: readonly Box[], size: Size): Box | undefined {
	const labelSize = { width: measureTextWidth(text, labelFont), height: labelHeightPx };
	const acrossPx = labelSize.width / 2 + pointRadiusPx + 4;
	const upPx = labelSize.height / 2 + pointRadiusPx + 2;
	const offsets = [
		{ x: 0, y: -upPx },
		{ x: -acrossPx + pointRadiusPx, y: -upPx },
		{ x: -acrossPx, y: 0 },
		{ x: acrossPx, y: 0 },
	];
	return offsets
		.map(({ x, y }) => boxAround({ x: at.x + x, y: at.y + y }, labelSize))
		.find((box) => isWithin(box, size) && taken.every((other) => overlapArea(box, other) === 0));
}

interface PlotProps {
	readonly plot: TrialPlot;
	readonly size: Size;
	nameOf(point: PlottedTrial): string;
}

function Plot({ plot: { points, xLabel, yLabel }, size, nameOf }: PlotProps): ReactElement {
	const xValues = points.map(({ x }) => x);
	const xAxis = zoomIn(axisFor(xValues), xValues);
	const yAxis = axisFor(points.map(({ y }) => y));
	const right = size.width - margin.right;
	const bottom = size.height - margin.bottom;
	const toX = (value: number): number =>
		margin.left + ((value - xAxis.min) / (xAxis.max - xAxis.min)) * (right - margin.left);
	const toY = (value: number): number => bottom - (value / yAxis.max) * (bottom - margin.top);
	const placed = points.map((point) => ({ point, x: toX(point.x.number), y: toY(point.y.number) }));
	const taken = placed.map((at) => boxAround(at, { width: 2 * pointRadiusPx, height: 2 * pointRadiusPx }));
	// The latest trial chooses first.
	const labels = placed.toReversed().flatMap((at) => {
		for (const text of [`${nameOf(at.point)}: ${at.point.y.text}`, String(at.point.value)]) {
			const box = placeLabel(at, text, taken, size);
			if (box === undefined) continue;
			taken.push(box);
			return [{ key: at.point.value, text, box }];
		}
		return [];
	});
	const curve = placed.toSorted((a, b) => a.point.value - b.point.value).map(({ x, y }) => `${x},${y}`);
	const ticks = points.length === 0 ? [] : [0, 0.5, 1];
	return (
		<>
			<text className="trial-title" x={0} y={16}>
				{trialChartStrings.title(yLabel, xLabel)}
			</text>
			{ticks.map((ratio) => (
				<g key={ratio}>
					<path className="chart-grid" d={`M${margin.left} ${toY(yAxis.max * ratio)}H${right}`} />
					<text className="fact number" x={margin.left - 10} y={toY(yAxis.max * ratio) + 6} textAnchor="end">
						{formatAxisValue(yAxis.max * ratio, yAxis.unit)}
					</text>
				</g>
			))}
			<path className="chart-axis" d={`M${margin.left} ${bottom}H${right}`} />
			{(points.length === 0 ? [] : [0, 0.2, 0.4, 0.6, 0.8, 1]).map((ratio) => {
				const value = xAxis.min + ratio * (xAxis.max - xAxis.min);
				return (
					<text key={ratio} className="fact number" x={toX(value)} y={size.height - 4} textAnchor="middle">
						{formatAxisValue(value, xAxis.unit)}
					</text>
				);
			})}
			<polyline className="trial-curve" points={curve.join(" ")} />
			{placed.map(({ point, x, y }) => (
				<circle key={point.value} className={`trial-point is-${point.outcome}`} cx={x} cy={y} r={pointRadiusPx} />
			))}
			{labels.map(({ key, text, box }) => (
				<text key={key} className="trial-label" x={box.left} y={box.bottom - 4}>
					{text}
				</text>
			))}
		</>
	);
}
