/**
 * Renders a time series chart as inline SVG. Lines are distinguished by dash pattern and label as well as by colour.
 * Pure.
 */

import { required } from "../shared/errors.ts";
import type { DrawingColour, DrawingPalette } from "./palette.ts";
import { element, svgDocument, svgNumber, svgText } from "./svg.ts";
import { truncate } from "./text/fit.ts";
import { estimateWidth, fonts, measureIn } from "./text/fonts.ts";
import { computeTicks, xOf } from "./time-scale.ts";

export interface ChartLine {
	readonly name: string;
	/** Evenly spaced over the time range; NaN marks a gap. */
	readonly values: ArrayLike<number>;
}

export interface ChartOptions {
	readonly id: string;
	readonly title: string;
	readonly description: string;
	readonly fromUs: number;
	readonly toUs: number;
	readonly lines: readonly ChartLine[];
	/** The value axis starts at 0 and extends at least to this value, even if all data is smaller. */
	readonly valueMin: number;
	readonly valueText: (value: number) => string;
	/** A labelled horizontal threshold line. */
	readonly limit?: { readonly value: number; readonly name: string };
	readonly palette: DrawingPalette;
}

const colours: readonly DrawingColour[] = ["message", "bad", "accent", "good", "warning", "quiet", "soft", "ink"];
const dashes = [undefined, "7 4", "2 3", "10 3 2 3", "4 2", "1 3", "12 4", "6 2 2 2"];
const widthPx = 880;
const heightPx = 250;
const marginLeftMin = 64;
const tickPx = 11.5;
const tickGapPx = 8;
const legendPx = 12;
const gridRatios = [0, 0.25, 0.5, 0.75, 1];
const marginRight = 150;
const marginTop = 16;
const marginBottom = 34;
export const chartLinesMax = colours.length;

/** Rounds up to 1, 2, 2.5 or 5 times a power of ten. */
export function roundUp(value: number): number {
	let unit = 1;
	while (unit < value) unit *= 10;
	while (unit > value && unit > 1e-6) unit /= 10;
	for (const step of [1, 2, 2.5, 5, 10]) if (unit * step >= value) return unit * step;
	return unit * 10;
}

export function chartSvg({
	id,
	title,
	description,
	fromUs,
	toUs,
	lines,
	valueMin,
	valueText,
	limit,
	palette,
}: ChartOptions): string {
	const drawnLines = lines.slice(0, chartLinesMax);
	let largestValue = valueMin;
	for (const { values } of drawnLines)
		for (const value of Array.from(values)) if (value > largestValue) largestValue = value;
	const axisMax = roundUp(largestValue);
	const valueWidthsPx = gridRatios.map((ratio) =>
		estimateWidth(valueText(axisMax * ratio), tickPx, fonts.print.regular),
	);
	const marginLeft = Math.max(marginLeftMin, Math.ceil(Math.max(...valueWidthsPx)) + tickGapPx);
	const scale = { fromUs, toUs: Math.max(toUs, fromUs + 1), widthPx: widthPx - marginLeft - marginRight };
	const yOf = (value: number): number =>
		heightPx - marginBottom - (value / axisMax) * (heightPx - marginTop - marginBottom);
	const grid = gridRatios.map((ratio) => {
		const y = yOf(axisMax * ratio);
		return (
			element("path", { d: `M${marginLeft} ${svgNumber(y)}H${widthPx - marginRight}`, stroke: palette.line }) +
			svgText(valueText(axisMax * ratio), {
				x: marginLeft - tickGapPx,
				y: y + 4,
				size: tickPx,
				anchor: "end",
				fill: palette.soft,
			})
		);
	});
	const ticks = computeTicks(scale, 90).map(({ label, xPx }) =>
		svgText(label, {
			x: marginLeft + xPx,
			y: heightPx - marginBottom + 18,
			size: tickPx,
			anchor: "middle",
			fill: palette.soft,
		}),
	);
	const paths = drawnLines.flatMap(({ values }, lineIndex) => {
		const xAt = (i: number): number => marginLeft + xOf(scale, fromUs + ((i + 0.5) / values.length) * (toUs - fromUs));
		const stroke = palette[colours[lineIndex] ?? "ink"];
		const line = element("path", {
			d: linePath(values, xAt, yOf),
			fill: "none",
			stroke,
			"stroke-width": 2,
			"stroke-dasharray": dashes[lineIndex],
			"stroke-linejoin": "round",
		});
		// A dashed line has rings, so that the solid line's dot at the same place stays visible.
		const dot = dashes[lineIndex] === undefined ? { r: 2, fill: stroke } : { r: 4, fill: "none" };
		const dots = isolatedIndexes(values).map((i) =>
			element("circle", { cx: xAt(i), cy: yOf(required(values[i], "a value")), ...dot, stroke }),
		);
		return [line, ...dots];
	});
	const limitLine =
		limit === undefined
			? ""
			: element("path", {
					d: `M${marginLeft} ${svgNumber(yOf(limit.value))}H${widthPx - marginRight}`,
					stroke: palette.bad,
					"stroke-width": 1.6,
					"stroke-dasharray": "3 3",
				}) +
				svgText(limit.name, {
					x: marginLeft + 6,
					y: yOf(limit.value) - 5,
					size: tickPx,
					weight: 600,
					fill: palette.bad,
				});
	const legend = drawnLines.map(({ name }, lineIndex) => {
		const y = marginTop + 12 + lineIndex * 19;
		const label = truncate(name, marginRight - 52, measureIn(fonts.print.regular, legendPx));
		return (
			element("path", {
				d: `M${widthPx - marginRight + 14} ${y - 4}h26`,
				stroke: palette[colours[lineIndex] ?? "ink"],
				"stroke-width": 2.4,
				"stroke-dasharray": dashes[lineIndex],
			}) + svgText(label, { x: widthPx - marginRight + 46, y, size: legendPx, fill: palette.ink })
		);
	});
	const content = [...grid, ...ticks, ...paths, limitLine, ...legend].join("");
	return svgDocument({ widthPx, heightPx, title, description, background: palette.surface, id }, content, true);
}

/** The indexes of the values between two gaps, which a line cannot show. */
export function isolatedIndexes(values: ArrayLike<number | null | undefined>): number[] {
	const hasValue = (i: number): boolean => Number.isFinite(values[i]);
	return Array.from(values, (_, i) => i).filter((i) => hasValue(i) && !hasValue(i - 1) && !hasValue(i + 1));
}

function linePath(values: ArrayLike<number>, xAt: (index: number) => number, yOf: (value: number) => number): string {
	let pathData = "";
	let isPenDown = false;
	for (const [i, value] of Array.from(values).entries()) {
		if (!Number.isFinite(value)) {
			isPenDown = false;
			continue;
		}
		pathData += `${isPenDown ? "L" : "M"}${svgNumber(xAt(i))} ${svgNumber(yOf(value))}`;
		isPenDown = true;
	}
	return pathData === "" ? "M0 0" : pathData;
}
