/**
 * Draws a distribution as a strip plot: a column for each combination, a point for each run in the order of its seeds,
 * and a box for the median and the quartiles. uPlot provides the canvas, scales and axes.
 */
import "../../drawing/language.ts";
import uPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import type { Point } from "../../../drawing/geometry/points.ts";
import { withoutOverrides } from "../../../drawing/text/direction.ts";
import type { RowResult } from "../../../shared/batch/sweep-row.ts";
import { runCount } from "../../../shared/batch/sweep-spec.ts";
import { formatShare } from "../../../shared/batch/sweep-summary.ts";
import { required } from "../../../shared/errors.ts";
import { chartFontPx, sansFont } from "../../drawing/fonts.ts";
import { textScale } from "../../state/text-size.ts";
import { readPalette, withOpacity } from "../../state/theme.ts";
import { strings } from "../../strings.ts";
import {
	countRuns,
	type Distribution,
	extremesOf,
	isLogarithmic,
	measureText,
	measureTickSteps,
	measureTickText,
} from "./state/sweep-distribution.ts";

type Mark = "passed" | "other" | "failed";

/** The share of a column that its points fill. */
const stripRatio = 0.7;
/** Runs without a value lie in a band of this height at the bottom. */
const noValueBandPx = 22;
/** Room above and below the values, as a share of their range. */
const paddingRatio = 0.06;
const noValuePaddingRatio = 0.3;
const hitRadiusPx = 12;
const charPx = 9;
const lineHeightPx = 24;
const axisLinesMax = 4;
/** Up to this many columns have room for a word beside their share of failed runs. */
const wordedColumnsMax = 5;

/** A saved plot has this size whatever the window's is, and `pictureScale` pixels for each of these. */
const pictureSize = { width: 960, height: 540 } as const;
const pictureScale = 2;

const markOf = (result: RowResult): Mark => (result === "passed" || result === "failed" ? result : "other");

const shareLabel = ({ columns }: Distribution, share: string): string =>
	columns.length <= wordedColumnsMax ? strings.sweep.failedShare(share) : share;

/** The column's parameter values, and its share of failed runs. */
function columnLines(distribution: Distribution, combination: number): readonly string[] {
	const column = distribution.columns[combination];
	if (column === undefined) return [];
	const names = distribution.axes.map((axis) => axis.textAt(combination));
	const shown =
		names.length === 0
			? [strings.sweep.allRuns]
			: names.length > axisLinesMax
				? [...names.slice(0, axisLinesMax - 1), "…"]
				: names;
	const runs = column.rows.length;
	return [...shown, runs === 0 ? "" : shareLabel(distribution, formatShare(countRuns(column, "failed"), runs))];
}

function valueRange(distribution: Distribution): [min: number, max: number] {
	const [min, max] = extremesOf(distribution) ?? [0, 1];
	const below = distribution.values.includes(null) ? noValuePaddingRatio : paddingRatio;
	if (isLogarithmic(distribution)) return [min / (max / min) ** below, max * (max / min) ** paddingRatio];
	const span = max - min || Math.abs(max) || 1;
	return [min - span * below, max + span * paddingRatio];
}

/** Round durations, or some of them if all would crowd the axis. */
function logarithmicTicks(plot: uPlot, { min, max }: { min: number; max: number }, scale: number): number[] {
	const ticks = measureTickSteps("us").filter((us) => us >= min && us <= max);
	const stride = Math.ceil((ticks.length * lineHeightPx * scale * uPlot.pxRatio) / Math.max(1, plot.bbox.height));
	return ticks.filter((_, position) => position % stride === 0);
}

export class StripPlot {
	readonly #plot: uPlot;
	readonly #resizeObserver: ResizeObserver;
	#distribution: Distribution;
	/** x and y of each run, in canvas pixels. */
	#positions = new Float32Array();

