/** Line charts drawn by uPlot in the theme's colours. All chart styling lives here; it does not depend on runs. */
import "./language.ts";
import uPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import { isolatedIndexes } from "../../drawing/chart-svg.ts";
import { decimalSteps } from "../maths/tick-steps.ts";
import { type ColourName, type Palette, readPalette, withOpacity } from "../state/theme.ts";
import { measureTextWidth } from "./canvas.ts";
import { chartFontPx, sansFont } from "./fonts.ts";
import type { Drawing } from "./frame-scheduler.ts";

export interface Curve {
	readonly name: string;
	/** Null leaves a gap in the line. */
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
	/** Decimals that `text` shows of a value; ticks have no more. Default: 0. */
	readonly decimals?: number;
	/** @param step the distance between ticks */
	readonly xText: (x: number, step: number) => string;
	/** Allowed distances between x ticks, ascending. Default: whole numbers. */
	readonly xSteps?: readonly number[];
	/** Default: the chart is as high as its parent. */
	readonly heightPx?: number;
	/** A horizontal dashed threshold line, always within the y range. */
	readonly limit?: number;
	/** The y axis extends at least to this value. Default: 1. */
	readonly yMax?: number;
	/** A vertical marker with a dot, e.g. for the selected time. */
	readonly markX?: number;
	readonly xRange?: readonly [from: number, to: number];
}

/** All of its sizes are multiplied by `scale`. */
type ScaledChart = LineChart & { readonly scale: number };

/** The room between a label and the plot, for the tick. */
const tickPx = 12;

/** Everything that uPlot cannot change without a new plot. */
const styleKeyOf = ({ curves, scale, decimals, xSteps }: ScaledChart): string =>
	JSON.stringify([curves.map(({ values: _, ...style }) => style), scale, decimals, xSteps]);

