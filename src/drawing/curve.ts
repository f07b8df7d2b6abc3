/** Draws a measured curve: a point with its range and label for each tested value, and the ideal as a dashed line. Pure. */
import { required } from "../shared/errors.ts";
import { type Curve, type CurvePoint, curveUnitSuffixes } from "../shared/view/curve.ts";
import { roundUp } from "./chart-svg.ts";
import type { Point } from "./geometry/points.ts";
import type { DrawingPalette } from "./palette.ts";
import { type Area, crossStrokes, type Surface, textWithBackground, toStroke } from "./surface.ts";
import { element, svgDocument, svgNumber, svgText } from "./svg.ts";
import { SvgSurface } from "./svg-surface.ts";
import { truncate } from "./text/fit.ts";
import { fonts, measureIn } from "./text/fonts.ts";

export interface CurveFrame {
	readonly widthPx: number;
	readonly heightPx: number;
	readonly fontPx: number;
}

interface CurveLayout {
	readonly plot: Area;
	readonly ticks: readonly number[];
	xOf(value: number): number;
	yOf(value: number): number;
}

const idealLabel = "ideal speed-up";
const stepsMax = 6;
/** In multiples of the font size. */
const marginsEm = { left: 5, right: 1, top: 1.4, bottom: 3.4, inner: 3 };
const markRadiusEm = 0.34;

/** An availability begins below its lowest value, because its differences are near 100%. */
function valueTicks({ points, unit }: Curve): readonly number[] {
	const highest = unit === "percent" ? 100 : Math.max(1e-3, ...points.flatMap(({ high, ideal = 0 }) => [high, ideal]));
	const lowest = unit === "percent" ? Math.min(95, ...points.map(({ low }) => low)) : 0;
	const step = roundUp((highest - lowest) / stepsMax);
	const first = Math.floor(lowest / step);
	const length = Math.ceil(highest / step) - first + 1;
	return Array.from({ length }, (_, index) => Number(((first + index) * step).toPrecision(6)));
}

export function layOutCurve(curve: Curve, { widthPx, heightPx, fontPx }: CurveFrame): CurveLayout {
	const { left, right, top, bottom, inner } = marginsEm;
	const plot = {
		x: left * fontPx,
		y: top * fontPx,
		width: widthPx - (left + right) * fontPx,
		height: heightPx - (top + bottom) * fontPx,
	};
	const ticks = valueTicks(curve);
	const [xMin, xMax] = [Math.min(...curve.xs), Math.max(...curve.xs)];
	const [yMin, yMax] = [Math.min(...ticks), Math.max(...ticks)];
	const shareOf = (x: number): number => (xMin === xMax ? 0.5 : (x - xMin) / (xMax - xMin));
	return {
		plot,
		ticks,
		xOf: (x) => plot.x + inner * fontPx + shareOf(x) * (plot.width - 2 * inner * fontPx),
		yOf: (y) => plot.y + plot.height * (1 - (y - yMin) / (yMax - yMin)),
	};
}

const overlaps = (a: Area, b: Area): boolean =>
	a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

const samplesPerSegment = 24;

/** Small areas along a line, which labels avoid. */
function areasAlong(line: readonly Point[]): readonly Area[] {
	return line.slice(1).flatMap((to, index) => {
		const from = required(line[index], "the point before");
		return Array.from({ length: samplesPerSegment + 1 }, (_, step) => ({
			x: from.x + ((to.x - from.x) * step) / samplesPerSegment - 2,
			y: from.y + ((to.y - from.y) * step) / samplesPerSegment - 2,
			width: 4,
			height: 4,
		}));
	});
}

class CurvePainter {
	readonly #surface: Surface;
	readonly #curve: Curve;
	readonly #layout: CurveLayout;
	readonly #fontPx: number;
	readonly #palette: DrawingPalette;
	/** Of the lines, marks and labels so far. */
	readonly #taken: Area[] = [];