	/** @param onDraw called whenever the points may have moved */
	constructor(container: HTMLElement, distribution: Distribution, onDraw: () => void) {
		this.#distribution = distribution;
		const size = (): { width: number; height: number } => ({
			width: container.clientWidth,
			height: container.clientHeight,
		});
		const scale = textScale();
		const draw = (plot: uPlot): void => {
			this.#positions = this.#draw(plot, scale);
			onDraw();
		};
		this.#plot = new uPlot({ ...size(), ...this.#options(scale), hooks: { draw: [draw] } }, this.#data(), container);
		this.#resizeObserver = new ResizeObserver(() => this.#plot.setSize(size()));
		this.#resizeObserver.observe(container);
	}

	/** The layout and the kind of axis must be the same. */
	update(distribution: Distribution): void {
		this.#distribution = distribution;
		this.#plot.setData(this.#data());
		// The labels of the columns change even if the scales do not.
		this.#plot.redraw(false, true);
	}

	destroy(): void {
		this.#resizeObserver.disconnect();
		this.#plot.destroy();
	}

	/** In CSS pixels from the container's corner; null if the run is not drawn. */
	positionOf(index: number): Point | null {
		const x = this.#positions[2 * index];
		const y = this.#positions[2 * index + 1];
		return x === undefined || y === undefined ? null : { x: x / uPlot.pxRatio, y: y / uPlot.pxRatio };
	}