/** @param current read at each draw, so that one plot can show changing data */
function plotOptions(current: () => ScaledChart, palette: Palette): Omit<uPlot.Options, "width" | "height"> {
	const { curves, scale, decimals = 0, xSteps = decimalSteps(0) } = current();
	const fontPx = Math.round(chartFontPx * scale);
	const font = `${fontPx}px ${sansFont}`;
	// The minimum keeps most charts of a column aligned.
	const widestPx = (labels: readonly string[]): number =>
		Math.max(3.5 * fontPx, ...labels.map((label) => measureTextWidth(label, font)));
	const axis = {
		stroke: palette.ink,
		grid: { stroke: withOpacity(palette.line, 0.7), width: 1 },
		ticks: { stroke: palette.line, width: 1, size: 5 },
		font,
	};
	const drawLimit = (chart: uPlot): void => {
		const { limit } = current();
		if (limit === undefined) return;
		const y = chart.valToPos(limit, "y", true);
		const { ctx, bbox } = chart;
		ctx.strokeStyle = palette.ink;
		ctx.lineWidth = 2 * scale * window.devicePixelRatio;
		ctx.setLineDash([10, 6]);
		ctx.beginPath();
		ctx.moveTo(bbox.left, y);
		ctx.lineTo(bbox.left + bbox.width, y);
		ctx.stroke();
		ctx.setLineDash([]);
	};
	const drawMark = (chart: uPlot): void => {
		const { ctx, bbox } = chart;
		const { markX } = current();
		const x = markX === undefined ? Number.NaN : chart.valToPos(markX, "x", true);
		if (!(x >= bbox.left - 1 && x <= bbox.left + bbox.width + 1)) return;
		const ratio = scale * window.devicePixelRatio;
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
	const xRange: uPlot.Range.Function = (_chart, dataMin, dataMax) => [...(current().xRange ?? [dataMin, dataMax])];
	const yRange: uPlot.Range.Function = (_chart, _dataMin, dataMax) => {
		const { yMax = 1, limit = 0 } = current();
		return [0, Math.max(yMax, limit * 1.25, (dataMax ?? 0) * 1.1)];
	};
	return {
		legend: { show: false },
		cursor: { show: false },
		padding: [0.75 * fontPx, 1.75 * fontPx, 0, 0],
		hooks: { draw: [drawLimit, drawMark] },
		scales: { x: { time: false, range: xRange }, y: { range: yRange } },
		axes: [
			{
				...axis,
				size: tickPx + 1.25 * fontPx,
				space: 4 * fontPx,
				incrs: [...xSteps],
				values: (_chart, splits, _axis, _space, step) => splits.map((x) => current().xText(x, step)),
			},
			{
				...axis,
				size: (_chart, labels) => tickPx + Math.ceil(widestPx(labels ?? [])),
				space: 1.4 * fontPx,
				incrs: decimalSteps(-decimals),
				values: (_chart, splits) => splits.map(current().text),
			},
		],
		series: [{}, ...curves.map((curve) => toPlotSeries(curve, palette[curve.colour], scale))],
	};
}

function dottedIndexes(plot: uPlot, series: number): number[] | null {
	const indexes = isolatedIndexes(plot.data[series] ?? []);
	return indexes.length === 0 ? null : indexes;
}

function toPlotSeries({ name, dash, isFilled, isStepped }: Curve, stroke: string, scale: number): uPlot.Series {
	// A dashed curve has rings, so that a solid curve's dot at the same place stays visible.
	const dot = dash === undefined ? { size: 6 * scale, fill: stroke } : { size: 11 * scale, fill: "transparent" };
	const points = { ...dot, width: 1.5, show: false, filter: dottedIndexes };
	const line: uPlot.Series = { label: name, stroke, width: 3 * scale, points };
	if (dash !== undefined) line.dash = dash.map((lengthPx) => lengthPx * scale * window.devicePixelRatio);
	if (isFilled) line.fill = withOpacity(stroke, 0.16);
	const stepped = uPlot.paths.stepped;
	if (isStepped && stepped !== undefined) line.paths = stepped({ align: 1 });
	return line;
}

const emptyChart: ScaledChart = { xs: [], curves: [], text: String, xText: String, scale: 1 };

/**
 * Draws a chart at its container's size. Reuses the plot for new data, and defers repaints while it is scrolled out of
 * view.
 */
export class LineChartPainter implements Drawing {
	readonly #container: HTMLElement;
	readonly #observers: readonly (ResizeObserver | IntersectionObserver)[];
	#chart = emptyChart;
	/** Serialised on demand, because views pass equal content in new objects. */
	#contentKey: string | null = null;
	#widthPx = 0;
	#heightPx = 0;
	#isVisible = true;
	#painted: {
		readonly plot: uPlot;
		readonly palette: Palette;
		readonly styleKey: string;
		readonly contentKey: string;
	} | null = null;

	/** @param onChange called when the size or the visibility has changed */
	constructor(container: HTMLElement, onChange: () => void) {
		this.#container = container;
		this.#observers = [
			new ResizeObserver(() => {
				this.#widthPx = container.clientWidth;
				this.#heightPx = container.clientHeight;
				onChange();
			}),
			new IntersectionObserver((entries) => {
				this.#isVisible = entries.at(-1)?.isIntersecting ?? true;
				onChange();
			}),
		];
		for (const observer of this.#observers) observer.observe(container);
	}

	setChart(chart: ScaledChart): void {
		this.#chart = chart;
		this.#contentKey = null;
	}

	update(): boolean {
		return false;
	}

	repaintUrgency(): "now" | "soon" | false {
		const painted = this.#painted;
		if (this.#widthPx === 0) return false;
		if (painted === null) return "soon";
		const isResized = painted.plot.width !== this.#widthPx || painted.plot.height !== this.#heightPx;
		if (isResized || painted.palette !== readPalette()) return "now";
		return this.#isVisible && painted.contentKey !== this.#readContentKey() && "soon";
	}

	paint(): void {
		const { xs, curves } = this.#chart;
		const data = [[...xs], ...curves.map(({ values }) => [...values])] as unknown as uPlot.AlignedData;
		const size = { width: this.#widthPx, height: this.#heightPx };
		const palette = readPalette();
		const styleKey = styleKeyOf(this.#chart);
		let plot = this.#painted?.plot;
		if (plot === undefined || this.#painted?.palette !== palette || this.#painted.styleKey !== styleKey) {
			plot?.destroy();
			plot = new uPlot({ ...plotOptions(() => this.#chart, palette), ...size }, data, this.#container);
		} else {
			if (plot.width !== size.width || plot.height !== size.height) plot.setSize(size);
			plot.setData(data);
		}
		this.#painted = { plot, palette, styleKey, contentKey: this.#readContentKey() };
	}

	destroy(): void {
		for (const observer of this.#observers) observer.disconnect();
		this.#painted?.plot.destroy();
	}

	#readContentKey(): string {
		this.#contentKey ??= JSON.stringify(this.#chart);
		return this.#contentKey;
	}
}
