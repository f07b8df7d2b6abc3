/** Line charts drawn by uPlot in the theme's colours. All chart styling lives here; it does not depend on runs. */
import "./language.ts";
import uPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import { type ColourName, readPalette, withOpacity } from "../state/theme.ts";

export interface Curve {
	readonly name: string;
	readonly values: readonly (number | null)[];
	readonly colour: ColourName;
	/** Distinguishes the curve without colour. */
	readonly dash?: readonly number[];
	readonly isFilled?: boolean;
	/** Each value holds until the next point. */
	readonly isStepped?: boolean;
}

export interface LineChart {
	/** Ascending. */
	readonly xs: readonly number[];
	readonly curves: readonly Curve[];
	/** Formats a y-axis value. */
	readonly text: (value: number) => string;
	readonly xText: (x: number) => string;
	readonly heightPx: number;
	/** A horizontal dashed threshold line, always within the y range. */
	readonly limit?: number;
	/** The y axis extends at least to this value. */
	readonly yMax?: number;
	/** A vertical marker with a dot, e.g. for the selected time. */
	readonly markX?: number;
	readonly xRange?: readonly [from: number, to: number];
	readonly axisPx?: number;
}

function plotOptions({ curves, text, xText, heightPx, limit, yMax, markX, xRange, axisPx }: LineChart, width: number): uPlot.Options {
	const palette = readPalette();
	const axis = {
		stroke: palette.soft,
		grid: { stroke: withOpacity(palette.line, 0.7), width: 1 },
		ticks: { stroke: palette.line, width: 1 },
		font: "12px system-ui, sans-serif",
	};
	const drawLimit = (chart: uPlot): void => {
		if (limit === undefined) return;
		const y = chart.valToPos(limit, "y", true);
		const { ctx, bbox } = chart;
		ctx.strokeStyle = palette.ink;
		ctx.lineWidth = 2 * window.devicePixelRatio;
		ctx.setLineDash([10, 6]);
		ctx.beginPath();
		ctx.moveTo(bbox.left, y);
		ctx.lineTo(bbox.left + bbox.width, y);
		ctx.stroke();
		ctx.setLineDash([]);
	};
	const drawMark = (chart: uPlot): void => {
		const { ctx, bbox } = chart;
		const x = markX === undefined ? Number.NaN : chart.valToPos(markX, "x", true);
		if (!(x >= bbox.left - 1 && x <= bbox.left + bbox.width + 1)) return;
		const ratio = window.devicePixelRatio;
		ctx.save();
		ctx.setLineDash([]);
		ctx.strokeStyle = palette.ink;
		ctx.fillStyle = palette.select;
		ctx.lineWidth = 2 * ratio;
		ctx.beginPath();
		ctx.moveTo(x, bbox.top);
		ctx.lineTo(x, bbox.top + bbox.height);
		ctx.stroke();
		ctx.beginPath();
		ctx.arc(x, bbox.top + 5 * ratio, 5 * ratio, 0, 2 * Math.PI);
		ctx.fill();
		ctx.stroke();
		ctx.restore();
	};
	const yRangeMin = Math.max(yMax ?? 1e-6, limit === undefined ? 0 : limit * 1.25);
	const xScale: uPlot.Scale = { time: false };
	if (xRange !== undefined) xScale.range = [xRange[0], xRange[1]];
	return {
		width,
		height: heightPx,
		legend: { show: false },
		cursor: { show: false },
		hooks: { draw: [drawLimit, drawMark] },
		scales: { x: xScale, y: { range: (_chart, _min, dataMax) => [0, Math.max(yRangeMin, (dataMax ?? 0) * 1.1)] } },
		axes: [
			{ ...axis, size: 32, values: (_chart, splits) => splits.map(xText) },
			{ ...axis, size: axisPx ?? 68, values: (_chart, splits) => splits.map(text) },
		],
		series: [{}, ...curves.map((curve) => toPlotSeries(curve, palette[curve.colour]))],
	};
}

function toPlotSeries({ name, dash, isFilled, isStepped }: Curve, stroke: string): uPlot.Series {
	const line: uPlot.Series = { label: name, stroke, width: 2.2, points: { show: false }, spanGaps: true };
	if (dash !== undefined) line.dash = [...dash];
	if (isFilled) line.fill = withOpacity(stroke, 0.16);
	const stepped = uPlot.paths.stepped;
	if (isStepped && stepped !== undefined) line.paths = stepped({ align: 1 });
	return line;
}

/** Draws the chart at the container's width. @returns a function that destroys it */
export function drawLineChart(container: HTMLElement, chart: LineChart): () => void {
	const data = [[...chart.xs], ...chart.curves.map(({ values }) => [...values])] as unknown as uPlot.AlignedData;
	const plot = new uPlot(plotOptions(chart, container.clientWidth), data, container);
	const resizeObserver = new ResizeObserver(() => plot.setSize({ width: container.clientWidth, height: chart.heightPx }));
	resizeObserver.observe(container);
	return () => {
		resizeObserver.disconnect();
		plot.destroy();
	};
}