	constructor(surface: Surface, curve: Curve, frame: CurveFrame, palette: DrawingPalette) {
		this.#surface = surface;
		this.#curve = curve;
		this.#layout = layOutCurve(curve, frame);
		this.#fontPx = frame.fontPx;
		this.#palette = palette;
	}

	paint(): void {
		const { points } = this.#curve;
		const { xOf, yOf } = this.#layout;
		const { good, soft } = this.#palette;
		this.#paintAxes();
		const ideal = points.flatMap(({ x, ideal }) => (ideal === undefined ? [] : [{ x: xOf(x), y: yOf(ideal) }]));
		const line = points.filter(({ y }) => y > 0).map(({ x, y }) => ({ x: xOf(x), y: yOf(y) }));
		this.#surface.lines([toStroke(ideal)], { stroke: soft, widthPx: 1.8, dash: [7, 5] });
		this.#surface.lines([toStroke(line)], { stroke: good, widthPx: 2.5 });
		this.#taken.push(...areasAlong(ideal), ...areasAlong(line));
		for (const point of points) this.#paintMark(point);
		for (const point of points) this.#paintLabel(point);
		const end = ideal.at(-1);
		if (end === undefined || ideal.length < Math.max(2, this.#curve.xs.length)) return;
		const place = { x: end.x - 1.5 * this.#fontPx, y: end.y - 0.2 * this.#fontPx };
		this.#surface.text(idealLabel, { ...place, sizePx: this.#fontPx, fill: soft, anchor: "end" });
	}

	#paintAxes(): void {
		const surface = this.#surface;
		const sizePx = this.#fontPx;
		const { plot, ticks, xOf, yOf } = this.#layout;
		const { line, soft, faint, ink } = this.#palette;
		const [right, bottom] = [plot.x + plot.width, plot.y + plot.height];
		for (const tick of ticks) {
			const text = tick === 0 ? "0" : `${tick}${curveUnitSuffixes[this.#curve.unit]}`;
			surface.lines([[plot.x, yOf(tick), right, yOf(tick)]], { stroke: line, widthPx: 1 });
			surface.text(text, { x: plot.x - sizePx / 2, y: yOf(tick) + sizePx / 3, sizePx, fill: soft, anchor: "end" });
		}
		surface.lines([[plot.x, plot.y - sizePx / 2, plot.x, bottom, right, bottom]], { stroke: faint, widthPx: 1 });
		let freeX = 0;
		for (const value of this.#curve.xs) {
			const x = xOf(value);
			const halfPx = surface.widthOf(String(value), { sizePx }) / 2 + 2;
			surface.lines([[x, bottom, x, bottom + sizePx / 3]], { stroke: faint, widthPx: 1 });
			if (x - halfPx < freeX) continue;
			surface.text(String(value), { x, y: bottom + 1.45 * sizePx, sizePx, fill: soft, anchor: "middle" });
			freeX = x + halfPx;
		}
		const place = { x: plot.x + plot.width / 2, y: bottom + 3 * sizePx };
		surface.text(this.#curve.xTitle, { ...place, sizePx, fill: ink, weight: 600, anchor: "middle" });
	}

	#paintMark({ x: value, y: mean, low, high, hasFailures }: CurvePoint): void {
		const { xOf, yOf } = this.#layout;
		const [x, y, top, bottom] = [xOf(value), yOf(mean), yOf(high), yOf(low)];
		const radius = markRadiusEm * this.#fontPx;
		const colour = hasFailures ? this.#palette.bad : this.#palette.good;
		const caps = [top, bottom].map((end) => [x - radius, end, x + radius, end]);
		// A smaller range lies within the mark.
		if (bottom - top > 2 * radius)
			this.#surface.lines([[x, top, x, bottom], ...caps], { stroke: colour, widthPx: 1.5 });
		if (hasFailures) this.#surface.lines(crossStrokes(x, y, radius * 1.1), { stroke: colour, widthPx: 3 });
		else this.#surface.circle(x, y, radius, { fill: colour });
		this.#taken.push({ x: x - radius, y: top - radius, width: 2 * radius, height: bottom - top + 2 * radius });
	}

	/** At the first place around its point that is free. Without one, only the table has the value. */
	#paintLabel({ x: value, y: mean, low, high, label, hasFailures }: CurvePoint): void {
		const { plot, xOf, yOf } = this.#layout;
		const style = { sizePx: this.#fontPx, weight: 600, fill: hasFailures ? this.#palette.bad : this.#palette.good };
		const [width, height] = [this.#surface.widthOf(label, style), this.#fontPx];
		const [x, y, gap] = [xOf(value), yOf(mean), 0.6 * height];
		const corners = [
			{ x: x - width / 2, y: yOf(low) + gap },
			{ x: x + gap, y: y + gap / 2 },
			{ x: x + gap, y: y - gap / 2 - height },
			{ x: x - width / 2, y: yOf(high) - gap - height },
			{ x: x + gap, y: y - height / 2 },
			{ x: x - gap - width, y: y + gap / 2 },
			{ x: x - gap - width, y: y - gap / 2 - height },
		];
		const isInside = (area: Area): boolean =>
			area.x > plot.x && area.x + width < plot.x + plot.width && area.y > 0 && area.y + height < plot.y + plot.height;
		const place = corners
			.map((corner) => ({ ...corner, width, height }))
			.find((area) => isInside(area) && !this.#taken.some((other) => overlaps(area, other)));
		if (place === undefined) return;
		this.#taken.push(place);
		const position = { x: place.x + width / 2, y: place.y + 0.85 * height, anchor: "middle" } as const;
		textWithBackground(this.#surface, label, { ...style, ...position }, this.#palette.surface);
	}
}

/** Everything but the title of the vertical axis, because a surface cannot turn text: see `valueTitlePlace`. */
export function paintCurve(surface: Surface, curve: Curve, frame: CurveFrame, palette: DrawingPalette): void {
	new CurvePainter(surface, curve, frame, palette).paint();
}

/** The SVG transform that puts a text that is centred on the origin beside the vertical axis. */
export function valueTitlePlace({ heightPx, fontPx }: CurveFrame): string {
	const y = (heightPx + (marginsEm.top - marginsEm.bottom) * fontPx) / 2;
	return `translate(${svgNumber(fontPx)} ${svgNumber(y)}) rotate(-90)`;
}

export const curvePictureFrame: CurveFrame = { widthPx: 700, heightPx: 290, fontPx: 12 };
const captionLinePx = 20;

/** The curve with its question and headline above it, for a file or the report. */
export function curveSvg(
	curve: Curve,
	{ palette, id, isInline }: { readonly palette: DrawingPalette; readonly id: string; readonly isInline: boolean },
): string {
	const frame = curvePictureFrame;
	const { widthPx, fontPx } = frame;
	const surface = new SvgSurface(id, fonts.print);
	paintCurve(surface, curve, frame, palette);
	const valueTitle = svgText(curve.yTitle, {
		x: 0,
		y: 0,
		size: fontPx,
		fill: palette.ink,
		weight: 600,
		anchor: "middle",
	});
	const plot = surface.take() + element("g", { transform: valueTitlePlace(frame) }, valueTitle);
	// A page has these texts as paragraphs.
	const captions = isInline ? [] : [curve.question, curve.headline, curve.detail, curve.method];
	const captionsSvg = captions.map((caption, line) => {
		const isBold = line === 1;
		const text = truncate(caption, widthPx - fontPx, measureIn(fonts.print[isBold ? "bold" : "regular"], fontPx));
		const place = { x: fontPx / 2, y: (line + 1) * captionLinePx };
		return svgText(text, { ...place, size: fontPx, fill: palette.ink, weight: isBold ? 700 : 400 });
	});
	const captionsPx = captions.length * captionLinePx;
	const description = curve.points.map(({ x, label }) => `${x}: ${label}`).join("; ");
	const size = { widthPx, heightPx: frame.heightPx + captionsPx };
	return svgDocument(
		{ ...size, title: curve.headline, description, background: palette.surface, id },
		captionsSvg.join("") + element("g", { transform: `translate(0 ${captionsPx})` }, plot),
		isInline,
	);
}