	/** The nearest run within reach of the point; -1 if there is none. */
	runAt({ x, y }: Point): number {
		const { pxRatio } = uPlot;
		let nearest = { index: -1, distance: hitRadiusPx * pxRatio };
		for (let index = 0; index < this.#positions.length / 2; index++) {
			const distance = Math.hypot(
				(this.#positions[2 * index] as number) - x * pxRatio,
				(this.#positions[2 * index + 1] as number) - y * pxRatio,
			);
			if (distance < nearest.distance) nearest = { index, distance };
		}
		return nearest.index;
	}

	/** Draws the plot again as a picture that explains itself: with its value, lab, number of seeds and legend. */
	async toPng(labTitle: string): Promise<Uint8Array> {
		const padding: uPlot.Padding = [3.5 * lineHeightPx, lineHeightPx, 2 * lineHeightPx, 0];
		const picture = await new Promise<uPlot>((resolve) => {
			const hooks = { drawClear: [enlargeCanvas], draw: [(plot: uPlot) => void this.#draw(plot, 1)], ready: [resolve] };
			new uPlot({ ...pictureSize, ...this.#options(1), padding, hooks }, this.#data());
		});
		drawCaptions(picture.ctx, this.#distribution, labTitle);
		const blob = await new Promise<Blob | null>((resolve) => picture.ctx.canvas.toBlob(resolve));
		picture.destroy();
		return new Uint8Array(await required(blob ?? undefined, "the canvas has a size").arrayBuffer());
	}

	/** Only the corners, so that uPlot sets its scales. */
	#data(): uPlot.AlignedData {
		return [[-0.5, this.#distribution.columns.length - 0.5], valueRange(this.#distribution)];
	}

	#options(scale: number): Omit<uPlot.Options, "width" | "height"> {
		const palette = readPalette();
		const { columns } = this.#distribution;
		const lines = columns.map((_, combination) => columnLines(this.#distribution, combination));
		const shareCharsMax = shareLabel(this.#distribution, ">99.9%").length;
		const labelPx = charPx * scale * Math.max(shareCharsMax, ...lines.flat().map(({ length }) => length));
		const axis = {
			stroke: palette.ink,
			ticks: { stroke: palette.line, width: 1 },
			font: `${Math.round(chartFontPx * scale)}px ${sansFont}`,
		};
		const isLog = isLogarithmic(this.#distribution);
		// The padding below the points must not suggest negative counts.
		const isTick = (value: number): boolean => value >= Math.min(0, extremesOf(this.#distribution)?.[0] ?? 0);
		return {
			legend: { show: false },
			cursor: { show: false },
			padding: [8, 8, 0, 0],
			scales: { x: { time: false }, y: { distr: isLog ? 3 : 1, range: () => valueRange(this.#distribution) } },
			series: [{}, { paths: () => null, points: { show: false } }],
			axes: [
				{
					...axis,
					grid: { show: false },
					label: strings.sweep.axis(this.#distribution.axes.map(({ title }) => title)),
					labelFont: axis.font,
					labelSize: lineHeightPx * scale,
					size: 14 + lineHeightPx * scale * (lines[0]?.length ?? 1),
					splits: ({ bbox }) => {
						const labelColumns = labelPx / Math.max(1e-3, bbox.width / uPlot.pxRatio / columns.length);
						// The first label may reach under the vertical axis, but the last one must end inside the canvas.
						const fitting = [...columns.keys()].filter(
							(column) => column % Math.ceil(labelColumns) === 0 && column + 0.5 + labelColumns / 2 <= columns.length,
						);
						return fitting.length > 0 ? fitting : [Math.floor(columns.length / 2)];
					},
					values: (_, splits) => splits.map((combination) => columnLines(this.#distribution, combination).join("\n")),
				},
				{
					...axis,
					grid: { stroke: withOpacity(palette.line, 0.7), width: 1 },
					size: 92 * scale,
					space: 1.25 * lineHeightPx * scale,
					incrs: () => measureTickSteps(this.#distribution.unit),
					values: (_, splits, _axis, _space, step) =>
						splits.map((value) =>
							isTick(value) ? measureTickText(value, { step, unit: this.#distribution.unit }) : "",
						),
					...(isLog && {
						splits: (plot, _axis, min, max) => logarithmicTicks(plot, { min, max }, scale),
						filter: (_, splits) => splits,
						values: (_, splits) => splits.map((us) => measureText(us, "us")),
					}),
				},
			],
		};
	}

	/** @returns x and y of each run, in canvas pixels */
	#draw(plot: uPlot, scale: number): Float32Array<ArrayBuffer> {
		const { layout, values } = this.#distribution;
		const { seeds } = layout.grid;
		const { ctx, bbox } = plot;
		const pxRatio = uPlot.pxRatio * scale;
		const noValueY = bbox.top + bbox.height - (noValueBandPx / 2) * pxRatio;
		const positions = new Float32Array(2 * values.length);
		for (const [index, value] of values.entries()) {
			positions[2 * index] = plot.valToPos(
				Math.floor(index / seeds) + (((index % seeds) + 0.5) / seeds - 0.5) * stripRatio,
				"x",
				true,
			);
			positions[2 * index + 1] = value === null ? noValueY : plot.valToPos(value, "y", true);
		}
		ctx.save();
		ctx.setLineDash([]);
		if (values.includes(null)) this.#drawNoValueBand(plot, { y: noValueY, height: noValueBandPx * pxRatio });
		// Failures go on top, because they are rare and must not be covered.
		for (const mark of ["passed", "other", "failed"] as const) this.#drawMarks(ctx, mark, positions, pxRatio);
		this.#drawBoxes(plot, pxRatio);
		ctx.restore();
		return positions;
	}

	/** Each column's count stands above its points. */
	#drawNoValueBand(plot: uPlot, { y, height }: { y: number; height: number }): void {
		const { ctx, bbox } = plot;
		ctx.fillStyle = readPalette().paper;
		ctx.fillRect(0, y - height / 2, bbox.left + bbox.width, height);
		ctx.fillStyle = readPalette().soft;
		ctx.textAlign = "right";
		ctx.textBaseline = "middle";
		ctx.fillText(strings.sweep.noValue, bbox.left - 8 * uPlot.pxRatio, y);
		const { columns } = this.#distribution;
		ctx.textAlign = "center";
		for (const [combination, { missing, rows }] of columns.entries()) {
			const text = strings.sweep.missingCount(missing, rows.length);
			if (missing > 0 && ctx.measureText(text).width < bbox.width / columns.length)
				ctx.fillText(text, plot.valToPos(combination, "x", true), y - height * 0.7);
		}
	}

	/**
	 * A dot, a cross or a hollow square. Each is drawn once and then copied, which is much faster than thousands of
	 * paths.
	 */
	#drawMarks(ctx: CanvasRenderingContext2D, mark: Mark, positions: Float32Array, pxRatio: number): void {
		const { results } = this.#distribution;
		const radius = (results.length > 2_000 ? 2 : 4.5) * pxRatio;
		const zoom = ctx.getTransform().a;
		const sprite = drawSprite(mark, radius * zoom);
		const size = sprite.width / zoom;
		const edgeAt = (position: number): number => Math.round((positions[position] as number) - size / 2);
		for (const [index, result] of results.entries())
			if (markOf(result) === mark) ctx.drawImage(sprite, edgeAt(2 * index), edgeAt(2 * index + 1), size, size);
	}

	#drawBoxes(plot: uPlot, pxRatio: number): void {
		const { ctx } = plot;
		ctx.strokeStyle = readPalette().ink;
		for (const [combination, { spread }] of this.#distribution.columns.entries()) {
			if (spread === null) continue;
			const left = plot.valToPos(combination - 0.42, "x", true);
			const right = plot.valToPos(combination + 0.42, "x", true);
			const yOf = (value: number): number => plot.valToPos(value, "y", true);
			ctx.lineWidth = 1.5 * pxRatio;
			ctx.strokeRect(
				left,
				yOf(spread.upperQuartile),
				right - left,
				yOf(spread.lowerQuartile) - yOf(spread.upperQuartile),
			);
			ctx.lineWidth = 3 * pxRatio;
			ctx.beginPath();
			ctx.moveTo(left, yOf(spread.median));
			ctx.lineTo(right, yOf(spread.median));
			ctx.stroke();
		}
	}
}

/** uPlot takes its resolution from the screen, and has no option for another. */
function enlargeCanvas({ ctx }: uPlot): void {
	ctx.canvas.width = pictureSize.width * pictureScale;
	ctx.canvas.height = pictureSize.height * pictureScale;
	ctx.fillStyle = readPalette().surface;
	ctx.fillRect(0, 0, ctx.canvas.width, ctx.canvas.height);
	ctx.scale(pictureScale / uPlot.pxRatio, pictureScale / uPlot.pxRatio);
}

function drawCaptions(ctx: CanvasRenderingContext2D, { title, layout, results }: Distribution, labTitle: string): void {
	const { ink, good, bad, warning } = readPalette();
	const { legend, plotSource, progress } = strings.sweep;
	const { width, height } = pictureSize;
	const total = runCount(layout.grid);
	const scope = results.length < total ? ` · ${progress(results.length, total)}` : "";
	ctx.setTransform(pictureScale, 0, 0, pictureScale, 0, 0);
	ctx.textAlign = "center";
	ctx.textBaseline = "middle";
	ctx.fillStyle = ink;
	ctx.font = `bold ${1.25 * chartFontPx}px ${sansFont}`;
	ctx.fillText(withoutOverrides(title), width / 2, lineHeightPx, width);
	ctx.font = `${chartFontPx}px ${sansFont}`;
	ctx.fillText(
		plotSource(withoutOverrides(labTitle), layout.grid.seeds) + scope,
		width / 2,
		2.25 * lineHeightPx,
		width,
	);
	const entries = [
		[`● ${legend.passed}`, good],
		[`× ${legend.failed}`, bad],
		[`□ ${legend.other}`, warning],
		[`⊟ ${legend.box}`, ink],
	] as const;
	for (const [position, [text, colour]] of entries.entries()) {
		ctx.fillStyle = colour;
		ctx.fillText(text, (width * (position + 1)) / (entries.length + 1), height - lineHeightPx);
	}
}

function drawSprite(mark: Mark, radius: number): HTMLCanvasElement {
	const palette = readPalette();
	const canvas = document.createElement("canvas");
	canvas.width = canvas.height = 2 * Math.ceil(radius * 2);
	const ctx = canvas.getContext("2d");
	if (ctx === null) return canvas;
	ctx.translate(canvas.width / 2, canvas.height / 2);
	ctx.lineWidth = radius / 2;
	ctx.fillStyle = withOpacity(palette.good, 0.7);
	ctx.strokeStyle = mark === "failed" ? palette.bad : palette.warning;
	if (mark === "passed") {
		ctx.arc(0, 0, radius, 0, 2 * Math.PI);
		ctx.fill();
	} else if (mark === "other") ctx.strokeRect(-radius, -radius, 2 * radius, 2 * radius);
	else {
		const arm = radius * 1.25;
		ctx.stroke(new Path2D(`M${-arm} ${-arm}L${arm} ${arm}M${-arm} ${arm}L${arm} ${-arm}`));
	}
	return canvas;
}
